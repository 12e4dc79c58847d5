package computer.autonet.cli.program;

import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.port.file.BoundedInput;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.message.DataItem;
import computer.autonet.protocol.message.Tag;
import computer.autonet.protocol.program.Post;
import computer.autonet.terminal.CliException;
import computer.autonet.terminal.Topic;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Flags that set the content of a message to a program. */
@Topic("Message")
public final class MessageOptions {
    @Option(names = "--action", paramLabel = "NAME", description = "Value of the Action tag.")
    @Nullable
    String action;

    @Option(names = "--tag", paramLabel = "NAME=VALUE", description = "An additional tag; repeatable.")
    Map<String, String> tags = new LinkedHashMap<>();

    @Option(names = "--data", paramLabel = "TEXT", description = "Message body; @FILE reads it from a file.")
    String data = "";

    public List<Tag> tags() {
        List<Tag> all = new ArrayList<>();
        if (action != null) {
            if (!tags.getOrDefault("Action", action).equals(action)) {
                throw CliException.users("USAGE", "--action and --tag Action differ", "give one of them");
            }
            all.add(new Tag("Action", action));
        }
        tags.forEach((name, value) -> all.add(new Tag(name, value)));
        return all;
    }

    public Bytes data() {
        return data.startsWith("@") ? file(Path.of(data.substring(1))) : text(data);
    }

    static Bytes text(String text) {
        return Bytes.of(text.getBytes(StandardCharsets.UTF_8));
    }

    static Bytes file(Path path) {
        try {
            return Bytes.of(BoundedInput.read(path, DataItem.DEFAULT_MAX_SIZE, "a message"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** A message that goes with money. */
    Post post(Hash program) {
        return new Post(program, anchor(), marked(), data(), Optional.empty(), Optional.empty());
    }

    /** The tags of a message, with those of the protocol. */
    public List<Tag> marked() {
        return marked("Message", tags());
    }

    /**
     * A data item as ao's clients make it.
     *
     * @param target absent: it founds a program
     */
    static DataItem item(SigningKey key, Optional<Hash> target, List<Tag> own, Bytes data) {
        List<Tag> all = marked(target.isPresent() ? "Message" : "Process", own);
        try {
            return DataItem.sign(key, target, Optional.of(anchor()), all, data);
        } catch (IllegalArgumentException e) {
            String[] flaw = String.valueOf(e.getMessage()).split(": ", 2);
            throw CliException.users(flaw.length == 2 ? flaw[0] : "USAGE", flaw[flaw.length - 1]);
        }
    }

    /** Drawn, so that the same content can be sent twice. */
    private static Bytes anchor() {
        byte[] anchor = new byte[DataItem.ANCHOR_SIZE];
        new SecureRandom().nextBytes(anchor);
        return Bytes.of(anchor);
    }

    /** With the tags of the protocol. */
    private static List<Tag> marked(String type, List<Tag> own) {
        List<Tag> tags = new ArrayList<>(
                List.of(new Tag("Data-Protocol", "ao"), new Tag("Variant", "ao.TN.1"), new Tag("Type", type)));
        tags.addAll(own);
        return tags;
    }

    /** The content for a dry run, which travels as JSON text. */
    public String dataAsText() {
        Bytes content = data();
        String decoded = new String(content.toArray(), StandardCharsets.UTF_8);
        if (!text(decoded).equals(content)) {
            throw CliException.users(
                    "FILE_UNREADABLE",
                    "--data is not in UTF-8, and a dry run takes only text",
                    "save it as UTF-8, or use program send");
        }
        return decoded;
    }
}
