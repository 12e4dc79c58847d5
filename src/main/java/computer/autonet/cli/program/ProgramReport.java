package computer.autonet.cli.program;

import static computer.autonet.support.JsonMappers.JSON;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.ProcessId;
import computer.autonet.cli.account.AccountCommands;
import computer.autonet.codec.Ids;
import computer.autonet.codec.SealedEntry;
import computer.autonet.protocol.account.AccountState;
import computer.autonet.protocol.message.Tag;
import computer.autonet.protocol.process.Event;
import computer.autonet.protocol.program.Answer;
import computer.autonet.protocol.program.Attesters;
import computer.autonet.protocol.program.Image;
import computer.autonet.protocol.program.Letter;
import computer.autonet.protocol.program.Paid;
import computer.autonet.protocol.program.ProgramEvent;
import computer.autonet.protocol.program.ProgramRequest;
import computer.autonet.protocol.program.ProgramState;
import computer.autonet.protocol.program.Results;
import computer.autonet.protocol.program.Spawn;
import computer.autonet.terminal.CliException;
import computer.autonet.terminal.output.OutputOptions;
import computer.autonet.terminal.output.Report;
import computer.autonet.v1.ListAnswersResponse;
import computer.autonet.v1.NumberedAnswer;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Formats a program's state, messages and results for display. */
public final class ProgramReport {
    private static final List<String> OF_PROTOCOL = List.of("Data-Protocol", "Variant", "Type", "Reference");

    /** Of a message's content on its line. */
    private static final int SHOWN = 60;

    private ProgramReport() {}

    static JsonNode json(String text) {
        try {
            return JSON.readTree(text);
        } catch (JsonProcessingException e) {
            throw CliException.ours("ANSWER_MALFORMED", "the answer is not JSON", "ask another node");
        }
    }

    private static JsonNode json(Answer answer) {
        return json(jsonText(answer));
    }

    private static JsonNode json(NumberedAnswer found) {
        return json(jsonText(found));
    }

    private static String jsonText(Answer answer) {
        return new String(answer.json().toArray(), StandardCharsets.UTF_8);
    }

    static String jsonText(NumberedAnswer found) {
        var answer = found.getAnswer();
        return jsonText(new Answer(
                answer.getGas(),
                answer.getFault(),
                Ids.bytes(answer.getReply()),
                answer.getUndone(),
                List.of(),
                List.of()));
    }

    /** What a program printed, or what went wrong. */
    static String said(NumberedAnswer answer) {
        return said(json(answer));
    }

    private static String said(JsonNode reply) {
        return reply.has("Error") ? "error: " + reply.get("Error").asText() : output(reply);
    }

    public static String output(JsonNode reply) {
        JsonNode output = reply.path("Output");
        return output.path("data").isTextual() ? output.get("data").asText() : output.toString();
    }

    /** Whether the program has nothing of the message and its money (PROG-11, PROG-14). */
    static boolean failed(NumberedAnswer answer) {
        return json(answer).has("Error");
    }

    static Report answered(Report report, NumberedAnswer answer) {
        return told(
                report.with("number", answer.getNumber()).with("at", Instant.ofEpochMilli(answer.getTimestampMillis())),
                json(answer));
    }

    static Report listed(ListAnswersResponse answers) {
        return new Report()
                .with("answered", answers.getAnswered())
                .with(
                        "answers",
                        answers.getAnswersList().stream()
                                .map(answer -> answered(new Report(), answer))
                                .toList());
    }

    static Report told(Report report, JsonNode reply) {
        report.with("gas", reply.path("GasUsed").asLong());
        if (reply.has("Error")) {
            return report.with("error", reply.get("Error").asText());
        }
        List<Report> messages = new ArrayList<>();
        for (JsonNode message : reply.path("Messages")) {
            Report sent = new Report()
                    .with("to", message.path("Target").asText())
                    .with("tags", tags(message))
                    .with("data", message.path("Data").asText());
            messages.add(
                    message.has("Payment")
                            ? sent.with("payment", message.get("Payment").asText())
                            : sent);
        }
        report.with("output", output(reply));
        return messages.isEmpty() ? report : report.with("messages", messages);
    }

