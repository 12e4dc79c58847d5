package computer.autonet.audit;

import computer.autonet.base.Hash;
import computer.autonet.port.file.Folders;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A copy of the last export's checkpoints, so that the next one downloads only newer ones. Its reader checks every hash, so an
 * interrupted or concurrent write only costs a download.
 */
record CheckpointCache(Path folder, Hash network) {
    private static final Duration UNUSED = Duration.ofDays(180);
    private static final Pattern END = Pattern.compile("([0-9a-f]{64}) ([0-9]{1,18}) ([0-9a-f]{64})");

    /** The newest checkpoint, with the slot and digest of the committee's entry that completes it. */
    record End(Hash checkpoint, long slot, Hash entry) {}

    CheckpointFile file() {
        return new CheckpointFile(folder.resolve(network.toHex() + ".checkpoints"));
    }

    private Path endFile() {
        return folder.resolve(network.toHex() + ".end");
    }

    Optional<End> end() {
        try {
            return Optional.of(END.matcher(Files.readString(endFile())))
                    .filter(Matcher::matches)
                    .map(fields -> new End(
                            Hash.ofHex(fields.group(1)), Long.parseLong(fields.group(2)), Hash.ofHex(fields.group(3))));
        } catch (IOException unusable) {
            return Optional.empty();
        }
    }

    /**
     * Copies the export's new bytes, and deletes the files of networks that are no longer used.
     *
     * @param savedBytes what the last call for this export returned, or 0
     */
    long save(CheckpointFile exported, long savedBytes, End end) {
        try {
            Folders.createPrivate(folder);
            long size = Files.size(exported.path());
            try (var in = Files.newInputStream(exported.path());
                    var out = FileChannel.open(file().path(), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
                in.skipNBytes(savedBytes);
                in.transferTo(Channels.newOutputStream(out.position(savedBytes)));
                out.truncate(size);
            }
            Files.writeString(
                    endFile(),
                    end.checkpoint().toHex() + " " + end.slot() + " "
                            + end.entry().toHex());
            Instant oldest = Instant.now().minus(UNUSED);
            try (DirectoryStream<Path> files = Files.newDirectoryStream(folder, "*.{checkpoints,end}")) {
                for (Path file : files) {
                    if (Files.getLastModifiedTime(file).toInstant().isBefore(oldest)) {
                        Files.deleteIfExists(file);
                    }
                }
            }
            return size;
        } catch (IOException unwritable) {
            // The next export downloads more.
            return savedBytes;
        }
    }
}
