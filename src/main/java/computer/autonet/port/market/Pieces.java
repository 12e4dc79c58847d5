package computer.autonet.port.market;

import static java.nio.charset.StandardCharsets.UTF_8;

import computer.autonet.base.Bytes;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Encodes a request with many independent rows, and its answer (FUNC-02). */
public final class Pieces {
    public static final int MAX_ROWS = 4_096;

    /** The most rows for a language model. */
    public static final int MAX_PROMPTS = 512;

    /** The size limit of a request, and of an answer. */
    public static final int MAX_BYTES = 16_000_000;

    /** No JSON and no UTF-8 text starts with these bytes. */
    private static final int MAGIC = 0xfe504331;

    private static final Pattern CODE = Pattern.compile("[A-Z_]{0,32}");

    /**
     * The result of one row.
     *
     * @param code the error's code; empty on success
     * @param bytes the output, or a program's own error message
     */
    public record Row(String code, Bytes bytes) {
        public static Row of(Bytes output) {
            return new Row("", output);
        }

        public static Row error(String code) {
            return new Row(code, Bytes.EMPTY);
        }

        public boolean failed() {
            return !code.isEmpty();
        }

        public String text() {
            return new String(bytes.toArray(), UTF_8);
        }

        /** Explains a failure. The wording is not part of the answer, so it can change without convicting anyone. */
        public MarketModel.InvalidRequestException failure() {
            return switch (code) {
                case "CONTEXT_EXCEEDED" -> failure("the prompt does not fit the model's context", "shorten it");
                case "PROMPT_INVALID" ->
                    failure("the prompt is empty, or the model's chat template rejects it", "correct it");
                case "SETTINGS_INVALID" ->
                    failure(
                            "a generation setting is out of range",
                            "check max_tokens, temperature, top_p, stop and logprobs");
                case "OUT_OF_GAS" -> failure("the function ran out of gas", "raise --gas");
                case "PROGRAM_FAILED" -> failure(text(), "correct the function or the row");
                default -> failure("the row is not a valid input", "check its keys and values");
            };
        }

        private MarketModel.InvalidRequestException failure(String problem, String remedy) {
            return new MarketModel.InvalidRequestException(code, problem, remedy);
        }
    }

    private Pieces() {}

    public static boolean isPiece(Bytes request) {
        return request.size() >= Integer.BYTES
                && IntStream.range(0, Integer.BYTES).allMatch(i -> request.at(i) == (byte) (MAGIC >> (24 - 8 * i)));
    }

    /** Throws TOO_LARGE beyond {@link #MAX_BYTES}. */
    public static Bytes request(List<Bytes> rows) {
        return join(rows);
    }

    /** The rows of a request; throws INPUT_INVALID unless it is a piece with 1 to {@code maxRows} of them. */
    public static List<Bytes> rows(Bytes request, int maxRows) {
        return split(request, maxRows)
                .orElseThrow(() -> new MarketModel.InvalidRequestException(
                        "INPUT_INVALID",
                        "the request is not a piece of 1 to " + maxRows + " rows",
                        "see docs/spec/functions.md"));
    }

    /** Throws TOO_LARGE beyond {@link #MAX_BYTES}. */
    public static Bytes answer(List<Row> results) {
        List<Bytes> fields = new ArrayList<>(2 * results.size());
        for (Row row : results) {
            fields.add(row.failed() ? Bytes.of(row.code().getBytes(UTF_8)) : Bytes.EMPTY);
            fields.add(row.bytes());
        }
        return join(fields);
    }

    /** The results in an untrusted answer; empty unless it is well formed and has {@code count} of them. */
    public static Optional<List<Row>> results(Bytes answer, int count) {
        return split(answer, 2 * count)
                .filter(fields -> fields.size() == 2 * count)
                .map(fields -> IntStream.range(0, count)
                        .mapToObj(i -> new Row(code(fields.get(2 * i)), fields.get(2 * i + 1)))
                        .toList())
                .filter(rows -> rows.stream()
                        .allMatch(
                                row -> !row.failed() || CODE.matcher(row.code()).matches()));
    }

    private static String code(Bytes field) {
        return field.isEmpty() ? "" : new String(field.toArray(), UTF_8);
    }

    /** Throws TOO_LARGE beyond {@link #MAX_BYTES}, so that a growing answer can be given up early. */
    public static void requireFits(long bytes) {
        if (bytes > MAX_BYTES) {
            throw new MarketModel.InvalidRequestException(
                    "TOO_LARGE",
                    "a piece or its answer has more than " + MAX_BYTES + " bytes",
                    "send fewer rows at a time");
        }
    }

    /** Throws INPUT_INVALID if a request could need more units than it pays for. */
    public static void requireUnits(long needed, int paid) {
        if (needed > paid) {
            throw new MarketModel.InvalidRequestException(
                    "INPUT_INVALID",
                    "the request needs up to " + needed + " units and pays for " + paid,
                    "pay for more");
        }
    }

    private static Bytes join(List<Bytes> fields) {
        long size = Integer.BYTES
                + fields.stream()
                        .mapToLong(field -> (long) Integer.BYTES + field.size())
                        .sum();
        requireFits(size);
        return Bytes.written((int) size, out -> {
            out.putInt(MAGIC);
            fields.forEach(field -> field.writeTo(out.putInt(field.size())));
        });
    }

    static Optional<List<Bytes>> split(Bytes joined, int maxFields) {
        if (!isPiece(joined) || joined.size() > MAX_BYTES) {
            return Optional.empty();
        }
        ByteBuffer in = joined.view().position(Integer.BYTES);
        List<Bytes> fields = new ArrayList<>();
        do {
            int length = in.remaining() < Integer.BYTES ? -1 : in.getInt();
            if (length < 0 || length > in.remaining() || fields.size() == maxFields) {
                return Optional.empty();
            }
            fields.add(Bytes.read(in, length));
        } while (in.hasRemaining());
        return Optional.of(fields);
    }
}