    private static String tags(JsonNode message) {
        List<Tag> tags = new ArrayList<>();
        for (JsonNode tag : message.path("Tags")) {
            tags.add(new Tag(tag.path("name").asText(), tag.path("value").asText()));
        }
        return tags(tags);
    }

    public static String tags(List<Tag> tags) {
        return String.join(
                " ",
                tags.stream()
                        .filter(tag -> !OF_PROTOCOL.contains(tag.name()))
                        .map(tag -> tag.name() + "=" + tag.value())
                        .toList());
    }

    /** Where a program stands: its messages, its memory, its gas. */
    static Report standing(ProcessId id, ProgramState state, AccountState account) {
        Spawn spawn = state.spawn().orElseThrow();
        return new Report()
                .with("program", ProgramState.text(state.self()))
                .with("process", id)
                .with("owner", ProgramState.text(spawn.owner()))
                .with("module", ProgramState.text(spawn.module().hash()))
                .with("model", spawn.model())
                .with(
                        "trust",
                        spawn.trust().stream()
                                .map(tag -> tag.name() + "=" + tag.value())
                                .reduce((all, next) -> all + " " + next))
                .with("messages", state.next())
                .with("answered", state.answered())
                .with(
                        "attested",
                        state.claim()
                                .flatMap(claim -> state.attesters()
                                        .map(people -> "by " + claim.agree().size() + " of " + people.needed())))
                .with(
                        "counts from",
                        state.standsAtMillis().stream()
                                .mapToObj(Instant::ofEpochMilli)
                                .findFirst())
                .with("memory", state.root())
                .with("chain", state.chain())
                .with("image", state.image().map(Image::blob))
                .with("balance", account.balance())
                .with("free gas", Math.max(0, state.tank().free()))
                .with("bought gas", state.tank().bought())
                .with(
                        "cron",
                        state.cron()
                                .map(cron -> "every " + cron.intervalMillis() / 1_000 + " s"
                                        + (state.isStopped() ? ", stopped until there is gas" : "")))
                .with("assets", AccountCommands.assets(account));
    }

    /** Whom a program believes, in words. */
    static Report trust(ProgramState state) {
        Spawn spawn = state.spawn().orElseThrow();
        Report report = new Report()
                .with("program", ProgramState.text(state.self()))
                .with("owner", ProgramState.text(spawn.owner()))
                .with("messages", messages(spawn))
                .with("answers", answers(state));
        return state.attesters()
                .map(people -> report.with(
                        "attesters",
                        String.join(
                                " ",
                                people.named().stream().map(ProgramState::text).toList())))
                .orElse(report);
    }

    /** PROG-13, PROG-16. */
    private static String messages(Spawn spawn) {
        String whose = spawn.accepted()
                .map(named -> "from its owner, and from "
                        + String.join(
                                ", ",
                                named.stream()
                                        .map(sender -> sender.equals(Spawn.PROGRAMS)
                                                ? "programs if they send no money"
                                                : sender)
                                        .toList()))
                .orElse("from anybody");
        return whose + (spawn.acceptsAssigned() ? "; also those that were sent to other programs" : "");
    }

    /** PROG-03, PROG-17, PROG-20. */
    private static String answers(ProgramState state) {
        if (state.attesters().isEmpty()) {
            return "count once the host has computed them; everybody can compute them again";
        }
        Attesters people = state.attesters().get();
        String agreed = "once attesters agree on them, " + people.needed() + " of "
                + people.named().size();
        return state.bondTerms()
                .map(terms -> "count if somebody vouches for them with " + terms.bond()
                        + " ATN and nobody contests them for " + terms.windowMillis() / 1_000
                        + " s; otherwise " + agreed)
                .orElse("count " + agreed);
    }

