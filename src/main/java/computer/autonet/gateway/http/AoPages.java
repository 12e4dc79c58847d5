package computer.autonet.gateway.http;

import computer.autonet.base.ProcessId;
import computer.autonet.gateway.Problem;
import computer.autonet.gateway.ProgramAnswers;
import computer.autonet.gateway.ProgramAnswers.Numbered;
import computer.autonet.gateway.ProgramAnswers.Received;
import computer.autonet.protocol.process.Code;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.http.javadsl.model.Query;

/** Pages of a program's results and messages for ao's clients. Following the cursors gives each item once (HTTP-12). */
final class AoPages {
    private static final long DEFAULT_LIMIT = 25;
    private static final int MAX_LIMIT = 100;

    /** Beyond every number and time, with room to add to it. */
    private static final long END = Long.MAX_VALUE / 2;

    /** aoconnect writes a missing argument into the URL as JavaScript prints it. */
    private static final Set<String> ABSENT = Set.of("", "undefined", "null");

    record Item<T>(String cursor, T value) {}

    record Page<T>(List<Item<T>> items, boolean hasNext) {}

    /** A point in a log: {@code TIME} is after all messages of that millisecond, {@code TIME.NONCE} after one of them. */
    private record Position(long millis, long nonce) {
        static Position parse(String name, String text) {
            String[] parts = text.split("\\.", 2);
            return new Position(number(name, parts[0]), parts.length == 1 ? END : number(name, parts[1]));
        }

        boolean precedes(Received message) {
            return millis < time(message) || (millis == time(message) && nonce < message.number());
        }
    }

    private final ProgramAnswers programs;

    AoPages(ProgramAnswers programs) {
        this.programs = programs;
    }

    /** Results between the exclusive cursors {@code from} and {@code to}, in the direction of {@code sort}. */
    CompletionStage<Page<Numbered>> results(ProcessId program, Query query) {
        return programs.standing(program).thenCompose(now -> {
            boolean descending = descending(query);
            long low = number(query, descending ? "to" : "from").orElse(-1L) + 1;
            long high = Math.min(
                    now.answered(), number(query, descending ? "from" : "to").orElse(END));
            int count = (int) Math.max(0, Math.min(limit(query), high - low));
            if (count == 0) {
                return CompletableFuture.completedFuture(new Page<Numbered>(List.of(), false));
            }
            return programs.list(program, descending ? high - count : low, count, false)
                    .thenApply(found -> {
                        List<Item<Numbered>> items = new ArrayList<>();
                        found.forEach(result -> items.add(new Item<>(Long.toString(result.number()), result)));
                        if (descending) {
                            Collections.reverse(items);
                        }
                        return new Page<>(items, high - low > items.size());
                    });
        });
    }

    /** Messages after {@code from} up to and including {@code to}, by time; {@code from-nonce} and {@code to-nonce} go by number. */
    CompletionStage<Page<Received>> messages(ProcessId program, Query query, long nowMillis) {
        return programs.standing(program).thenCompose(exists -> {
            Position from = position(query, "from", -1);
            Position to = position(query, "to", END);
            Optional<Long> fromNonce = number(query, "from-nonce");
            Optional<Long> toNonce = number(query, "to-nonce");
            boolean byNonce = fromNonce.isPresent() || toNonce.isPresent();
            int limit = limit(query);
            // One message more than the limit shows whether there is a next page.
            return programs.messages(
                            program,
                            message -> from.precedes(message) && message.number() > fromNonce.orElse(-1L),
                            limit + 1)
                    .thenApply(found -> {
                        long inRange = found.stream()
                                .filter(message -> !to.precedes(message) && message.number() <= toNonce.orElse(END))
                                .count();
                        List<Item<Received>> items = new ArrayList<>();
                        for (int i = 0; i < Math.min(inRange, limit); i++) {
                            Received message = found.get(i);
                            long next = i + 1 < found.size() ? time(found.get(i + 1)) : nowMillis;
                            items.add(new Item<>(
                                    byNonce ? Long.toString(message.number()) : cursor(message, next), message));
                        }
                        return new Page<>(items, inRange > limit);
                    });
        });
    }

    private static String cursor(Received message, long nextMillis) {
        return time(message) + (nextMillis > time(message) ? "" : "." + message.number());
    }

    private static long time(Received message) {
        return message.entry().draft().timestampMillis();
    }

    private static boolean descending(Query query) {
        String sort = parameter(query, "sort").orElse("ASC");
        if (!sort.matches("(?i)ASC|DESC")) {
            throw invalid("sort", sort, "write ASC or DESC");
        }
        return sort.equalsIgnoreCase("DESC");
    }

    private static int limit(Query query) {
        long limit = number(query, "limit").orElse(DEFAULT_LIMIT);
        if (limit == 0) {
            throw invalid("limit", "0", "ask for at least 1");
        }
        return (int) Math.min(limit, MAX_LIMIT);
    }

    private static Position position(Query query, String name, long otherwise) {
        return parameter(query, name).map(text -> Position.parse(name, text)).orElse(new Position(otherwise, END));
    }

    private static Optional<Long> number(Query query, String name) {
        return parameter(query, name).map(text -> number(name, text));
    }

    private static long number(String name, String text) {
        if (!text.matches(name.startsWith("from") ? "-1|[0-9]+" : "[0-9]+")) {
            throw invalid(
                    name, text, name.equals("limit") ? "write a positive integer" : "give a cursor from this route");
        }
        return new BigInteger(text).min(BigInteger.valueOf(END)).longValueExact();
    }

    private static Optional<String> parameter(Query query, String name) {
        if (query.getAll(name).size() > 1) {
            throw Problem.of(Code.INVALID_ARGUMENT, "'" + name + "' is in the URL twice", "write it once");
        }
        return query.get(name).filter(text -> !ABSENT.contains(text));
    }

    private static Problem invalid(String name, String text, String remedy) {
        return Problem.of(Code.INVALID_ARGUMENT, "'" + name + "' cannot be '" + text + "'", remedy);
    }
}
