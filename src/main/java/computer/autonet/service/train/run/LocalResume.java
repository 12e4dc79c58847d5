package computer.autonet.service.train.run;

import computer.autonet.base.ProcessId;
import computer.autonet.ml.data.ReaderRevision;
import computer.autonet.ml.data.dataset.DataImporter;
import computer.autonet.ml.folder.Provenance;
import computer.autonet.port.training.ModelDefinition;
import computer.autonet.port.training.ModelManifest;
import computer.autonet.port.training.ProjectName;
import computer.autonet.protocol.project.ProjectTerms;
import computer.autonet.service.local.EmbeddedHost;
import computer.autonet.service.train.TrainingOutcome;
import computer.autonet.service.train.plan.JobPlanner;
import computer.autonet.service.train.record.ModelDelivery;
import computer.autonet.support.UserError;
import computer.autonet.terminal.Program;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** {@code train --resume FOLDER}: continues a local run from its journal, whichever release began it (LEARN-18). */
public final class LocalResume {
    private static final byte[] PREPROCESSING_START = "{\"input\":{\"type\":".getBytes(StandardCharsets.US_ASCII);

    private final TrainWorkflow workflow;
    private final RunFolder run;

    /** The workflow's {@code --data-dir} is the run's folder. */
    public LocalResume(TrainWorkflow workflow) {
        this.workflow = workflow;
        Path folder = workflow.locations().dataDir().orElseThrow();
        this.run = RunFolder.find(folder)
                .orElseThrow(() -> new UserError(
                        "NO_SUCH_PROJECT",
                        folder + " holds no training run",
                        "name a train-* folder in .autonet, or the --data-dir of a training"));
        // FUNC-06: unchecked features may be false, so their rounds must not mix with others, or lose the card's
        // mention of them.
        if (run.hasBoughtFeatures()) {
            throw new UserError(
                    "FLAG_INVALID",
                    "the run in " + folder + " trains on bought features, which --resume does not read",
                    "repeat the command that began it, with --buy-features and without --resume; it uses the saved features");
        }
    }

    /** With the run's command. It reads the data as the run did, so it can also refit, steer a search, and record its inputs. */
    public TrainingOutcome.Trained withData(Path data, JobPlanner planner) throws IOException, InterruptedException {
        if (run.reader() == workflow.importer().options().revision()) {
            return workflow.embedded(data, planner);
        }
        workflow.listener().status("reading the data as the run did");
        JobPlanner.Scaling scaling =
                run.reader() == ReaderRevision.FIRST ? JobPlanner.Scaling.OFF : JobPlanner.Scaling.ON;
        TrainWorkflow.Prepared prepared = readers()
                .map(reader -> workflow.silent(reader).prepare(data, planner, scaling))
                .filter(candidate -> run.holds(candidate.order().fingerprint()))
                .findFirst()
                .orElseThrow(() -> new UserError(
                        "DATA_DIR_IN_USE",
                        "the run in " + run.path() + " has other data or options",
                        "repeat its command unchanged, or give --resume without data"));
        if (!run.path().endsWith(workflow.locations().runName(prepared.order().fingerprint()))) {
            requireOwnFeatures(prepared.inputs().initial().manifest());
        }
        prepared.inputs().data().forEach(workflow.listener()::relay);
        workflow.checkStoredValues(prepared.inputs().initial());
        return workflow.embedded(prepared, planner);
    }

    private Stream<DataImporter> readers() {
        return run.reader() == ReaderRevision.FIRST
                ? run.blobs().flatMap(blob -> preprocessing(blob).stream()).map(workflow.importer()::legacy)
                : workflow.importer().earlierReadings(run.reader()).stream();
    }

    private static Optional<byte[]> preprocessing(Path blob) {
        try (InputStream in = Files.newInputStream(blob)) {
            return Arrays.equals(in.readNBytes(PREPROCESSING_START.length), PREPROCESSING_START)
                    ? Optional.of(Files.readAllBytes(blob))
                    : Optional.empty();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Without the command: the journal has the terms, the initial model and the encoded data. */
    public TrainingOutcome.Trained fromJournal() throws IOException, InterruptedException {
        ProjectTerms terms = EmbeddedHost.firstProject(run.path())
                .filter(first -> !ProjectName.parse(first.name()).isTrial() && !lacksFrozenWeights(first))
                .orElseThrow(() -> new UserError(
                        "DATA_MISSING",
                        "the run in " + run.path() + " cannot continue from its journal alone",
                        "add --resume " + Program.word(run.path().toString()) + " to the command that began it"));
        requireOwnFeatures(ModelDefinition.of(terms.recipe()));
        workflow.listener().line("resuming   the run in %s from its journal", run.path());
        var progress = new TrainingProgress(workflow.listener(), System::currentTimeMillis);
        ModelDelivery.LocalInputs inputs;
        TrainingOutcome.Trained trained;
        try (var network = new EmbeddedNetwork(run, terms, role -> workflow.trainer(), progress)) {
            ProcessId project = network.resume(terms);
            inputs = workflow.fetchInputs(network.session(), project, Optional::empty, Provenance.Origin.LOCAL);
            trained = workflow.followEmbedded(network.session(), project, inputs, progress, run.path());
        }
        run.trim(List.of(inputs.initial()), workflow.listener());
        return trained;
    }

    /** See {@link RunFolder#trim}. */
    private boolean lacksFrozenWeights(ProjectTerms terms) {
        return run.isFinished() && hasFrozenWeights(ModelDefinition.of(terms.recipe()));
    }

    /** FUNC-06, for a run without a mark. Only its command can show, by the folder's name, that it bought nothing. */
    private void requireOwnFeatures(ModelDefinition model) {
        if (run.mayHaveBoughtFeatures() && hasFrozenWeights(model)) {
            throw new UserError(
                    "FLAG_INVALID",
                    "the run in " + run.path() + " may train on bought features, which --resume does not read",
                    "repeat the command that began it, with the same --out; add --resume only if it had no --buy-features");
        }
    }

    private static boolean hasFrozenWeights(ModelDefinition model) {
        return model instanceof ModelManifest manifest && !manifest.frozen().isEmpty();
    }
}
