package computer.autonet.cli.pipe;

import com.fasterxml.jackson.databind.JsonNode;
import computer.autonet.api.PredictOptions;
import computer.autonet.api.Progress;
import computer.autonet.cli.ClientCommands;
import computer.autonet.cli.audit.VerifyCommand;
import computer.autonet.cli.infer.InferCommand;
import computer.autonet.cli.infer.ReceiptCommand;
import computer.autonet.cli.project.ProjectCommands;
import computer.autonet.cli.train.ModelVerifyFlags;
import computer.autonet.cli.train.PredictCommand;
import computer.autonet.cli.train.TrainCommand;
import computer.autonet.service.predict.Predictor;
import computer.autonet.service.predict.SharedModel;
import computer.autonet.service.values.SharedBase;
import computer.autonet.support.JsonMappers;
import computer.autonet.support.ProgressScope;
import computer.autonet.terminal.KeystoreOptions;
import computer.autonet.terminal.profile.ProfileOption;
import java.io.PrintWriter;
import java.nio.file.FileSystems;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.ToIntBiFunction;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

/** Parses and runs the command line of one call, with the checks, results and errors of the commands. */
record PipeCommand(
        JsonNode request,
        PipeCall call,
        LoadedModels models,
        IdleParsers parsers,
        ToIntBiFunction<Error, PrintWriter> errors) {
    /** Returns the exit status. */
    int run() {
        try (PrintWriter out = call.replies.writer("out");
                PrintWriter err = call.replies.writer("err")) {
            try {
                String[] words = request.required("words")
                        .valueStream()
                        .map(JsonNode::asText)
                        .toArray(String[]::new);
                CommandLine root = parsers.take(
                                List.of(words),
                                () -> ClientCommands.shape(
                                        new CommandLine(CommandSpec.create().name("autonet"))
                                                .addSubcommand(command(words[0]))))
                        .registerConverter(Path.class, call::path)
                        .setOut(out)
                        .setErr(err)
                        .setExecutionStrategy(this::execute);
                int status = ClientCommands.execute(root, words);
                // Other commands keep their call or a password.
                if (status == 0 && words[0].equals("predict")) {
                    parsers.offer(List.of(words), root, call.bytes());
                }
                return status;
            } catch (Error e) {
                return errors.applyAsInt(e, err);
            }
        }
    }

    private Object command(String name) {
        return switch (name) {
            case "train" -> new TrainCommand();
            case "infer" -> new PipedInfer(call).command();
            case "project" -> ClientCommands.line(new ProjectCommands(StandardContext.create()), "close");
            case "load" -> new PipedLoad();
            case "receipt" -> new ReceiptCommand();
            case "verify" -> new VerifyCommand().with(new ModelVerifyFlags());
            default -> new PredictCommand();
        };
    }

    private int execute(ParseResult parsed) {
        List<CommandLine> path = parsed.asCommandLineList();
        CommandLine line = path.get(path.size() - 1);
        passPassword(line.getCommandSpec());
        if (!ClientCommands.prepare(parsed)) {
            return 0;
        }
        ProfileOption.sendNotesTo(line.getCommandSpec(), note -> call.report(new Progress.Info(note)));
        if (line.getParent().getCommand() instanceof ProjectCommands) {
            return new CommandLine.RunLast().execute(parsed);
        }
        try (var scope = ProgressScope.open(activity -> call.report(new Progress.Status(activity.text())))) {
            if (line.getCommand() instanceof TrainCommand train) {
                models.makeRoomForTraining();
                line.getOut().println(train.run(call::report));
            } else if (line.getCommand() instanceof VerifyCommand verify
                    && line.getMixins().get("models") instanceof ModelVerifyFlags flags) {
                models.makeRoomForTraining();
                line.getOut()
                        .println(flags.run(verify.modelFolder(), call::report).json());
            } else if (line.getCommand() instanceof ReceiptCommand receipt) {
                return receipt.call();
            } else if (line.getCommand() instanceof PipedLoad load) {
                load.run(models, new PipedInfer(call)::progress);
            } else if (line.getCommand() instanceof InferCommand infer) {
                models.makeRoomForTraining();
                return infer.call();
            } else {
                predict(line.getCommand(), line.getOut());
                if (request.hasNonNull("result")) {
                    call.sendResult(request.get("result").asText());
                }
            }
            return 0;
        } catch (Exception e) {
            throw new CommandLine.ExecutionException(line, "the call failed", e);
        }
    }

    private void passPassword(CommandSpec spec) {
        if (spec.userObject() instanceof KeystoreOptions keystore && request.hasNonNull("password")) {
            keystore.usePassword(request.get("password").asText());
        }
        spec.mixins().values().forEach(this::passPassword);
    }

    private void predict(PredictCommand command, PrintWriter out) throws InterruptedException {
        PredictOptions options = command.options();
        Path folder = command.folder();
        boolean onDisk = folder.getFileSystem().equals(FileSystems.getDefault());
        LoadedModels.Fetch fetch = onDisk ? () -> {} : call::fetchModel;
        if (request.path("outputs").asBoolean()) {
            command.requirePlainOutputs();
            models.usePredictor(folder, fetch, model -> printOutputs(command, model, out));
            return;
        }
        Optional<SharedBase.Choice> base = command.sharedBase();
        if (!command.hasInput()) {
            models.use(folder, fetch, model -> command.generate(model, options));
        } else if (base.isPresent()) {
            models.useBase(base.get(), new PipedInfer(call)::progress, command::predict);
        } else if (onDisk && command.needsJob()) {
            models.makeRoomForTraining();
            command.call();
        } else {
            models.usePredictor(folder, fetch, command::predict);
        }
    }

    /** Streams each input's vector or row. The command's own result is held in memory, and so has a limit. */
    private static void printOutputs(PredictCommand command, SharedModel model, PrintWriter out) {
        Set<String> warnings = new LinkedHashSet<>();
        List<String> rowWarnings = new ArrayList<>();
        var started = new AtomicBoolean();
        out.print("{\"outputs\":[");
        command.streamOutputs(model, line -> Predictor.warning(line).ifPresent(warnings::add), (row, json) -> {
            out.append(started.getAndSet(true) ? "," : "").append(json);
            row.warning().ifPresent(text -> rowWarnings.add(text.intern()));
        });
        out.print("],\"warnings\":" + JsonMappers.JSON.valueToTree(warnings));
        out.print(rowWarnings.isEmpty() ? "}" : ",\"rowWarnings\":" + JsonMappers.JSON.valueToTree(rowWarnings) + "}");
    }
}
