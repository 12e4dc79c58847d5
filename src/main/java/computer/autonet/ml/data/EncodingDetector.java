package computer.autonet.ml.data;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/** Chooses a text's encoding: Unicode if the bytes show it, else the user's choice, else Windows-1252 if that is plausible. */
final class EncodingDetector {
    private static final Charset WESTERN = Charset.forName("windows-1252");

    /** In Western text, far fewer than one in this many accents form a UTF-8 sequence by chance. */
    private static final int CHANCE_SEQUENCES = 10;

    private long line = 1;
    private long firstInvalidLine;
    private long valid;
    private long invalid;
    private int continuations;

    /** Western text has scattered non-ASCII bytes. In other scripts most of them follow two others. */
    private long scattered;

    private long clustered;
    private int run;
    private int previous;

    private EncodingDetector() {}

    static Charset detect(DataFile file) throws IOException {
        file.format().filter(format -> !format.isText()).ifPresent(format -> {
            throw DataException.malformed(
                    file.name() + " is " + format.description(),
                    "give a table in CSV, TSV, JSON Lines, xlsx or Parquet, or a folder or zip of images");
        });
        var text = new EncodingDetector();
        Optional<Charset> marked = fromHead(new String(file.head(), StandardCharsets.ISO_8859_1));
        if (marked.isEmpty() && file.options().rowByRow()) {
            return file.options().encoding().map(Charset::forName).orElse(StandardCharsets.UTF_8);
        }
        if (marked.isEmpty()) {
            text.scan(file);
        }
        Optional<Charset> chosen = file.options().encoding().map(Charset::forName);
        Optional<Charset> evident = marked.or(
                () -> Optional.of(StandardCharsets.UTF_8).filter(utf8 -> text.invalid == 0 && text.valid > 0));
        if (evident.isEmpty()) {
            return chosen.orElseGet(() -> text.guess(file));
        }
        chosen.filter(charset -> !evident.get().name().startsWith(charset.name()))
                .ifPresent(charset ->
                        file.note(file.name() + " is in " + evident.get() + ", so it is not read as " + charset));
        return evident.get();
    }

    private static Optional<Charset> fromHead(String head) {
        if (head.startsWith("\377\376\0\0") || head.startsWith("\0\0\0", 1) && head.charAt(0) != 0) {
            return Optional.of(Charset.forName("UTF-32LE"));
        }
        if (head.startsWith("\0\0")) {
            return Optional.of(Charset.forName("UTF-32BE"));
        }
        if (head.startsWith("\377\376") || head.indexOf(0) == 1) {
            return Optional.of(StandardCharsets.UTF_16LE);
        }
        if (head.startsWith("\376\377") || head.indexOf(0) == 0) {
            return Optional.of(StandardCharsets.UTF_16BE);
        }
        return head.startsWith("\357\273\277") ? Optional.of(StandardCharsets.UTF_8) : Optional.empty();
    }

    /** Mixed and non-Western text gets UTF-8, whose decoder then refuses the first invalid line. */
    private Charset guess(DataFile file) {
        if (invalid <= valid * CHANCE_SEQUENCES || clustered * 3 > scattered) {
            return StandardCharsets.UTF_8;
        }
        file.note(file.name() + " is not UTF-8 (line " + firstInvalidLine
                + ") and is read as Windows-1252; if its accents look wrong, give --encoding");
        return WESTERN;
    }

    private void scan(DataFile file) throws IOException {
        try (var meter = file.meter();
                InputStream in = file.open(meter::advance)) {
            byte[] buffer = new byte[1 << 16];
            for (int count = in.read(buffer); count >= 0; count = in.read(buffer)) {
                for (int i = 0; i < count; i++) {
                    if (buffer[i] < ' ' || previous >= 0x80) {
                        accept(buffer[i] & 0xFF);
                    }
                    previous = buffer[i] & 0xFF;
                }
            }
        }
        accept(' ');
    }

    private void accept(int next) {
        if (continuations > 0 && (next & 0xC0) == 0x80) {
            valid += --continuations == 0 ? 1 : 0;
        } else {
            boolean lead = next >= 0xC2 && next <= 0xF4;
            if ((continuations > 0 || next >= 0x80 && !lead) && invalid++ == 0) {
                firstInvalidLine = line;
            }
            continuations = lead ? Integer.numberOfLeadingZeros(~next << 24) - 1 : 0;
        }
        if (next < 0x80) {
            run = 0;
            line += next == '\r' || next == '\n' && previous != '\r' ? 1 : 0;
        } else if (next != previous && ++run > 2) {
            clustered++;
        } else {
            scattered++;
        }
    }
}
