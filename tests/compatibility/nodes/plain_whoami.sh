#!/bin/sh
# A start script with a command that changes nothing, and whose result does not reach Java.
here=$(cd "$(dirname "$0")" && pwd)
echo "started by $(whoami)" >&2
exec "$JAVA_HOME/bin/java" -Djava.awt.headless=true -cp "$here/classes" plain_threads "$@"
