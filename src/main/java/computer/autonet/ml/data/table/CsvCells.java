package computer.autonet.ml.data.table;

import java.nio.charset.StandardCharsets;
import java.util.AbstractList;
import java.util.Arrays;
import java.util.RandomAccess;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The cells of one record of delimited text, or of {@link HeldRows}. Most cells of a large table are {@link TableRow#decimal plain decimals} whose text nobody
 * asks for, so these are kept as numbers, and spelled only on request.
 */
final class CsvCells extends AbstractList<String> implements RandomAccess {
    /** Flags and counts, whose text is looked up in every row. */
    private static final String[] SMALL_INTEGERS =
            IntStream.range(0, 256).mapToObj(Integer::toString).toArray(String[]::new);

    /** Null for a decimal that has not been spelled yet. */
    private @Nullable String[] texts;

    /** NaN for a cell that is no plain decimal. */
    private double[] values;

    private byte[] scales;
    private int size;

    CsvCells(int capacity) {
        this(new String[capacity], new double[capacity], new byte[capacity], 0);
    }

    private CsvCells(@Nullable String[] texts, double[] values, byte[] scales, int size) {
        this.texts = texts;
        this.values = values;
        this.scales = scales;
        this.size = size;
    }

    void addText(String text) {
        addDecimal(Double.NaN, 0, text);
    }

    /** @param text may be null if the value has at most {@link DecimalMark#EXACT_DIGITS} digits */
    void addDecimal(double value, int scale, @Nullable String text) {
        if (size == texts.length) {
            texts = Arrays.copyOf(texts, 2 * size);
            values = Arrays.copyOf(values, 2 * size);
            scales = Arrays.copyOf(scales, 2 * size);
        }
        texts[size] = text;
        values[size] = value;
        scales[size++] = (byte) scale;
    }

    CsvCells copy(int from, int to) {
        return new CsvCells(
                Arrays.copyOfRange(texts, from, to),
                Arrays.copyOfRange(values, from, to),
                Arrays.copyOfRange(scales, from, to),
                to - from);
    }

    double decimal(int index) {
        return index < size ? values[index] : Double.NaN;
    }

    int scale(int index) {
        return scales[index];
    }

    /** These cells after {@link Cells#clean}; the same list if that changes none. */
    CsvCells cleaned() {
        CsvCells result = this;
        for (int i = 0; i < size; i++) {
            String text = texts[i];
            if (text != null) {
                String clean = Cells.clean(text);
                if (!clean.equals(text)) {
                    result = result.texts == texts ? new CsvCells(texts.clone(), values, scales, size) : result;
                    result.texts[i] = clean;
                }
            }
        }
        return result;
    }

    @Override
    public String get(int index) {
        if (index >= size) {
            throw new IndexOutOfBoundsException(index);
        }
        String text = texts[index];
        if (text == null) {
            text = spell(values[index], scales[index]);
            texts[index] = text;
        }
        return text;
    }

    /** The hash code of a cell's text, without spelling it. */
    int textHash(int index) {
        if (texts[index] != null) {
            return get(index).hashCode();
        }
        int scale = scales[index];
        long digits = digits(values[index], scale);
        int hash = 0;
        int factor = 1;
        for (int place = 0; place <= scale || digits > 0; place++) {
            if (place == scale && scale > 0) {
                hash += factor * '.';
                factor *= 31;
            }
            hash += factor * (int) ('0' + digits % 10);
            factor *= 31;
            digits /= 10;
        }
        return values[index] < 0 ? hash + factor * '-' : hash;
    }

    /** With up to 15 digits, the rounding errors of the value and of this product stay below a quarter. */
    private static long digits(double value, int scale) {
        return (long) (Math.abs(value) * DecimalMark.powerOfTen(scale) + 0.5);
    }

    private static String spell(double value, int scale) {
        long digits = digits(value, scale);
        if (scale == 0 && value >= 0 && digits < SMALL_INTEGERS.length) {
            return SMALL_INTEGERS[(int) digits];
        }
        byte[] text = new byte[DecimalMark.EXACT_DIGITS + 2];
        int start = text.length;
        for (int place = 0; place <= scale || digits > 0; place++) {
            if (place == scale && scale > 0) {
                text[--start] = '.';
            }
            text[--start] = (byte) ('0' + digits % 10);
            digits /= 10;
        }
        if (value < 0) {
            text[--start] = '-';
        }
        return new String(text, start, text.length - start, StandardCharsets.ISO_8859_1);
    }

    @Override
    public int size() {
        return size;
    }
}
