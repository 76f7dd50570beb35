package bench.node.jvm.rewrite.bytecode;

import module java.base;

/**
 * Replaces types by other types throughout a class file.
 *
 * <p>Calls, fields, signatures and stack maps all name a type through a UTF-8 entry of the constant pool, to which they
 * refer by index. So it is enough to edit those entries, and to copy all other bytes. JVMS 4.4 describes the layout.
 *
 * @param constants maps the text of each UTF-8 entry to its new text. Besides class names and descriptors, it also gets
 *                  all other text, such as method names and string literals
 */
public record TypeRenamer(UnaryOperator<String> constants) {

    /** What precedes the constant pool: the magic number (4 bytes), the version (4), and the pool's size (2). */
    private static final int HEADER_BYTES = 10;

    /** The size of an index into the constant pool. */
    private static final int INDEX_BYTES = 2;

    /** Returns a renamer that replaces one class by another, both as a class name and inside descriptors. */
    static TypeRenamer of(Class<?> from, Class<?> to) {
        String oldName = internalName(from);
        String newName = internalName(to);
        String oldDescriptor = from.descriptorString();
        String newDescriptor = to.descriptorString();
        return new TypeRenamer(text -> text.equals(oldName) ? newName : text.replace(oldDescriptor, newDescriptor));
    }

    private static String internalName(Class<?> type) {
        return type.getName().replace('.', '/');
    }

    /** Returns a copy of the class file with the new names. */
    public byte[] rename(byte[] classFile) {
        ByteArrayOutputStream renamed = new ByteArrayOutputStream(classFile.length);
        try (DataInputStream in = new DataInputStream(new ByteArrayInputStream(classFile));
                DataOutputStream out = new DataOutputStream(renamed)) {
            out.write(in.readNBytes(HEADER_BYTES));

            // The parsed pool only says which kind of entry comes next. The bytes come from the stream.
            for (PoolEntry entry : ClassFile.of().parse(classFile).constantPool()) {
                out.writeByte(in.readByte()); // the tag
                if (entry instanceof Utf8Entry) {
                    out.writeUTF(constants.apply(in.readUTF()));
                } else {
                    out.write(in.readNBytes(bytesAfterTag(entry)));
                }
            }

            in.transferTo(out);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return renamed.toByteArray();
    }

    /** Returns the size of an entry without its tag. All entries other than UTF-8 have a fixed size. */
    private static int bytesAfterTag(PoolEntry entry) {
        return switch (entry) {
            case ClassEntry _, StringEntry _, MethodTypeEntry _ -> INDEX_BYTES;
            case MethodHandleEntry _ -> Byte.BYTES + INDEX_BYTES; // the kind of reference, and the member
            case LongEntry _, DoubleEntry _ -> Long.BYTES;
            default -> Integer.BYTES; // an int, a float, or two indexes
        };
    }
}
