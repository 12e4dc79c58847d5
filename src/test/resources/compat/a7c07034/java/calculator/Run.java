package computer.autonet.toy.calculator;

import computer.autonet.base.Bytes;
import computer.autonet.protocol.process.Act;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/**
 * Signed by anyone: numbers, which are put on the stack, and the operators + - *, in ASCII with one space between each. Who has
 * run it already sends the stack that it leaves, too.
 *
 * @param result taken over as it is; absent if the calculator is to run the program itself
 */
record Run(Bytes program, Optional<Bytes> result) implements Act {
    private static final String LEAVES = " = ";

    /** The program, or {@code PROGRAM = STACK} with the stack in hexadecimal digits. */
    static Run read(Bytes body) {
        String[] parts = new String(body.toArray(), StandardCharsets.US_ASCII).split(LEAVES, 2);
        return new Run(ascii(parts[0]), parts.length == 1 ? Optional.empty() : Optional.of(Bytes.ofHex(parts[1])));
    }

    Bytes body() {
        return result.map(stack -> Bytes.join(program, ascii(LEAVES + stack.toHex())))
                .orElse(program);
    }

    private static Bytes ascii(String text) {
        return Bytes.of(text.getBytes(StandardCharsets.US_ASCII));
    }
}
