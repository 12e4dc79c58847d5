package computer.autonet.cli.pipe;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import picocli.CommandLine;

/**
 * The parsers of recent small calls, because building one takes longer than predicting a row. Each serves only the same words again, so
 * no option can pass from one call to another. Thread-safe.
 */
final class IdleParsers {
    private static final int MAX_PARSERS = 8;

    /** A parser refers to the files of its last call, which therefore stay in memory. */
    private static final long MAX_CALL_BYTES = 1 << 16;

    private final Map<List<String>, CommandLine> idle = new ConcurrentHashMap<>();

    /** The caller has it alone. */
    CommandLine take(List<String> words, Supplier<CommandLine> build) {
        CommandLine parser = idle.remove(words);
        return parser == null ? build.get() : parser;
    }

    void offer(List<String> words, CommandLine parser, long callBytes) {
        if (callBytes > MAX_CALL_BYTES) {
            return;
        }
        if (idle.size() >= MAX_PARSERS) {
            idle.clear();
        }
        idle.put(words, parser);
    }
}
