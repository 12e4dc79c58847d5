package computer.autonet.service.batch;

import com.fasterxml.jackson.databind.JsonNode;
import computer.autonet.ml.inference.MarketJson;
import computer.autonet.ml.training.EngineChoice;
import computer.autonet.port.market.PieceRows;
import computer.autonet.port.market.PretrainedHead;
import computer.autonet.port.training.ModelFiles;
import computer.autonet.port.training.Quantization;
import computer.autonet.service.predict.PredictionOutput;
import computer.autonet.support.Notice;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;

/** Runs files through a pretrained encoder on this machine, and keeps the notes of the latest run. */
final class EncoderJob {
    final List<String> notes = new CopyOnWriteArrayList<>();

    /** The notes that had been given when the model was first needed, which is when a buyer would begin to pay. */
    List<String> notesBeforeComputing = List.of();

    boolean keepGoing;

    private final Path model;
    private final Path out;

    EncoderJob(Path model, Path scratch) {
        this.model = model;
        this.out = scratch.resolve("result.jsonl");
    }

    List<JsonNode> run(Path input) throws IOException {
        return run(input, EncoderSettings.DEFAULTS);
    }

    /** The rows of the result, with the probabilities of a model that has any. */
    List<JsonNode> run(Path input, EncoderSettings settings) throws IOException {
        notes.clear();
        JobModel found = JobModel.local(model, Quantization.NONE, settings.use(false), EngineChoice.CPU, 2, this::note);
        boolean probabilities = found.definition().schema().hasLabels()
                && found.head()
                        .filter(head -> head == PretrainedHead.SEQUENCE || head == PretrainedHead.IMAGE)
                        .isPresent();
        var watched = new JobModel(
                found.definition(), found.id(), 0, found.function(), false, true, found.preprocessing(), () -> {
                    notesBeforeComputing = List.copyOf(notes);
                    return found.local().get();
                });
        var request = new FileRequest(
                ModelFiles.InputFile.of(input),
                new PredictionOutput(Optional.of(out), probabilities, true, keepGoing),
                false,
                PromptSettings.DEFAULTS,
                Optional.empty(),
                settings);
        new FileInference(watched, request, this::note).runHere(CacheSettings.DEFAULTS);
        return Files.readAllLines(out).stream()
                .map(line -> MarketJson.read(PieceRows.text(line)))
                .toList();
    }

    private void note(String line) {
        if (Notice.in(line).isPresent()) {
            notes.add(line);
        }
    }
}
