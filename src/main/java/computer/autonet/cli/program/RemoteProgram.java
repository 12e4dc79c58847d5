package computer.autonet.cli.program;

import static computer.autonet.support.JsonMappers.JSON;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import computer.autonet.audit.Exporter;
import computer.autonet.base.Hash;
import computer.autonet.base.ProcessId;
import computer.autonet.codec.Ids;
import computer.autonet.codec.KindCodec;
import computer.autonet.protocol.message.DataItem;
import computer.autonet.protocol.message.Tag;
import computer.autonet.protocol.process.Input;
import computer.autonet.protocol.program.ProgramCommand;
import computer.autonet.protocol.program.ProgramRules;
import computer.autonet.protocol.program.ProgramState;
import computer.autonet.terminal.CliException;
import computer.autonet.terminal.GatewayLogSource;
import computer.autonet.terminal.Parse;
import computer.autonet.terminal.Session;
import computer.autonet.terminal.output.OutputOptions;
import computer.autonet.v1.GetAnswerRequest;
import computer.autonet.v1.ListAnswersRequest;
import computer.autonet.v1.ListAnswersResponse;
import computer.autonet.v1.NumberedAnswer;
import computer.autonet.v1.TryMessageRequest;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Reads a running program's state and results, and sends it messages, through a session. */
public record RemoteProgram(Session session, ProcessId id) {

    /** Entries of a log in which the last messages usually are. */
    private static final long FIRST_LOOK = 100;

    /** Refuses an id under which nobody has founded a program. */
    public ProgramState state() {
        var state = (ProgramState) KindCodec.of(ProgramRules.KIND)
                .stateFromProto(
                        session.await(session.client().process(id, 0, 1)).state());
        if (state.spawn().isEmpty()) {
            throw CliException.users(
                    "NO_SUCH_PROCESS",
                    "nobody founded " + ProgramState.text(id.hash()),
                    "check the id; a new program takes a moment to appear");
        }
        return state;
    }

    /** Writes it to a folder so that it can live on elsewhere (AUDIT-12). */
    public Exporter.Exported export(OutputOptions output, Path folder) {
        List<ProcessId> selected = new ArrayList<>(List.of(id));
        ProcessId account = session.account(id.hash());
        if (session.await(session.client().process(account, 0, 0)).nextSlot() > 0) {
            selected.add(account);
        }
        return new Exporter(GatewayLogSource.forExport(session), output::progress).writeToGoOn(folder, selected);
    }

    // Messages

    /** What it got, from its log's end back until that is enough: people ask for what is new. */
    private List<ProgramReport.Got> got(Predicate<List<ProgramReport.Got>> enough) {
        long end = session.await(session.client().process(id, 0, 1)).nextSlot();
        for (long back = FIRST_LOOK; ; back *= 10) {
            List<ProgramReport.Got> got = session.entries(id, Math.max(0, end - back)).stream()
                    .flatMap(entry -> ProgramReport.got(entry).stream())
                    .toList();
            if (back >= end || enough.test(got)) {
                return got;
            }
        }
    }

    List<ProgramReport.Got> lastMessages(int limit) {
        if (limit < 0) {
            throw CliException.users("LIMIT_INVALID", "--limit is " + limit, "give 1 or more");
        }
        List<ProgramReport.Got> got = got(messages -> messages.size() >= limit);
        return got.subList(Math.max(0, got.size() - limit), got.size());
    }

    /** @param message its id or its number, as a user writes them */
    ProgramReport.Got message(String message) {
        Predicate<ProgramReport.Got> wanted = Parse.isMessageNumber(message)
                ? got -> got.number() == Long.parseLong(message)
                : got -> got.id().equals(Optional.of(Parse.message(message)));
        return got(messages -> messages.stream().anyMatch(wanted)).stream()
                .filter(wanted)
                .findFirst()
                .orElseThrow(() -> CliException.users(
                        "NO_SUCH_MESSAGE", "the program has no message " + message, "check it, and the program"));
    }

    /** A message to it as somebody has signed it. */
    Optional<DataItem> signed(Hash message) {
        return session.entries(id, 0).stream()
                .flatMap(entry -> entry.draft().input() instanceof Input.Signed signed
                                && signed.id().equals(message)
                                && signed.command() instanceof ProgramCommand.Take take
                        ? Stream.of(take.item())
                        : Stream.empty())
                .findFirst();
    }

    // Answers

    /** Sends it a message, and waits for the answer. */
    NumberedAnswer send(DataItem message) {
        session.await(session.client().submit(message));
        return answer(message.id());
    }

    NumberedAnswer answer(long number) {
        return answer(GetAnswerRequest.newBuilder().setNumber(number));
    }

    /** The result that the host recorded for a message, as JSON. */
    public String reply(long number) {
        return ProgramReport.jsonText(answer(number));
    }

    NumberedAnswer answer(Hash message) {
        return answer(GetAnswerRequest.newBuilder().setMessage(Ids.bytes(message)));
    }

    private NumberedAnswer answer(GetAnswerRequest.Builder request) {
        return session.await(session.gateway()
                        .getAnswer(request.setProgram(Ids.toProto(id)).build()))
                .getAnswer();
    }

    ListAnswersResponse lastAnswers(int limit) {
        return session.await(session.gateway()
                .listAnswers(ListAnswersRequest.newBuilder()
                        .setProgram(Ids.toProto(id))
                        .setNewest(true)
                        .setLimit(limit)
                        .build()));
    }

    /** What it would answer; it forgets the message. */
    public JsonNode ask(List<Tag> tags, String data) {
        ObjectNode message = JSON.createObjectNode().put("Data", data).put("Timestamp", session.nowMillis());
        ArrayNode written = message.putArray("Tags");
        tags.forEach(tag -> written.addObject().put("name", tag.name()).put("value", tag.value()));
        return ProgramReport.json(session.await(session.gateway()
                        .tryMessage(TryMessageRequest.newBuilder()
                                .setProgram(Ids.toProto(id))
                                .setMessage(message.toString())
                                .build()))
                .getReply());
    }
}