    // Line by line

    /**
     * Prints what an entry says: messages that the program got, and what it answered.
     *
     * @param results of the entries before
     * @param first number of the first message that counts
     */
    static void print(OutputOptions output, SealedEntry entry, Results results, long first) {
        got(entry).stream()
                .filter(message -> message.number() >= first)
                .forEach(message -> output.line(message.line(), message.report()));
        ProgramRequest.Computed result = results.with(entry.draft()).orElse(null);
        if (result != null) {
            Instant at = Instant.ofEpochMilli(entry.draft().timestampMillis());
            for (int i = 0; i < result.answers().size(); i++) {
                if (result.from() + i >= first) {
                    answered(
                            output, result.from() + i, at, json(result.answers().get(i)));
                }
            }
        }
    }

    private static String line(long number, Instant at, String what, String rest) {
        return String.format("%5d  %-24s  %-4s  %s", number, at, what, rest);
    }

    /**
     * A message that a program got.
     *
     * @param id absent if it came from the clock
     */
    record Got(long number, Optional<Hash> id, String line, Report report) {}

    /** The messages that the program got by an entry. */
    static List<Got> got(SealedEntry entry) {
        List<Got> messages = new ArrayList<>();
        for (Event event : entry.draft().events()) {
            if (event instanceof ProgramEvent.Spawned) {
                messages.add(got(0, Letter.of(entry.process().hash(), entry.draft(), 0)));
            } else if (event instanceof ProgramEvent.Assigned assigned) {
                messages.add(got(assigned.number(), Letter.of(entry.process().hash(), entry.draft(), 0)));
            } else if (event instanceof ProgramEvent.Ticked ticks) {
                for (long tick = ticks.from(); tick <= ticks.upTo(); tick++) {
                    messages.add(ticked(entry, ticks.number() + tick - ticks.from(), tick));
                }
            }
        }
        return messages;
    }

    private static Got got(long number, Letter letter) {
        Instant at = Instant.ofEpochMilli(letter.timestampMillis());
        String from = ProgramState.text(letter.from());
        String data = text(letter.data());
        return new Got(
                number,
                Optional.of(letter.id()),
                line(
                        number,
                        at,
                        "got",
                        tags(letter.tags())
                                + letter.paid()
                                        .map(paid -> " with " + paid.money())
                                        .orElse("")
                                + " from " + from + brief(data)),
                new Report()
                        .with("number", number)
                        .with("at", at)
                        .with("from", from)
                        .with("tags", tags(letter.tags()))
                        .with("payment", letter.paid().map(Paid::money))
                        .with("data", data));
    }

    private static Got ticked(SealedEntry entry, long number, long tick) {
        Instant at = Instant.ofEpochMilli(entry.draft().timestampMillis());
        return new Got(
                number,
                Optional.empty(),
                line(number, at, "got", "Cron=" + tick + " from the clock"),
                new Report().with("number", number).with("at", at).with("cron", tick));
    }

    private static void answered(OutputOptions output, long number, Instant at, JsonNode reply) {
        List<String> text = new ArrayList<>(List.of(line(number, at, "said", said(reply))));
        for (JsonNode message : reply.path("Messages")) {
            String payment =
                    message.has("Payment") ? " with " + message.get("Payment").asText() : "";
            text.add(line(
                    number,
                    at,
                    "sent",
                    tags(message) + payment + " to "
                            + message.path("Target").asText()
                            + brief(message.path("Data").asText())));
        }
        output.lines(text, told(new Report().with("number", number).with("at", at), reply));
    }

    private static String text(Bytes data) {
        return new String(data.toArray(), StandardCharsets.UTF_8);
    }

    private static String brief(String data) {
        String line = data.lines().findFirst().orElse("");
        return line.isEmpty() ? "" : ": " + (line.length() <= SHOWN ? line : line.substring(0, SHOWN) + "...");
    }
}
