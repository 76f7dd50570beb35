package bench.node.jvm;

import module java.base;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.DeserializationConfig;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.deser.ValueInstantiator;
import tools.jackson.databind.deser.ValueInstantiators;
import tools.jackson.databind.deser.std.StdValueInstantiator;
import tools.jackson.databind.introspect.AnnotatedConstructor;
import tools.jackson.databind.module.SimpleModule;

/**
 * A Jackson module that creates the records of a script faster, with the same results and exceptions.
 *
 * <p>Jackson calls a constructor with {@link MethodHandle#invokeWithArguments}, which builds a new adapter for each
 * call. That is a third of the time that the helper needs to decode a message. Here the adapter is built once.
 */
public final class RecordInstantiators extends SimpleModule {

    /** The name lets a mapper that is rebuilt with this module replace its earlier copy. */
    public RecordInstantiators() {
        super("RecordInstantiators");
    }

    @Override
    public void setupModule(SetupContext context) {
        context.addValueInstantiators(new Chooser());
    }

    private static final class Chooser extends ValueInstantiators.Base {

        @Override
        public ValueInstantiator modifyValueInstantiator(
                DeserializationConfig config, BeanDescription.Supplier type, ValueInstantiator original) {
            if (type.getBeanClass().isRecord()
                    && original instanceof StdValueInstantiator standard
                    && standard.getWithArgsCreator() instanceof AnnotatedConstructor constructor
                    && constructor.getAnnotated().trySetAccessible()) {
                return new Instantiator(standard, constructor.getAnnotated());
            }
            return original;
        }
    }

    private static final class Instantiator extends StdValueInstantiator {

        /** The constructor, adapted so that it takes an {@code Object[]} and returns an {@code Object}. */
        private final MethodHandle fromArray;

        Instantiator(StdValueInstantiator original, Constructor<?> constructor) {
            super(original);
            try {
                MethodHandle direct = MethodHandles.lookup().unreflectConstructor(constructor).asFixedArity();
                MethodHandle ofObjects = direct.asType(direct.type().generic());
                fromArray = ofObjects.asSpreader(Object[].class, constructor.getParameterCount());
            } catch (IllegalAccessException e) {
                throw new IllegalStateException(e);
            }
        }

        @Override
        public Object createFromObjectWith(DeserializationContext context, Object[] arguments) {
            try {
                return fromArray.invokeExact(arguments);
            } catch (Error e) {
                throw e; // Jackson, too, wraps only exceptions
            } catch (Throwable e) {
                return context.handleInstantiationProblem(getValueClass(), arguments, rewrapCtorProblem(context, e));
            }
        }
    }
}
