package computer.autonet.cli.storage;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedOutputStream;
import computer.autonet.base.Bytes;
import computer.autonet.base.Cid;
import computer.autonet.base.Hash;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Reads and writes a file as an IPFS archive: UnixFS blocks in dag-pb, packed as CARv1 (BLOB-11). With the default
 * sizes the root equals that of {@code ipfs add --cid-version 1}. Memory holds one block, and one link list per tree
 * level.
 */
final class CarFile {
    /** What IPFS takes if nothing else is said. */
    static final int BLOCK = 256 * 1024;

    static final int LINKS = 174;

    /** As {@code {"roots": [CID], "version": 1}} begins and ends in dag-cbor; the length comes first. */
    private static final byte[] HEAD = {
        58, (byte) 0xa2, 0x65, 'r', 'o', 'o', 't', 's', (byte) 0x81, (byte) 0xd8, 42, 0x58, 37, 0
    };

    private static final byte[] TAIL = {0x67, 'v', 'e', 'r', 's', 'i', 'o', 'n', 1};

    /** UnixFS's number for a file. */
    private static final int FILE = 2;

    /**
     * A block, as a list above it names it.
     *
     * @param fileBytes how much of the file lies in and under it
     * @param allBytes how long it is with all blocks under it
     */
    private record Link(Bytes cid, long fileBytes, long allBytes) {}

    private final RandomAccessFile out;
    private final int links;
    private final List<List<Link>> levels = new ArrayList<>();

    private CarFile(RandomAccessFile out, int links) {
        this.out = out;
        this.links = links;
        levels.add(new ArrayList<>());
    }

    /** @return the root */
    static String write(Path file, Path archive) throws IOException {
        return write(file, archive, BLOCK, LINKS);
    }

    static String write(Path file, Path archive, int block, int links) throws IOException {
        Files.deleteIfExists(archive);
        try (InputStream in = Files.newInputStream(file);
                var out = new RandomAccessFile(archive.toFile(), "rw")) {
            // The root is known last, and stands first.
            out.write(header(Cid.ofBlock(Hash.of(new byte[Hash.SIZE]))));
            var tree = new CarFile(out, links);
            byte[] bytes = in.readNBytes(block);
            do {
                Bytes cid = Cid.ofBlock(Hash.digest(bytes));
                tree.put(cid, bytes);
                tree.add(0, new Link(cid, bytes.length, bytes.length));
                bytes = in.readNBytes(block);
            } while (bytes.length > 0);
            Bytes root = tree.root();
            out.seek(0);
            out.write(header(root));
            return Cid.text(root);
        }
    }

    private static byte[] header(Bytes root) {
        return Bytes.join(Bytes.join(Bytes.of(HEAD), root), Bytes.of(TAIL)).toArray();
    }

    private void put(Bytes cid, byte[] block) throws IOException {
        var section = new ByteArrayOutputStream();
        var coded = CodedOutputStream.newInstance(section);
        coded.writeUInt32NoTag(cid.size() + block.length);
        coded.writeRawBytes(cid.toArray());
        coded.flush();
        out.write(section.toByteArray());
        out.write(block);
    }

    /** A full list is closed when one more comes: the last of a level may be the root. */
    private void add(int level, Link link) throws IOException {
        if (level == levels.size()) {
            levels.add(new ArrayList<>());
        }
        if (levels.get(level).size() == links) {
            close(level);
        }
        levels.get(level).add(link);
    }

    private void close(int level) throws IOException {
        List<Link> listed = levels.get(level);
        byte[] block = list(listed);
        Bytes cid = Cid.ofList(Hash.digest(block));
        put(cid, block);
        var link = new Link(
                cid,
                listed.stream().mapToLong(Link::fileBytes).sum(),
                block.length + listed.stream().mapToLong(Link::allBytes).sum());
        listed.clear();
        add(level + 1, link);
    }

    private Bytes root() throws IOException {
        int level = 0;
        while (level < levels.size() - 1 || levels.get(level).size() > 1) {
            close(level);
            level++;
        }
        return levels.get(level).get(0).cid();
    }

    private interface Fields {
        void write(CodedOutputStream out) throws IOException;
    }

    private static ByteString message(Fields fields) throws IOException {
        var bytes = ByteString.newOutput();
        var out = CodedOutputStream.newInstance(bytes);
        fields.write(out);
        out.flush();
        return bytes.toByteString();
    }

    /** A dag-pb node: its links come before its data, though the numbers say the opposite. */
    private static byte[] list(List<Link> listed) throws IOException {
        ByteString data = message(out -> {
            out.writeEnum(1, FILE);
            out.writeUInt64(3, listed.stream().mapToLong(Link::fileBytes).sum());
            for (Link link : listed) {
                out.writeUInt64(4, link.fileBytes());
            }
        });
        return message(out -> {
                    for (Link link : listed) {
                        out.writeBytes(2, message(one -> {
                            one.writeByteArray(1, link.cid().toArray());
                            one.writeString(2, "");
                            one.writeUInt64(3, link.allBytes());
                        }));
                    }
                    out.writeBytes(1, data);
                })
                .toByteArray();
    }
}
