package computer.autonet.cli.training;

import computer.autonet.base.Amount;
import computer.autonet.base.BlobId;
import computer.autonet.base.Identity;
import computer.autonet.cli.common.CliException;
import computer.autonet.cli.common.Parse;
import computer.autonet.cli.common.Report;
import computer.autonet.cli.common.Topic;
import computer.autonet.port.training.GreyImages;
import computer.autonet.port.training.ImageSets;
import computer.autonet.port.training.ModelSpec;
import computer.autonet.protocol.law.Unit;
import computer.autonet.protocol.project.PhaseTimes;
import computer.autonet.protocol.project.ProjectTerms;
import computer.autonet.protocol.project.Recipe;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** Flags that set the terms of a new project. */
@Topic("Project")
final class NewProjectOptions {
    private static final Pattern SHAPE = Pattern.compile("(\\d{1,4})x(\\d{1,4})x(\\d{1,4})");
    private static final long MILLIS = 1_000;

    @Option(names = "--name", paramLabel = "TEXT", required = true, description = "For people.")
    String name = "";

    @Option(
            names = "--model",
            paramLabel = "mlp|cnn",
            defaultValue = "mlp",
            description = "mlp or cnn; default: ${DEFAULT-VALUE}.")
    String model = "mlp";

    @Option(
            names = "--dataset",
            paramLabel = "SET",
            defaultValue = "digits",
            description = "digits, fashion, or ROWSxCOLSxCLASSES of the images; default: ${DEFAULT-VALUE}.")
    String dataset = "digits";

    @Option(
            names = "--rounds",
            paramLabel = "N",
            defaultValue = "3",
            description = "Models to publish; default: ${DEFAULT-VALUE}.")
    int rounds;

    @Option(
            names = "--reward",
            paramLabel = "ATN",
            defaultValue = "100",
            description = "What each round pays; default: ${DEFAULT-VALUE}.")
    String reward = "100";

    @Option(
            names = "--solvers",
            paramLabel = "N",
            defaultValue = "3",
            description = "Drawn per round; default: ${DEFAULT-VALUE}.")
    int solvers;

    @Option(
            names = "--coordinators",
            paramLabel = "N",
            defaultValue = "3",
            description = "Drawn per committee; default: ${DEFAULT-VALUE}.")
    int coordinators;

    @Option(
            names = "--truths",
            paramLabel = "1|3|5",
            defaultValue = "3",
            description =
                    "Proposers of different owners whose held-out sets judge each round. With 1, one party's truth "
                            + "judges: yours, or that of a --proposer; default: ${DEFAULT-VALUE}.")
    int truths;

    @Option(
            names = "--proposer",
            paramLabel = "OWNER",
            description =
                    "Who alone may propose, by address or name in the keystore; repeatable. Default: with several "
                            + "truths anybody, with one you.")
    List<String> proposers = List.of();

    @Option(
            names = "--attempts",
            paramLabel = "N",
            defaultValue = "3",
            description = "How often a round may fail before the project pauses; default: ${DEFAULT-VALUE}.")
    int attempts;

    @Option(
            names = "--phase-seconds",
            paramLabel = "SECONDS",
            defaultValue = "60",
            description = "How long each phase stays open at most; default: ${DEFAULT-VALUE}.")
    double phaseSeconds;

    @Option(
            names = "--private-data",
            description = "Solvers show their data to nobody, so that nobody can check how they trained.")
    boolean privateData;

    @Option(
            names = "--work-pay",
            paramLabel = "PERCENT",
            converter = Share.class,
            description =
                    "Of the solvers' pay, the part for work that a committee has repeated; the rest is for usefulness. "
                            + "25%% to 100%%, not with --private-data; default: 50%%.")
    @Nullable
    Long workPay;

    @Option(
            names = "--private-weight",
            paramLabel = "PERCENT",
            converter = Share.class,
            description = "With --private-data: what an update keeps of its step in the average, and of its pay. "
                    + "25%% to 100%%; default: 50%%.")
    @Nullable
    Long privateWeight;

