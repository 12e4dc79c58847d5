package computer.autonet.protocol.program;

import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.account.Backing;
import computer.autonet.protocol.message.DataItem;
import computer.autonet.protocol.message.Tag;
import computer.autonet.protocol.process.Command;
import computer.autonet.protocol.process.Draft;
import computer.autonet.protocol.process.Input;
import computer.autonet.protocol.process.Payload;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A message as a program reads it.
 *
 * @param id of the data item, or made from the place in the log that sent it
 * @param from address of the signer, or id of the program that sent it
 * @param assigned the program to which it was sent, if this one got it by an {@link Assignment}
 * @param anchor 32 bytes, or none
 * @param paid what the program's account got with it
 * @param gas that the program may spend on it
 */
public record Letter(
        Hash id,
        Hash from,
        Optional<Hash> assigned,
        Bytes anchor,
        List<Tag> tags,
        Bytes data,
        Optional<Paid> paid,
        long timestampMillis,
        long gas) {
    /** What a row of the inbox needs beside tags and data. */
    private static final int FRAME = 200;

    private static final long KEEPING = 100_000;
    private static final long BYTE = 500;

    public Letter {
        tags = List.copyOf(tags);
    }

    /**
     * The message that an entry of a program's log gives it, unless it is one of the clock.
     *
     * @param program whose log it is
     */
    public static Letter of(Hash program, Draft entry, long gas) {
        if (entry.input() instanceof Input.Signed signed) {
            DataItem sent = ((ProgramCommand.Take) signed.command()).item();
            Optional<DataItem> assigned = Assignment.within(sent);
            DataItem item = assigned.orElse(sent);
            return new Letter(
                    item.id(),
                    item.signer().address(),
                    assigned.flatMap(DataItem::target),
                    item.anchor().orElse(Bytes.EMPTY),
                    item.tags(),
                    item.data(),
                    Optional.empty(),
                    entry.timestampMillis(),
                    gas);
        }
        if (entry.input() instanceof Input.Tick) {
            byte[] slot = ByteBuffer.allocate(Long.BYTES).putLong(entry.slot()).array();
            return new Letter(
                    Hash.digest(program.toArray(), "stopped".getBytes(StandardCharsets.US_ASCII), slot),
                    program,
                    Optional.empty(),
                    Bytes.EMPTY,
                    News.stopped(),
                    Bytes.EMPTY,
                    Optional.empty(),
                    entry.timestampMillis(),
                    gas);
        }
        var message = (Input.FromProcess) entry.input();
        byte[] place = ByteBuffer.allocate(Long.BYTES + Integer.BYTES)
                .putLong(message.slot())
                .putInt(message.index())
                .array();
        Content content = content(message);
        return new Letter(
                Hash.digest(message.source().hash().toArray(), place),
                content.from(),
                Optional.empty(),
                content.anchor(),
                content.tags(),
                content.data(),
                content.paid(),
                entry.timestampMillis(),
                gas);
    }

    private record Content(Hash from, Bytes anchor, List<Tag> tags, Bytes data, Optional<Paid> paid) {
        static Content of(Hash from, List<Tag> news) {
            return new Content(from, Bytes.EMPTY, news, Bytes.EMPTY, Optional.empty());
        }

        static Content of(Hash from, Post post, Optional<Paid> paid) {
            return new Content(from, post.anchor(), post.tags(), post.data(), paid);
        }
    }

    private static Content content(Input.FromProcess message) {
        Hash source = message.source().hash();
        Command command = message.payload().command();
        if (message.payload() instanceof Payload.Done) {
            return Content.of(source, News.founded(source, command));
        }
        if (message.payload() instanceof Payload.Bounce bounce) {
            Hash target = command instanceof AccountCommand.Transfer transfer
                    ? transfer.to()
                    : command instanceof AccountCommand.TransferUnder transfer ? transfer.to() : source;
            return Content.of(target, News.returned(bounce.refusal(), command));
        }
        if (command instanceof ProgramRequest.Found found) {
            return new Content(
                    source, Bytes.EMPTY, found.birth().tags(), found.birth().data(), Optional.empty());
        }
        if (command instanceof ProgramRequest.Returned returned) {
            return Content.of(returned.from(), returned.tags());
        }
        if (command instanceof ProgramRequest.Purchased outcome) {
            return new Content(outcome.from(), Bytes.EMPTY, outcome.tags(), outcome.data(), Optional.empty());
        }
        if (command instanceof ProgramRequest.Receive paid) {
            Backing backing = paid.backing().orElseThrow();
            return Content.of(
                    paid.sender().orElseThrow(),
                    paid.post(),
                    Optional.of(
                            new Paid(new Money(backing.asset(), backing.amount()), backing.owner(), backing.lock())));
        }
        return Content.of(source, ((ProgramRequest.Deliver) command).post(), Optional.empty());
    }

    /** This message once something outside of the program has read it for it: with what that says before all other tags. */
    public Letter read(Tag said, Bytes content) {
        return new Letter(
                id,
                from,
                assigned,
                anchor,
                Stream.concat(Stream.of(said), tags.stream()).toList(),
                content,
                paid,
                timestampMillis,
                gas);
    }

    /** The value of the first tag with this name. */
    public Optional<String> tag(String name) {
        return value(tags, name);
    }

    static Optional<String> value(List<Tag> tags, String name) {
        return tags.stream()
                .filter(tag -> tag.name().equals(name))
                .map(Tag::value)
                .findFirst();
    }

    /** PROG-07: what it costs a program to keep it, in its log and for good as a receipt. */
    long price() {
        return KEEPING + BYTE * size();
    }

    /** Bytes that it takes, about. */
    long size() {
        return FRAME + size(tags, data);
    }

    static long size(List<Tag> tags, Bytes data) {
        long size = data.size();
        for (Tag tag : tags) {
            size += tag.name().length() + tag.value().length();
        }
        return size;
    }
}
