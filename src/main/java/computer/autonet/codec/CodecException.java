package computer.autonet.codec;

/** Bytes that cannot be decoded; the message says where and why. */
public sealed class CodecException extends RuntimeException
        permits EarlierReleaseException, UnknownActionException, UnknownVersionException {
    private static final long serialVersionUID = 1L;

    public CodecException(String message) {
        super(message);
    }

    public CodecException(String message, Throwable cause) {
        super(message, cause);
    }
}
