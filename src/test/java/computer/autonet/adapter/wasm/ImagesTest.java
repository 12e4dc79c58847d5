package computer.autonet.adapter.wasm;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.BlobId;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.Tables;
import computer.autonet.port.Evaluator;
import computer.autonet.protocol.message.Tag;
import computer.autonet.protocol.program.Image;
import computer.autonet.protocol.program.Letter;
import computer.autonet.protocol.program.ProgramRequest;
import computer.autonet.protocol.program.ProgramState;
import computer.autonet.protocol.program.Run;
import computer.autonet.protocol.program.Spawn;
import computer.autonet.protocol.program.Tank;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A program with much in its memory, of which it changes little. After each message it is time for an image. */
class ImagesTest implements Evaluator.Shelf {
    private static final Hash OWNER = Hash.digest("owner");
    private static final long ENOUGH = 20_000_000_000L;
    private static final BlobId LUA = BlobId.of(Lua.MODULE.toArray());

    private final Map<BlobId, Bytes> blobs = new HashMap<>(Map.of(LUA, Lua.MODULE));
    private Hash root = Hash.digest();
    private Optional<Image> image = Optional.empty();
    private long answered;

    @Override
    public Optional<Bytes> blob(BlobId id) {
        return Optional.ofNullable(blobs.get(id));
    }

    @Override
    public BlobId keep(Bytes content) {
        BlobId id = BlobId.of(content.toArray());
        blobs.put(id, content);
        return id;
    }

    private String eval(Programs programs, String source) {
        List<Tag> tags = List.of(new Tag("Type", "Process"), new Tag("On-Boot", "Data"));
        var letter = new Letter(
                Hash.digest("message " + answered),
                OWNER,
                Optional.empty(),
                Bytes.EMPTY,
                answered == 0 ? tags : List.of(new Tag("Action", "Eval")),
                Bytes.of(source.getBytes(StandardCharsets.UTF_8)),
                Optional.empty(),
                0,
                1_000_000_000);
        var state = new ProgramState(
                Hash.digest("program"),
                Optional.of(new Spawn(OWNER, LUA, tags, false)),
                answered + 1,
                OWNER,
                Tables.with(Tables.empty(), answered, letter),
                0,
                answered,
                Tables.empty(),
                root,
                image,
                ENOUGH,
                Optional.empty(),
                new Tank(ENOUGH, 0, 0),
                Tables.empty(),
                Optional.empty());
        var result = (ProgramRequest.Computed) programs.evaluate(new Run(state, answered + 1, false), this);
        root = result.root();
        image = result.image();
        answered = result.next();
        return new String(result.answers().get(0).reply().toArray(), StandardCharsets.UTF_8);
    }

    private int size(BlobId blob) {
        return Tables.at(blobs, blob).size();
    }

    @Test
    @org.junit.jupiter.api.Tag("integration")
    @org.junit.jupiter.api.Tag("computing")
    void prog12AnImageHasWhatHasChangedAndWhoeverReadsAllOfItsBlobsGoesOnFromThere() {
        var host = new Programs();
        eval(host, "t = {} for i = 1, 20000 do t[i] = 'row ' .. i end n = 0");
        Image first = image.orElseThrow();
        assertThat(first.before()).isEmpty();
        for (int i = 1; i < Image.MOST_BLOBS; i++) {
            eval(host, "n = n + 1");
            Image next = image.orElseThrow();
            assertThat(next.before()).hasSize(i).startsWith(first.blob());
            assertThat(size(next.blob())).isLessThan(size(first.blob()) / 4);
        }
        // Another host, with nothing but the blobs.
        assertThat(eval(new Programs(), "return n .. t[20000]")).contains("7row 20000");
        assertThat(image.orElseThrow().before())
                .as("one more would be too many")
                .isEmpty();
        assertThat(eval(new Programs(), "return n .. t[20000]")).contains("7row 20000");
    }
}