    @Option(
            names = "--samples",
            paramLabel = "N",
            defaultValue = "0",
            description =
                    "Committees repeat only N segments of each training, of 32 steps each, drawn after its solver has "
                            + "committed to it; default: the whole.")
    int samples;

    @Option(
            names = "--seed",
            paramLabel = "N",
            defaultValue = "1",
            description = "Of the initial model; default: ${DEFAULT-VALUE}.")
    long seed;

    @Option(
            names = "--steps",
            paramLabel = "N",
            description = "Optimiser steps per round; default: the model's standard.")
    @Nullable
    Integer steps;

    @Option(names = "--batch", paramLabel = "N", description = "GreyImages per step; default: the model's standard.")
    @Nullable
    Integer batch;

    @Option(
            names = "--learning-rate-micros",
            paramLabel = "N",
            description = "In millionths; default: the model's standard.")
    @Nullable
    Integer learningRateMicros;

    @Option(names = "--fund", paramLabel = "ATN", description = "Also send this to the escrow.")
    @Nullable
    String fund;

    /** Reads percent as millionths. */
    static final class Share implements ITypeConverter<Long> {
        @Override
        public Long convert(String text) {
            try {
                return Unit.SHARE.parse(text);
            } catch (IllegalArgumentException e) {
                throw new TypeConversionException(e.getMessage());
            }
        }
    }

    Amount funds() {
        return fund == null ? Amount.ZERO : Parse.amount(fund);
    }

    ModelSpec spec(ImageSets images) {
        ModelSpec.Architecture architecture = ModelSpec.Architecture.ofLabel(model);
        Optional<GreyImages> known = images.test(dataset);
        if (known.isPresent()) {
            GreyImages set = known.get();
            return new ModelSpec(architecture, set.rows(), set.cols(), set.classes());
        }
        Matcher shape = SHAPE.matcher(dataset);
        if (!shape.matches()) {
            throw CliException.users(
                    "DATASET_UNKNOWN",
                    "'" + dataset + "' is neither a set nor a shape",
                    "write digits, fashion, or ROWSxCOLSxCLASSES such as 28x28x10");
        }
        return new ModelSpec(
                architecture,
                Integer.parseInt(shape.group(1)),
                Integer.parseInt(shape.group(2)),
                Integer.parseInt(shape.group(3)));
    }

    /** DATA-02: participants that divide the named set could not do more rounds, and the project would wait for ever. */
    void requireTruth(ImageSets images) {
        OptionalInt most = images.rounds(dataset);
        if (most.isPresent() && rounds > most.getAsInt()) {
            throw CliException.users(
                    "ROUNDS_EXCEED_TRUTH",
                    dataset + " has held-out data for " + Report.count(most.getAsInt(), "round") + ", not for "
                            + rounds,
                    "ask for fewer; or, if proposers have other images, give --dataset their shape");
        }
    }

    ProjectTerms terms(ModelSpec spec, BlobId initialModel, List<Identity> named) {
        var standard = computer.autonet.port.training.TrainingPlan.standard(spec, seed);
        var recipe = new Recipe(
                model,
                spec.rows(),
                spec.cols(),
                spec.classes(),
                seed,
                steps == null ? standard.steps() : steps,
                batch == null ? standard.batch() : batch,
                learningRateMicros == null ? standard.learningRateMicros() : learningRateMicros,
                standard.segmentSteps());
        long phase = Math.round(phaseSeconds * MILLIS);
        Amount perRound = Parse.amount(reward);
        return new ProjectTerms(
                name,
                recipe,
                initialModel,
                rounds,
                perRound,
                solvers,
                coordinators,
                truths,
                named,
                attempts,
                PhaseTimes.each(phase),
                privateData,
                samples,
                Objects.requireNonNullElse(workPay, privateData ? 0 : ProjectTerms.USUAL_SHARE),
                Objects.requireNonNullElse(privateWeight, privateData ? ProjectTerms.USUAL_SHARE : 0));
    }
}
