package computer.autonet.ml.data.table.xlsx;

import computer.autonet.ml.data.SpoolFile;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A workbook's table of strings. It can be as large as the data, so it is kept in temporary files. */
final class SharedStrings implements Closeable {
    private static final int CACHE_SLOTS = 1 << 14;
    private static final int MAX_CACHED_BYTES = 256;

    private record Cached(int index, String text) {}

    private final @Nullable Cached[] cache = new Cached[CACHE_SLOTS];
    private final SpoolFile texts = new SpoolFile();
    private final SpoolFile offsets = new SpoolFile();
    private int count;

    void load(XmlPart xml) {
        ByteBuffer offset = ByteBuffer.allocate(Long.BYTES);
        offsets.append(offset.array());
        while (xml.nextIn(0)) {
            if (xml.name().equals("si")) {
                texts.append(xml.richText().getBytes(StandardCharsets.UTF_8));
                offsets.append(offset.putLong(0, texts.size()).array());
                count++;
            }
        }
    }

    String get(int index) {
        int slot = Objects.checkIndex(index, count) % CACHE_SLOTS;
        Cached cached = cache[slot];
        if (cached != null && cached.index == index) {
            return cached.text;
        }
        ByteBuffer range = offsets.read((long) index * Long.BYTES, 2 * Long.BYTES);
        long start = range.getLong();
        int length = (int) (range.getLong() - start);
        String text = StandardCharsets.UTF_8.decode(texts.read(start, length)).toString();
        if (length <= MAX_CACHED_BYTES) {
            cache[slot] = new Cached(index, text);
        }
        return text;
    }

    @Override
    public void close() throws IOException {
        try (texts) {
            offsets.close();
        }
    }
}
