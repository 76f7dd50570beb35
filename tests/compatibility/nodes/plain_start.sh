#!/bin/sh
# A start script that only starts Java. CommandSandbox compiles its classes.
here=$(cd "$(dirname "$0")" && pwd)
exec "$JAVA_HOME/bin/java" -Djava.awt.headless=true -cp "$here/classes" plain_threads "$@"
