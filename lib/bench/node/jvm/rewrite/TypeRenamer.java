package bench.node.jvm.rewrite;

import module java.base;

/**
 * Replaces one type by another throughout a class file. Calls, fields, signatures and stack maps all refer to the
 * constant pool by index, so only the pool changes. Its layout is that of JVMS 4.4.
 */
record TypeRenamer(Class<?> from, Class<?> to) {

    /** The magic number, the version, and the number of constants. */
    private static final int HEADER_BYTES = 10;

    byte[] rename(byte[] classFile) {
        ByteArrayOutputStream renamed = new ByteArrayOutputStream(classFile.length);
        try (DataInputStream in = new DataInputStream(new ByteArrayInputStream(classFile));
                DataOutputStream out = new DataOutputStream(renamed)) {
            out.write(in.readNBytes(HEADER_BYTES));
            for (PoolEntry entry : ClassFile.of().parse(classFile).constantPool()) {
                out.writeByte(in.readByte()); // the tag
                switch (entry) {
                    case Utf8Entry _ -> out.writeUTF(rename(in.readUTF()));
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

    private String rename(String constant) {
        return constant.equals(from.getName().replace('.', '/')) ? to.getName().replace('.', '/')
                : constant.replace(from.descriptorString(), to.descriptorString());
    }
}
