package computer.autonet.ml.data.table.parquet;

import com.github.luben.zstd.ZstdInputStreamNoFinalizer;
import computer.autonet.ml.data.DataException;
import computer.autonet.ml.data.DataLimits;
import computer.autonet.ml.data.SizeBudget;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.util.Objects;
import java.util.zip.CRC32;
import java.util.zip.CheckedInputStream;
import java.util.zip.GZIPInputStream;
import org.apache.commons.compress.compressors.lz4.BlockLZ4CompressorInputStream;
import org.apache.commons.compress.compressors.snappy.SnappyCompressorInputStream;
import org.apache.commons.compress.utils.BoundedSeekableByteChannelInputStream;
import org.apache.commons.io.input.BoundedInputStream;
import org.apache.commons.io.input.UnsynchronizedBufferedInputStream;
import org.apache.parquet.bytes.BytesInput;
import org.apache.parquet.column.Encoding;
import org.apache.parquet.column.page.DataPage;
import org.apache.parquet.column.page.DataPageV1;
import org.apache.parquet.column.page.DataPageV2;
import org.apache.parquet.column.page.DictionaryPage;
import org.apache.parquet.column.page.PageReader;
import org.apache.parquet.format.CompressionCodec;
import org.apache.parquet.format.PageHeader;
import org.apache.parquet.format.PageType;
import org.apache.parquet.format.Util;
import org.jspecify.annotations.Nullable;

/** Reads and decompresses the pages of one column chunk, one at a time. */
final class ParquetPages implements PageReader {
    /** For a page together with its dictionary. The previous page is still in use while the next one is read. */
    private static final long MAX_BYTES =
            Math.min(256 << 20, Runtime.getRuntime().maxMemory() / 4);

    private static final int DICTIONARY_ENTRY_BYTES = 40;
    private static final int SNAPPY_WINDOW = 1 << 16;

    private final String name;
    private final FileChannel channel;
    private final ParquetFooter.Chunk chunk;
    private final SizeBudget unpacked;
    private final EncodedCounts counts;
    private long position;
    private long dictionaryBytes;

    ParquetPages(String name, FileChannel channel, ParquetFooter.Chunk chunk, ParquetField leaf, SizeBudget unpacked) {
        this.name = name;
        this.channel = channel;
        this.chunk = chunk;
        counts = new EncodedCounts(name, leaf, MAX_BYTES / 16);
        this.unpacked = unpacked;
        position = chunk.start();
    }

    /** A range of the file. Closing it leaves the channel open. */
    static InputStream slice(FileChannel channel, long start, long length) throws IOException {
        Objects.checkFromIndexSize(start, /* size= */ length, /* length= */ channel.size());
        return new UnsynchronizedBufferedInputStream.Builder()
                .setInputStream(new BoundedSeekableByteChannelInputStream(start, length, channel))
                .get();
    }

    @Override
    public long getTotalValueCount() {
        return chunk.values();
    }

    @Override
    public @Nullable DictionaryPage readDictionaryPage() {
        try {
            PageHeader header = readHeader();
            if (header.getType() != PageType.DICTIONARY_PAGE) {
                position = chunk.start();
                return null;
            }
            int entries = header.getDictionary_page_header().getNum_values();
            dictionaryBytes = Integer.toUnsignedLong(entries) * DICTIONARY_ENTRY_BYTES;
            BytesInput content = readBody(header, 0, chunk.codec());
            dictionaryBytes += content.size();
            return new DictionaryPage(content, entries, Encoding.PLAIN);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public DataPage readPage() {
        try {
            while (true) {
                PageHeader header = readHeader();
                DataPage page = header.getType() == PageType.DATA_PAGE_V2 ? readVersion2(header) : readVersion1(header);
                if (page.getValueCount() > 0) {
                    counts.check(page);
                    return page;
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private DataPage readVersion1(PageHeader header) throws IOException {
        var page = header.getData_page_header();
        return new DataPageV1(
                readBody(header, 0, chunk.codec()),
                page.getNum_values(),
                header.getUncompressed_page_size(),
                null,
                Encoding.valueOf(page.getRepetition_level_encoding().name()),
                Encoding.valueOf(page.getDefinition_level_encoding().name()),
                Encoding.valueOf(page.getEncoding().name()));
    }

    /** Its levels precede the compressed part. */
    private DataPage readVersion2(PageHeader header) throws IOException {
        var page = header.getData_page_header_v2();
        int repetitions = page.getRepetition_levels_byte_length();
        int definitions = page.getDefinition_levels_byte_length();
        int levelBytes = Math.addExact(repetitions, definitions);
        InputStream levels = slice(channel, position, levelBytes);
        BytesInput values =
                readBody(header, levelBytes, page.isIs_compressed() ? chunk.codec() : CompressionCodec.UNCOMPRESSED);
        return DataPageV2.uncompressed(
                page.getNum_rows(),
                page.getNum_nulls(),
                page.getNum_values(),
                BytesInput.from(levels.readNBytes(repetitions)),
                BytesInput.from(levels.readNBytes(definitions)),
                Encoding.valueOf(page.getEncoding().name()),
                values,
                null);
    }

    private PageHeader readHeader() throws IOException {
        BoundedInputStream in = BoundedInputStream.builder()
                .setInputStream(slice(channel, position, chunk.start() + chunk.bytes() - position))
                .get();
        PageHeader header = Util.readPageHeader(in);
        position += in.getCount();
        return header;
    }

    private BytesInput readBody(PageHeader header, int offset, CompressionCodec codec) throws IOException {
        if (dictionaryBytes + header.getUncompressed_page_size() > MAX_BYTES) {
            throw DataLimits.exceeded(
                    name, MAX_BYTES, "bytes in one page and its dictionary", "write it with smaller row groups");
        }
        unpacked.spend(header.getUncompressed_page_size());
        if (header.isSetCrc()) {
            var stored =
                    new CheckedInputStream(slice(channel, position, header.getCompressed_page_size()), new CRC32());
            stored.transferTo(OutputStream.nullOutputStream());
            if ((int) stored.getChecksum().getValue() != header.getCrc()) {
                throw new IOException("wrong page checksum");
            }
        }
        InputStream stored = slice(channel, position + offset, (long) header.getCompressed_page_size() - offset);
        position += header.getCompressed_page_size();
        byte[] body = new byte[header.getUncompressed_page_size() - offset];
        if (body.length > 0) {
            try (InputStream in = decompress(stored, codec)) {
                if (in.readNBytes(body, 0, body.length) < body.length || in.read() >= 0) {
                    throw new IOException("wrong page size");
                }
            }
        }
        return BytesInput.from(body);
    }

    private InputStream decompress(InputStream in, CompressionCodec codec) throws IOException {
        return switch (codec) {
            case UNCOMPRESSED -> in;
            case SNAPPY -> new SnappyCompressorInputStream(in, SNAPPY_WINDOW);
            case GZIP -> new GZIPInputStream(in);
            case ZSTD -> new ZstdInputStreamNoFinalizer(in);
            case LZ4_RAW -> new BlockLZ4CompressorInputStream(in);
            default ->
                throw DataException.malformed(
                        name + " is compressed with " + codec + ", which is not supported",
                        "write it with snappy, zstd or gzip");
        };
    }
}
