package bench.node.jvm;

import module java.base;
import bench.node.jvm.rewrite.InitializerProbe;

/**
 * A class loader for a node's program that keeps track of the program's mutable static fields, so that a replay can
 * show them as part of the node's state.
 *
 * <p>It learns of a class through an {@link InitializerProbe}. Only the program's own classes have one, and only in a
 * replay.
 */
public abstract class StaticStateLoader extends URLClassLoader implements InitializerProbe.Listener {
    private final List<Field> mutableStaticFields = new CopyOnWriteArrayList<>();

    protected StaticStateLoader(URL[] classpath, ClassLoader parent) {
        super(classpath, parent);
    }

    /** Defines a class. Also defines its package from the jar's manifest, since libraries read their version there. */
    protected final Class<?> define(String name, RewrittenClasses.Definition definition) {
        String packageName = ClassDesc.of(name).packageName();
        boolean isNewPackage = !packageName.isEmpty() && getDefinedPackage(packageName) == null;
        if (isNewPackage && definition.manifest().isPresent()) {
            definePackage(packageName, definition.manifest().get(), definition.source().getLocation());
        }
        return defineClass(name, definition.bytes(), 0, definition.bytes().length, definition.source());
    }

    /** Whether a class is the program's own, and not a library's. By default, all classes of this loader count. */
    public boolean isOwn(Class<?> type) {
        return type.getClassLoader() == this;
    }

    @Override
    public void initialized(Class<?> type) {
        Stream.of(type.getDeclaredFields()).filter(ClassFiles::isStaticState).forEach(mutableStaticFields::add);
    }

    /**
     * Returns the static fields that can be reassigned or hold a mutable object, of all classes that have been
     * initialized. The fields have been made accessible.
     */
    public List<Field> staticFields() {
        return Collections.unmodifiableList(mutableStaticFields);
    }

    /**
     * Whether this loader has loaded a class of a library, whose fields are missing from {@link #staticFields}. Any
     * class in a named package counts, because a script's own classes are in the unnamed package.
     */
    public boolean hasLoadedLibrary() {
        return Stream.of(getDefinedPackages()).anyMatch(defined -> !defined.getName().isEmpty());
    }
}
