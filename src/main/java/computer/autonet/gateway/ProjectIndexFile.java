package computer.autonet.gateway;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.CodedOutputStream;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.codec.Ids;
import computer.autonet.codec.ProtoParser;
import computer.autonet.port.file.Renames;
import computer.autonet.v1.ProjectSummary;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The project index on disk: a sequence of hashed updates, each with the rows that changed up to its cursor (GATE-42). Every prefix is
 * a valid older index, so nothing is synced, and reading stops at the first damage. Used by one thread at a time.
 */
final class ProjectIndexFile {
    private static final Logger LOG = LoggerFactory.getLogger(ProjectIndexFile.class);

    /** The file is rewritten when it has this many records more than twice the index's rows. */
    private static final int SLACK = 1_000;

    /** @param law the hash of the law under which the unfinished projects were summarised */
    record Update(Bytes cursor, Bytes law, Collection<ProjectRow> rows) {}

    private final Path file;
    private long records;
    private boolean appendable;

    ProjectIndexFile(Path file) {
        this.file = file;
    }

    void read(Consumer<Update> consumer) {
        if (!Files.exists(file)) {
            return;
        }
        try (InputStream stream = Files.newInputStream(file)) {
            CodedInputStream in = CodedInputStream.newInstance(stream);
            while (!in.isAtEnd()) {
                byte[] body = in.readByteArray();
                if (!Hash.digest(body).equals(Hash.of(in.readRawBytes(Hash.SIZE)))) {
                    throw new IOException("wrong hash");
                }
                Update update = decode(body);
                records += 1 + update.rows().size();
                consumer.accept(update);
            }
            appendable = true;
        } catch (IOException e) {
            LOG.info("{} is incomplete ({}); the rest is read from the journal", file, e.getMessage());
        }
    }

    /** Makes the next write replace the file. */
    void discard() {
        appendable = false;
    }

    /** @param index in case the file must be replaced */
    void write(Update update, ProjectRows index) {
        try {
            if (appendable && records < 2L * index.size() + SLACK) {
                write(file, update, StandardOpenOption.APPEND);
            } else {
                Path next = file.resolveSibling(file.getFileName() + ".new");
                records = 0;
                write(next, new Update(update.cursor(), update.law(), index.all()));
                Renames.move(next, file, StandardCopyOption.ATOMIC_MOVE);
                appendable = true;
            }
        } catch (IOException e) {
            appendable = false;
            LOG.warn("cannot write {}, so the next start reads more projects: {}", file, e.toString());
        }
    }

    private void write(Path target, Update update, StandardOpenOption... options) throws IOException {
        byte[] body = encode(update);
        try (OutputStream stream = Files.newOutputStream(target, options)) {
            CodedOutputStream out = CodedOutputStream.newInstance(stream);
            out.writeByteArrayNoTag(body);
            out.writeRawBytes(Hash.digest(body).toArray());
            out.flush();
        }
        records += 1 + update.rows().size();
    }

    private static byte[] encode(Update update) throws IOException {
        var bytes = new ByteArrayOutputStream();
        CodedOutputStream out = CodedOutputStream.newInstance(bytes);
        out.writeByteArrayNoTag(update.cursor().toArray());
        out.writeByteArrayNoTag(update.law().toArray());
        for (ProjectRow row : update.rows()) {
            out.writeMessageNoTag(row.summary());
            out.writeInt32NoTag(row.members().size());
            for (Hash member : row.members()) {
                out.writeRawBytes(member.toArray());
            }
        }
        out.flush();
        return bytes.toByteArray();
    }

    private static Update decode(byte[] body) throws IOException {
        CodedInputStream in = CodedInputStream.newInstance(body);
        Bytes cursor = Bytes.of(in.readByteArray());
        Bytes law = Bytes.of(in.readByteArray());
        List<ProjectRow> rows = new ArrayList<>();
        while (!in.isAtEnd()) {
            ProjectSummary summary = ProtoParser.parse(ProjectSummary.parser(), in.readByteArray());
            Set<Hash> members = new HashSet<>();
            for (int left = in.readInt32(); left > 0; left--) {
                members.add(Hash.of(in.readRawBytes(Hash.SIZE)));
            }
            rows.add(new ProjectRow(Ids.fromProto(summary.getProject()), summary, Set.copyOf(members)));
        }
        return new Update(cursor, law, rows);
    }
}
