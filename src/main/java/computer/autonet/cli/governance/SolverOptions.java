package computer.autonet.cli.governance;

import static computer.autonet.support.JsonMappers.JSON;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import computer.autonet.base.Tables;
import computer.autonet.cli.program.ProgramReport;
import computer.autonet.cli.program.RemoteProgram;
import computer.autonet.protocol.message.Tag;
import computer.autonet.protocol.problem.Numbers;
import computer.autonet.protocol.problem.Piece;
import computer.autonet.protocol.problem.ProblemState.Posed;
import computer.autonet.service.predict.RemoteModel;
import computer.autonet.terminal.CliContext;
import computer.autonet.terminal.CliException;
import computer.autonet.terminal.Session;
import computer.autonet.terminal.Topic;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Flags that name a program or trained model to answer on a team's behalf. */
@Topic("Answer source")
final class SolverOptions {

    @Option(
            names = "--program",
            paramLabel = "ID",
            description = "A hosted program. It receives Action=Solve and the piece as JSON, and replies with numbers.")
    @Nullable
    String program;

    @Option(names = "--model", paramLabel = "PROJECT", description = "A project whose model classifies each input.")
    @Nullable
    String model;

    @Option(
            names = "--round",
            paramLabel = "N",
            defaultValue = "0",
            description = "The model's round; 0, the default, is the project's result.")
    int round;

    @Option(names = "--input", paramLabel = "FILE|SET:INDEX", description = "For --model: as for the command infer.")
    @Nullable
    String input;

    boolean isEmpty() {
        return program == null && model == null;
    }

    /** Asks whom the options name about one piece. */
    Numbers solve(Session session, CliContext equipment, Posed problem, long piece) {
        if (program != null && model == null) {
            return byProgram(session, program, problem, piece);
        }
        if (program != null || model == null || input == null) {
            throw CliException.users(
                    "OPTIONS_INVALID", "the answer source is ambiguous", "give --program, or --model with --input");
        }
        return new Numbers(RemoteModel.find(session, model, round).classify(input, equipment.images()));
    }

    private static Numbers byProgram(Session session, String program, Posed problem, long number) {
        JsonNode reply = new RemoteProgram(session, session.program(program))
                .ask(
                        List.of(new Tag("Action", "Solve"), new Tag("Piece", Long.toString(number))),
                        told(problem, number).toString());
        if (reply.has("Error")) {
            throw CliException.ours(
                    "PROGRAM_FAILED", reply.get("Error").asText(), "see what it does with Action=Solve: program ask");
        }
        JsonNode message = reply.path("Messages").path(0).path("Data");
        String text = message.isTextual() ? message.asText() : ProgramReport.output(reply);
        return ProblemCommands.numbers(text.replaceAll("[\\[\\]]", " ").strip());
    }

    /** What the program reads: the piece, and the answers of those that it starts from. */
    private static ObjectNode told(Posed problem, long number) {
        Piece piece = problem.plan().pieces().get((int) number - 1);
        ObjectNode told = JSON.createObjectNode()
                .put("problem", problem.plan().title())
                .put("title", piece.title())
                .put("text", piece.text())
                .put("size", piece.size());
        ArrayNode from = told.putArray("from");
        for (int needed : piece.needs()) {
            ArrayNode values = from.addArray();
            Tables.at(problem.answers(), (long) needed).values().forEach(values::add);
        }
        problem.plan().goal().ifPresent(goal -> told.set("goal", JSON.valueToTree(goal)));
        return told;
    }
}
