package computer.autonet.toy.calculator;

import computer.autonet.base.BlobId;
import computer.autonet.base.Bytes;
import computer.autonet.port.Evaluator;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** What programs compute: rules do it at once, or leave it to others and to whoever audits them. */
public final class Arithmetic implements Evaluator {
    static final String FUNCTION = "calculator-1";

    private static final int MAX_STACK = 100;

    /** How many bytes a blob has. */
    private static final String SIZE = "#[0-9a-f]{64}";

    @Override
    public String function() {
        return FUNCTION;
    }

    /** @param given a stack of at most {@code MAX_STACK} numbers after its length in one byte, and a program */
    @Override
    public Object evaluate(Object given, Shelf shelf) {
        ByteBuffer in = ByteBuffer.wrap(((Bytes) given).toArray());
        byte[] stack = new byte[Long.BYTES * in.get()];
        in.get(stack);
        byte[] program = new byte[in.remaining()];
        in.get(program);
        return run(Bytes.of(stack), Bytes.of(program), shelf::blob);
    }

    static Bytes input(Bytes stack, Bytes program) {
        return Bytes.join(Bytes.of(new byte[] {(byte) (stack.size() / Long.BYTES)}), Bytes.join(stack, program));
    }

    /** The blobs whose sizes a program asks for. */
    static List<BlobId> blobs(Bytes program) {
        return Arrays.stream(words(program))
                .filter(word -> word.matches(SIZE))
                .map(word -> BlobId.ofHex(word.substring(1)))
                .toList();
    }

    private static String[] words(Bytes program) {
        return new String(program.toArray(), StandardCharsets.US_ASCII).split(" ", -1);
    }

    /** @throws IllegalArgumentException if a word is neither a number nor an operator that has its numbers, nor a blob at hand */
    static Bytes run(Bytes stack, Bytes program, Function<BlobId, Optional<Bytes>> blobs) {
        var numbers = new ArrayDeque<Long>();
        ByteBuffer before = ByteBuffer.wrap(stack.toArray());
        while (before.hasRemaining()) {
            numbers.push(before.getLong());
        }
        for (String word : words(program)) {
            if (word.matches("-?[0-9]{1,18}") && numbers.size() < MAX_STACK) {
                numbers.push(Long.parseLong(word));
            } else if (word.matches("[-+*]") && numbers.size() > 1) {
                long second = numbers.pop();
                long first = numbers.pop();
                numbers.push(word.equals("+") ? first + second : word.equals("-") ? first - second : first * second);
            } else if (word.matches(SIZE)
                    && blobs.apply(BlobId.ofHex(word.substring(1))).isPresent()) {
                numbers.push((long)
                        blobs.apply(BlobId.ofHex(word.substring(1))).get().size());
            } else {
                throw new IllegalArgumentException("'" + word + "' cannot be done here");
            }
        }
        ByteBuffer after = ByteBuffer.allocate(numbers.size() * Long.BYTES);
        numbers.descendingIterator().forEachRemaining(after::putLong);
        return Bytes.of(after.array());
    }
}
