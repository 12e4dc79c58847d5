package computer.autonet.protocol.program;

import computer.autonet.base.Hash;
import computer.autonet.protocol.crypto.Ed25519Key;
import computer.autonet.protocol.crypto.SignatureScheme;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.message.DataItem;
import computer.autonet.protocol.message.Tag;
import java.util.List;
import java.util.Optional;

/**
 * A message to one program that another one is to take, too, as it was signed (PROG-16). It travels as the content of a data item,
 * which has one form for each message and program: so a program takes it once, whoever assigns it and however often.
 */
public final class Assignment {
    /** Everybody has this key, because nobody needs a right to assign. */
    private static final SigningKey ANYBODY =
            Ed25519Key.ofSeed(Hash.digest("autonet/assignment/1").toArray());

    private Assignment() {}

    /** What is sent to have a program take a message. */
    public static DataItem of(DataItem message, Hash program) {
        List<Tag> tags = List.of(new Tag("Data-Protocol", "ao"), new Tag("Type", "Assignment"));
        return DataItem.sign(ANYBODY, Optional.of(program), Optional.empty(), tags, message.raw());
    }

    /** The message that an item assigns; nothing if it is one itself. */
    static Optional<DataItem> within(DataItem item) {
        return item.signer().equals(ANYBODY.identity())
                        && !wrapsHybrid(item)
                        && DataItem.decode(item.data().toArray()) instanceof DataItem message
                ? Optional.of(message)
                : Optional.empty();
    }

    /** Whether an item is the only one that assigns this message there. */
    static boolean isWhole(DataItem item, DataItem message, Hash program) {
        return item.raw().equals(of(message, program).raw());
    }

    /** MSG-16: before hybrid keys such an item was an ordinary message, and old logs must still be read that way. */
    static boolean wrapsHybrid(DataItem item) {
        return DataItem.hasScheme(item.data(), SignatureScheme.HYBRID)
                && item.signer().equals(ANYBODY.identity());
    }
}
