package computer.autonet.audit;

import java.util.List;

/**
 * The first problem of an export.
 *
 * @param process whose log it is in, or what part of the export
 * @param slot the entry; -1 where it is not about one entry
 */
public record Finding(String process, long slot, String what) {
    private static final String STRAY = "the stray file ";

    /** For files in an export that is otherwise valid. */
    static Finding stray(List<String> files) {
        String first = files.get(0);
        String place = first.startsWith("log/") ? "log" : first.replaceFirst("blobs/", "blob ");
        return new Finding(
                place,
                -1,
                STRAY + first + " is not part of the export"
                        + (files.size() > 1 ? ", nor are " + (files.size() - 1) + " more files in log and blobs" : ""));
    }

    /** What to do about it: {@code ifDamaged}, unless only stray files are in the way. */
    public String remedy(String ifDamaged) {
        return what.startsWith(STRAY)
                ? "everything else is valid, so move stray files out of the folder and retry"
                : ifDamaged;
    }

    @Override
    public String toString() {
        return slot < 0 ? process + ": " + what : process + " slot " + slot + ": " + what;
    }
}
