package computer.autonet.port.storage;

import computer.autonet.base.BlobId;
import computer.autonet.base.Identity;
import java.util.List;

/** The temporary uploads that one node knows of and has not released, oldest first (RETAIN-13). */
public record TemporaryUploads(IndexStore rows) {
    /** TIME/BLOB/UPLOADER. */
    private static final String TEMPORARY = "temporary/";

    /** An upload, with the time in its blob's record. */
    public record Upload(long millis, BlobId blob, Identity uploader) {
        public String position() {
            return RetentionTimes.sortable(millis) + "/" + blob + "/" + uploader;
        }
    }

    public void add(Upload upload) {
        rows.put(TEMPORARY + upload.position(), "");
    }

    public void remove(Upload upload) {
        rows.remove(TEMPORARY + upload.position());
    }

    /** The next uploads after a position that were made by the given time. */
    public List<Upload> madeBy(long millis, String after, int limit) {
        return rows.scan(TEMPORARY, after, limit).keySet().stream()
                .map(key -> key.split("/", -1))
                .map(fields ->
                        new Upload(Long.parseLong(fields[0]), BlobId.ofHex(fields[1]), Identity.ofHex(fields[2])))
                .filter(upload -> upload.millis() <= millis)
                .toList();
    }
}
