package computer.autonet.adapter.sandbox;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** The files under {@code /etc} that language runtimes need in the sandbox. */
final class EtcFiles {
    /** A file that is written for the sandbox, so that the host's users and addresses stay hidden. */
    record Generated(String path, String content) {}

    static final List<Generated> GENERATED = List.of(
            new Generated("/etc/passwd", "nobody:x:65534:65534:nobody:/tmp:/bin/sh\n"),
            new Generated("/etc/group", "nogroup:x:65534:\n"),
            new Generated("/etc/hosts", "127.0.0.1 localhost workload\n::1 localhost\n"),
            new Generated("/etc/nsswitch.conf", "passwd: files\ngroup: files\nhosts: files\n"));

    /** Distributions keep a JDK's configuration in the first two. The loader finds {@code /usr/local/lib} only by its cache. */
    private static final String SHARED = "{java*,crypto-policies,ld.so.cache,protocols,services}";

    private EtcFiles() {}

    /** The host's files to mount. Only world-readable ones qualify, which leaves out a JMX password file, for example. */
    static List<Path> shared(Path etc) throws IOException {
        List<Path> files = new ArrayList<>();
        collect(etc, SHARED, files);
        return files;
    }

    private static void collect(Path folder, String glob, List<Path> files) throws IOException {
        try (DirectoryStream<Path> entries = Files.newDirectoryStream(folder, glob)) {
            for (Path entry : entries) {
                if (!Files.isReadable(entry)) {
                    continue;
                }
                Set<PosixFilePermission> permissions = Files.getPosixFilePermissions(entry);
                if (Files.isRegularFile(entry) && permissions.contains(PosixFilePermission.OTHERS_READ)) {
                    files.add(entry);
                } else if (Files.isDirectory(entry, LinkOption.NOFOLLOW_LINKS)
                        && permissions.contains(PosixFilePermission.OTHERS_EXECUTE)) {
                    collect(entry, "*", files);
                }
            }
        }
    }
}
