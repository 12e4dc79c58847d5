package computer.autonet.adapter.workload;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.MapperFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;
import computer.autonet.base.BlobId;
import computer.autonet.port.workload.WorkloadException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.stream.Stream;

/**
 * An exact build of a workload (CLOUD-08). Its id is the SHA-256 of its canonical JSON.
 *
 * @param archive the contents of {@code files}, concatenated in their order; it has no headers, links or compression
 */
public record WorkloadManifest(
        String format,
        WorkloadSettings settings,
        List<ArchivedFile> files,
        Content archive,
        SortedMap<String, Content> lazy) {
    public static final int SEGMENT_BYTES = 1 << 20;

    static final String FORMAT = "autonet-workload-1";
    static final int MAX_BYTES = 8 << 20;
    static final int MAX_FILES = 20_000;
    static final long MAX_ARCHIVE_BYTES = 1L << 30;
    static final long MAX_TOTAL_BYTES = 64L << 30;
    static final ObjectMapper JSON = JsonMapper.builder()
            .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
            .enable(
                    DeserializationFeature.FAIL_ON_TRAILING_TOKENS,
                    DeserializationFeature.FAIL_ON_MISSING_CREATOR_PROPERTIES)
            .disable(DeserializationFeature.ACCEPT_FLOAT_AS_INT)
            .disable(MapperFeature.ALLOW_COERCION_OF_SCALARS)
            .defaultSetterInfo(JsonSetter.Value.construct(Nulls.FAIL, Nulls.FAIL))
            .build();

    private static final int MAX_PATH = 255;

    /** A regular file in the archive. */
    public record ArchivedFile(String path, long size, boolean executable) {}

    /** Bytes that are stored as one blob per segment; {@code segments} has their hashes. */
    public record Content(long size, List<String> segments) {
        private void validate() {
            require(
                    size >= 0
                            && size <= MAX_TOTAL_BYTES
                            && segments.size() == (size + SEGMENT_BYTES - 1) / SEGMENT_BYTES
                            && segments.stream().allMatch(hash -> hash.matches("[0-9a-f]{64}")),
                    "the segments do not match the stated size");
        }
    }

    static WorkloadManifest parse(byte[] json) {
        try {
            WorkloadManifest manifest = JSON.readValue(json, WorkloadManifest.class);
            if (manifest == null || !manifest.format.equals(FORMAT)) {
                throw invalid("the format is not " + FORMAT);
            }
            manifest.validate();
            return manifest;
        } catch (IOException e) {
            throw invalid("the blob is not a workload manifest");
        }
    }

    public byte[] toBytes() {
        try {
            return JSON.writeValueAsBytes(this);
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("a manifest has a JSON form", e);
        }
    }

    public BlobId id() {
        return BlobId.of(toBytes());
    }

    public long lazyBytes() {
        return lazy.values().stream().mapToLong(Content::size).sum();
    }

    private void validate() {
        settings.validate();
        archive.validate();
        lazy.values().forEach(Content::validate);
        requireSize(files.size() + lazy.size(), archive.size(), lazyBytes());
        require(
                files.stream().allMatch(file -> file.size() >= 0 && file.size() <= archive.size())
                        && files.stream().mapToLong(ArchivedFile::size).sum() == archive.size(),
                "the files do not unpack to the archive's stated size");
        Set<String> paths = new HashSet<>();
        Set<String> folders = new HashSet<>();
        Stream.concat(files.stream().map(ArchivedFile::path), lazy.keySet().stream())
                .forEach(path -> {
                    requirePath(path);
                    require(paths.add(path), "'" + path + "' appears twice");
                    for (int slash = path.indexOf('/'); slash >= 0; slash = path.indexOf('/', slash + 1)) {
                        folders.add(path.substring(0, slash));
                    }
                    require(folders.size() <= MAX_FILES, "there are more than " + MAX_FILES + " folders");
                });
        require(Collections.disjoint(paths, folders), "a path is both a file and a folder");
    }

    static void requirePath(String path) {
        require(
                path.getBytes(StandardCharsets.UTF_8).length <= MAX_PATH,
                "a path is longer than " + MAX_PATH + " bytes");
        require(
                path.chars().noneMatch(c -> Character.isISOControl(c) || c == '\\' || c == 0xFFFD),
                "'" + path + "' has a control character or a backslash, or is not UTF-8");
        require(
                Stream.of(path.split("/", -1)).noneMatch(Set.of("", ".", "..")::contains),
                "'" + path + "' is not a plain path inside the folder");
    }

    static void requireSize(int files, long archiveBytes, long lazyBytes) {
        if (files > MAX_FILES || archiveBytes > MAX_ARCHIVE_BYTES || archiveBytes + lazyBytes > MAX_TOTAL_BYTES) {
            throw new WorkloadException(
                    "TOO_LARGE",
                    "a workload has at most " + MAX_FILES + " files, 1 GiB in its archive and 64 GiB in all",
                    "remove files, or list large ones under lazy");
        }
    }

    static void require(boolean holds, String cause) {
        if (!holds) {
            throw invalid(cause);
        }
    }

    private static WorkloadException invalid(String cause) {
        return new WorkloadException("ARCHIVE_INVALID", cause, "correct the folder and pack it again");
    }
}
