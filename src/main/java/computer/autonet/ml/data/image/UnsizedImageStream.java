package computer.autonet.ml.data.image;

import javax.imageio.stream.ImageInputStreamImpl;

/** Hides a file's length from TwelveMonkeys, which would refuse valid images that compress well, such as masks. */
class UnsizedImageStream extends ImageInputStreamImpl {
    private final byte[] bytes;

    UnsizedImageStream(byte[] bytes) {
        this.bytes = bytes;
    }

    @Override
    public int read() {
        bitOffset = 0;
        return streamPos < bytes.length ? Byte.toUnsignedInt(bytes[(int) streamPos++]) : -1;
    }

    @Override
    public int read(byte[] target, int offset, int length) {
        bitOffset = 0;
        if (streamPos >= bytes.length) {
            return -1;
        }
        int count = (int) Math.min(length, bytes.length - streamPos);
        System.arraycopy(bytes, (int) streamPos, target, offset, count);
        streamPos += count;
        return count;
    }
}
