//SOURCES SetServer.java

// Adds through a method handle behind a dynamic proxy.

final Set<Long> elements = new TreeSet<>();

void main() throws Exception {
    MethodHandle add = MethodHandles.lookup().bind(elements, "add", MethodType.methodType(boolean.class, Object.class));
    Object adder = java.lang.reflect.Proxy.newProxyInstance(getClass().getClassLoader(),
            new Class<?>[] {SetServer.Adder.class}, (_, _, arguments) -> add.invokeWithArguments(arguments));
    SetServer.serve((SetServer.Adder) adder, () -> elements);
}
