package computer.autonet.peer.blob;

import computer.autonet.base.BlobId;
import computer.autonet.base.Identity;
import computer.autonet.port.storage.TemporaryUploads;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongPredicate;
import java.util.stream.Collectors;

/**
 * Who has uploaded a whole blob, and which of these uploads are pruned. Merging is commutative, associative and idempotent, so nodes can
 * exchange records in any order, and an upload survives every deletion that did not know of it (RETAIN-05).
 *
 * @param permanent whether an uploader is unknown, so that the blob is never pruned
 * @param uploads the latest upload of each identity
 */
record UploadRecord(boolean permanent, Map<Identity, Stamp> uploads) {
    static final UploadRecord NONE = new UploadRecord(false, Map.of());
    static final UploadRecord PERMANENT = new UploadRecord(true, Map.of());

    /** Bounds a record to about 24 kB. A blob with more uploaders is permanent. */
    static final int MAX_UPLOADERS = 256;

    private static final String PERMANENT_TEXT = "permanent";

    /**
     * An identity's latest upload.
     *
     * @param temporary only if all uploads of its identity were, on every node. Release 0.4 drops that mark.
     * @param early whether it was pruned because nobody needs it, whatever its age (RETAIN-14)
     */
    record Stamp(long millis, boolean pruned, boolean temporary, boolean early) {
        Stamp later(Stamp other) {
            long latest = Math.max(millis, other.millis);
            return new Stamp(
                    latest,
                    (pruned && millis == latest) || (other.pruned && other.millis == latest),
                    temporary && other.temporary,
                    (early && millis == latest) || (other.early && other.millis == latest));
        }

        Stamp released(long untilMillis, boolean unneeded) {
            return millis <= untilMillis && (temporary || !unneeded)
                    ? new Stamp(millis, true, temporary, early || unneeded)
                    : this;
        }
    }

    UploadRecord {
        uploads = Map.copyOf(uploads);
    }

    boolean isPruned() {
        return !uploads.isEmpty() && uploads.values().stream().allMatch(Stamp::pruned);
    }

    boolean hasOrdinaryUpload() {
        return !uploads.values().stream().allMatch(Stamp::temporary);
    }

    UploadRecord merge(UploadRecord other) {
        Map<Identity, Stamp> all = new HashMap<>(uploads);
        other.uploads.forEach((uploader, stamp) -> all.merge(uploader, stamp, Stamp::later));
        return permanent || other.permanent || all.size() > MAX_UPLOADERS ? PERMANENT : new UploadRecord(false, all);
    }

    /** The new upload is the identity's latest, even if the clock has gone back. */
    UploadRecord uploaded(Identity uploader, long nowMillis, boolean temporary) {
        Stamp previous = uploads.get(uploader);
        long millis = previous == null ? nowMillis : Math.max(nowMillis, previous.millis() + 1);
        return merge(new UploadRecord(false, Map.of(uploader, new Stamp(millis, false, temporary, false))));
    }

    /** The temporary uploads that are not pruned yet. */
    List<TemporaryUploads.Upload> temporary(BlobId blob) {
        return uploads.entrySet().stream()
                .filter(upload ->
                        upload.getValue().temporary() && !upload.getValue().pruned())
                .map(upload -> new TemporaryUploads.Upload(upload.getValue().millis(), blob, upload.getKey()))
                .toList();
    }

    /** The pruned record if these times cover every upload, and otherwise this one. */
    UploadRecord release(Map<Identity, Long> released, boolean early) {
        Map<Identity, Stamp> all = new HashMap<>(uploads);
        all.replaceAll((uploader, stamp) -> stamp.released(released.getOrDefault(uploader, Long.MIN_VALUE), early));
        var result = new UploadRecord(permanent, all);
        return result.isPruned() ? result : this;
    }

    /** Takes back the deletion of each upload whose time does not pass the test, unless it is an early one. */
    UploadRecord prunedOnlyIf(LongPredicate expired) {
        Map<Identity, Stamp> all = new HashMap<>(uploads);
        all.replaceAll((uploader, stamp) -> new Stamp(
                stamp.millis(),
                stamp.pruned() && (stamp.early() || expired.test(stamp.millis())),
                stamp.temporary(),
                stamp.early()));
        return new UploadRecord(permanent, all);
    }

    /** The form on disk and between nodes. */
    String encode() {
        return permanent
                ? PERMANENT_TEXT
                : uploads.entrySet().stream()
                        .map(upload -> upload.getKey() + " " + upload.getValue().millis() + " "
                                + upload.getValue().pruned()
                                + (upload.getValue().temporary()
                                        ? " temporary" + (upload.getValue().early() ? " early" : "")
                                        : ""))
                        .collect(Collectors.joining("\n"));
    }

    static UploadRecord decode(String text) {
        return text.equals(PERMANENT_TEXT)
                ? PERMANENT
                : new UploadRecord(
                        false,
                        text.lines()
                                .map(line -> line.split(" ", -1))
                                .collect(Collectors.toMap(
                                        words -> Identity.ofHex(words[0]),
                                        words -> new Stamp(
                                                Long.parseLong(words[1]),
                                                Boolean.parseBoolean(words[2]),
                                                words.length > 3,
                                                words.length > 4))));
    }
}
