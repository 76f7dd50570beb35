package bench.node.threads.classpath;

import module java.base;

/**
 * Opens URLs without the JDK's cache of jar files. That cache would keep every version of a program's jar open, and
 * would still return the old contents after the program has been built again.
 */
public final class UncachedUrls {

    private UncachedUrls() {}

    /** Like {@link URL#openConnection()}, with caching turned off. */
    public static URLConnection connect(URL url) throws IOException {
        URLConnection connection = url.openConnection();
        connection.setUseCaches(false);
        return connection;
    }
}
