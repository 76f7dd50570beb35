package bench.node.jvm.rewrite;

import module java.base;

/**
 * Replaces types by others throughout a class file. Calls, fields, signatures and stack maps all refer to the
 * constant pool by index, so only the pool changes. Its layout is that of JVMS 4.4.
 *
 * @param constants changes a text of the pool: a name, a descriptor, or anything else
 */
public record TypeRenamer(UnaryOperator<String> constants) {

    /** The magic number, the version, and the number of constants. */
    private static final int HEADER_BYTES = 10;

    static TypeRenamer of(Class<?> from, Class<?> to) {
        String name = from.getName().replace('.', '/');
        String descriptor = from.descriptorString();
        String newDescriptor = to.descriptorString();
        return new TypeRenamer(
                text -> text.equals(name) ? to.getName().replace('.', '/') : text.replace(descriptor, newDescriptor));
    }

    public byte[] rename(byte[] classFile) {
        ByteArrayOutputStream renamed = new ByteArrayOutputStream(classFile.length);
        try (DataInputStream in = new DataInputStream(new ByteArrayInputStream(classFile));
                DataOutputStream out = new DataOutputStream(renamed)) {
            out.write(in.readNBytes(HEADER_BYTES));
            for (PoolEntry entry : ClassFile.of().parse(classFile).constantPool()) {
                out.writeByte(in.readByte()); // the tag
                switch (entry) {
                    case Utf8Entry _ -> out.writeUTF(constants.apply(in.readUTF()));
                    case ClassEntry _, StringEntry _, MethodTypeEntry _ -> out.write(in.readNBytes(2));
                    case MethodHandleEntry _ -> out.write(in.readNBytes(3));
                    case LongEntry _, DoubleEntry _ -> out.write(in.readNBytes(8));
                    default -> out.write(in.readNBytes(4));
                }
            }
            in.transferTo(out);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return renamed.toByteArray();
    }
}
