package computer.autonet.codec;

/** Data in the format of commit d170c4c, which only {@code autonet migrate} reads (MIGRATE-01). */
public final class EarlierReleaseException extends CodecException {
    private static final long serialVersionUID = 1L;

    /** @param what the file or folder, as the user knows it */
    public EarlierReleaseException(String what) {
        super(what + " was written by an earlier release, in a format that this one does not run");
    }
}
