package bench.engine.replay;

import static bench.engine.replay.Reflection.extendsJdkClass;
import static bench.engine.replay.Reflection.hasMutableFields;
import static bench.engine.replay.Reflection.isFinal;
import static bench.engine.replay.Reflection.isStatic;
import static bench.engine.replay.Reflection.valueOf;
import static bench.program.java.HelperInternals.isHandle;

import module java.base;
import bench.engine.replay.Snapshot.Parts;
import bench.node.jvm.StaticStateLoader;
import bench.program.java.HelperClasses;

/**
 * Copies the fields of a running script into {@link Snapshot}s, so that a failure trace can show how they changed. It
 * calls no method that the script defines, not even {@code toString}, because that could change what the node does.
 *
 * <p>Copying begins at the <em>roots</em>: the script's instance, and the objects that its handlers have captured.
 * This class finds their fields and the static fields, which are the <em>top-level fields</em>. A {@link ValueCopier}
 * copies the value of each.
 *
 * <p>A value that is too large or cannot be read is an <em>omission</em>. The caller is told of omissions, because two
 * equal copies then do not prove that nothing has changed. Objects of the helper library, lib/Maelstrom.java, are never
 * copied. Its <em>handles</em>, such as the node object, hold no data of the script, and do not count as omissions.
 */
public final class SnapshotReader {

    /** The owner of a static field. */
    private static final Object NO_OWNER = null;

    /** The fields of a root are named without their class. */
    private static final String NO_PREFIX = "";

    private final Runnable onOmission;
    private final ScriptClasses scriptClasses;
    private final Components components;
    private final ValueCopier copier;

    /** The result: the copy of each top-level field, by its name. */
    private final Map<String, Snapshot> topLevel = new LinkedHashMap<>();

    private final Set<Field> visitedStatics = new HashSet<>();

    private SnapshotReader(ClassLoader scriptLoader, Runnable onOmission) {
        this.onOmission = onOmission;
        this.scriptClasses = new ScriptClasses(scriptLoader);
        this.components = new Components(scriptClasses);
        this.copier = new ValueCopier(scriptClasses, components, onOmission);
    }

    /**
     * Copies the fields of a script, the fields of the objects that its handlers have captured, and the static fields
     * of its initialized classes. A captured local variable is named after its class, because the JVM does not keep the
     * variable's name.
     *
     * @param main       the instance of the script, or its class if the main method is static
     * @param onOmission is called for each value that could change without a change in the copy
     * @param onCopied   is called once, with the number of values that were read
     */
    public static Fields fieldsOf(Object main, Collection<?> handlers, Runnable onOmission, IntConsumer onCopied) {
        ClassLoader scriptLoader = classOf(main).getClassLoader();
        SnapshotReader reader = new SnapshotReader(scriptLoader, onOmission);
        reader.addRoot(main);
        handlers.stream()
                .flatMap(Reflection::capturedBy)
                .filter(value -> !(value instanceof Constable) && !isHandle(value.getClass()))
                .forEach(reader::addRoot);
        if (scriptLoader instanceof StaticStateLoader loader) {
            reader.addStatics(loader);
        }
        onCopied.accept(reader.copier.valuesRead());
        return new Fields(Parts.ofObject(reader.topLevel), reader.copier.origins());
    }

    /** Adds the fields of a root, unless it was copied already. A root of a library's class is added as a whole. */
    private void addRoot(Object root) {
        boolean isNew = copier.markTopLevel(root) && components.claimRoot(root);
        if (!isNew) {
            return;
        }
        if (HelperClasses.contains(root.getClass().getName())) {
            onOmission.run();
        } else if (scriptClasses.contains(classOf(root))) {
            addFieldsOf(root);
        } else {
            addTopLevel(root.getClass().getSimpleName(), root);
        }
    }

    private void addFieldsOf(Object root) {
        reportOmissionIf(extendsJdkClass(classOf(root)));
        components.measureDepthsFrom(root);

        boolean hasInstance = !(root instanceof Class<?>);
        for (Field field : Reflection.fieldsOf(classOf(root))) {
            if (isStatic(field)) {
                boolean isConstant = isFinal(field) && field.getType().isPrimitive();
                if (!isConstant) {
                    addStaticOnce(field, NO_PREFIX);
                }
            } else if (hasInstance) {
                addField(field, root, NO_PREFIX);
            }
        }
    }

    /** Adds the static fields that no root has, each with the name of its class, as in {@code Ids.counter}. */
    private void addStatics(StaticStateLoader loader) {
        reportOmissionIf(loader.hasLoadedLibrary()); // a library's static fields are not copied
        for (Field field : loader.staticFields()) {
            Object value = valueOf(field, NO_OWNER);
            boolean isLambda = value != null && value.getClass().isHidden();
            if (field.isEnumConstant()) {
                reportOmissionIf(hasMutableFields(value));
            } else if (isLambda) {
                onOmission.run();
            } else {
                addStaticOnce(field, field.getDeclaringClass().getSimpleName() + ".");
            }
        }
    }

    private void addStaticOnce(Field field, String prefix) {
        boolean isNew = visitedStatics.add(field);
        if (isNew) {
            addField(field, NO_OWNER, prefix);
        }
    }

    private void addField(Field field, Object owner, String prefix) {
        Optional<String> name = ScriptClasses.nameInCopy(field, owner);
        if (name.isPresent()) {
            addTopLevel(prefix + name.get(), valueOf(field, owner));
        } else {
            copier.skip(field, owner);
        }
    }

    private void addTopLevel(String name, Object value) {
        ValueCopier.putUnique(topLevel, name, copier.copyTopLevel(value));
    }

    private void reportOmissionIf(boolean isOmitted) {
        if (isOmitted) {
            onOmission.run();
        }
    }

    /** Returns the class whose fields a root has. The root of a script with a static main method is its class. */
    private static Class<?> classOf(Object root) {
        return root instanceof Class<?> type ? type : root.getClass();
    }
}
