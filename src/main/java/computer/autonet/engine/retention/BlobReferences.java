package computer.autonet.engine.retention;

import computer.autonet.base.BlobId;
import computer.autonet.base.Identity;
import computer.autonet.base.ProcessId;
import computer.autonet.port.storage.IndexStore;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The index of who needs which blob (RETAIN-03). Every change can be repeated after a crash. */
record BlobReferences(IndexStore rows) {
    /** BLOB/PROJECT, or BLOB/always. */
    private static final String HOLD = "hold/";

    /** PROJECT/BLOB. */
    private static final String USE = "use/";

    /** PROJECT/BLOB/UPLOADER. */
    private static final String CONTRIBUTED = "contributed/";

    /** BLOB/UPLOADER, with a time. It waits here until the blob's last project expires. */
    private static final String RELEASED = "released/";

    /** PROJECT/ROUND. */
    private static final String OFFERED = "offered/";

    private static final String ALWAYS = "/always";

    void keep(BlobId blob) {
        rows.put(HOLD + blob + ALWAYS, "");
    }

    void hold(ProcessId project, BlobId blob) {
        rows.put(HOLD + blob + "/" + project, "");
        rows.put(USE + project + "/" + blob, "");
    }

    void contributed(ProcessId project, BlobId blob, Identity uploader) {
        rows.put(contributors(project, blob) + uploader, "");
    }

    void offered(ProcessId project, int round) {
        rows.put(OFFERED + project + "/" + round, "");
    }

    /** The rounds that any market has offered. */
    Stream<Integer> offeredRounds(ProcessId project) {
        return all(OFFERED + project + "/").keySet().stream().map(Integer::valueOf);
    }

    /** Some of the project's blobs that are not {@linkplain #finish finished}. */
    List<BlobId> blobs(ProcessId project, int limit) {
        return rows.scan(USE + project + "/", "", limit).keySet().stream()
                .map(BlobId::ofHex)
                .toList();
    }

    /** Ends a project's hold. Returns the uploads that all expired projects have released, or none while the blob is still needed. */
    Map<Identity, Long> release(ProcessId project, BlobId blob, long settledMillis) {
        for (String uploader : all(contributors(project, blob)).keySet()) {
            String key = RELEASED + blob + "/" + uploader;
            rows.put(
                    key,
                    Long.toString(Math.max(
                            settledMillis, rows.get(key).map(Long::parseLong).orElse(0L))));
        }
        rows.remove(HOLD + blob + "/" + project);
        Map<Identity, Long> released = new HashMap<>();
        if (rows.scan(HOLD + blob + "/", "", 1).isEmpty()) {
            all(RELEASED + blob + "/")
                    .forEach((uploader, millis) -> released.put(Identity.ofHex(uploader), Long.valueOf(millis)));
        }
        return released;
    }

    /** Removes the rows that a released blob no longer needs. */
    void finish(ProcessId project, BlobId blob, boolean pruned) {
        clear(contributors(project, blob));
        if (pruned || rows.get(HOLD + blob + ALWAYS).isPresent()) {
            clear(RELEASED + blob + "/");
        }
        rows.remove(USE + project + "/" + blob);
    }

    private static String contributors(ProcessId project, BlobId blob) {
        return CONTRIBUTED + project + "/" + blob + "/";
    }

    private Map<String, String> all(String prefix) {
        return rows.scan(prefix, "", Integer.MAX_VALUE);
    }

    private void clear(String prefix) {
        all(prefix).keySet().forEach(key -> rows.remove(prefix + key));
    }
}
