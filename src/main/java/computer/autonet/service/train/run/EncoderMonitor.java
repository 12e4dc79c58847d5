package computer.autonet.service.train.run;

import computer.autonet.base.BlobId;
import computer.autonet.client.RefusedException;
import computer.autonet.client.UnreachableException;
import computer.autonet.client.encryption.BlobCipher;
import computer.autonet.ml.evaluation.LinearProbe;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.Metric;
import computer.autonet.port.training.TrainableModel;
import computer.autonet.protocol.learning.EmbeddingStatistics;
import computer.autonet.protocol.learning.Parameters;
import computer.autonet.protocol.project.RoundSummary;
import computer.autonet.service.train.Figures;
import computer.autonet.service.train.TrainingListener;
import computer.autonet.terminal.CliException;
import computer.autonet.terminal.Session;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** Measures each round's self-supervised encoder on the owner's machine, so the probe's labels are never uploaded. */
public final class EncoderMonitor {
    private record Quality(EmbeddingStatistics statistics, Optional<Double> accuracy) {}

    private final TrainableModel model;
    private final EncodedExamples images;
    private final Optional<LinearProbe> probe;
    private final Quality untrained;
    private final Optional<Double> pixelAccuracy;
    private final Map<BlobId, Quality> measured = new HashMap<>();

    /** Spread and rank are measured on {@code images}. The baseline is a new encoder of that seed, also if training continues another. */
    EncoderMonitor(TrainableModel model, long seed, EncodedExamples images, Optional<LinearProbe> probe) {
        this.model = model;
        this.images = images;
        this.probe = probe;
        this.untrained = measure(model.initial(seed));
        this.pixelAccuracy = probe.map(LinearProbe::pixelAccuracy);
    }

    private Quality measure(float[] parameters) {
        return new Quality(
                EmbeddingStatistics.of(model.predict(parameters, images)),
                probe.map(labelled -> labelled.accuracy(inputs -> model.predict(parameters, inputs))));
    }

    private Quality quality(Parameters parameters) {
        return measured.computeIfAbsent(parameters.id(), id -> measure(parameters.toArray()));
    }

    /** The figures of a model, each with the untrained encoder's. */
    public String describe(Parameters parameters) {
        Quality quality = quality(parameters);
        return String.format(
                Locale.ROOT,
                "spread %.3f (untrained %.3f), effective rank %.1f (%.1f)%s%s",
                quality.statistics().spread(),
                untrained.statistics().spread(),
                quality.statistics().effectiveRank(),
                untrained.statistics().effectiveRank(),
                quality.accuracy()
                        .map(accuracy -> ", probe " + Metric.ACCURACY.format(accuracy) + " ("
                                + Metric.ACCURACY.format(untrained.accuracy().orElseThrow()) + ")")
                        .orElse(""),
                isCollapsed(quality) ? "; collapsed" : "");
    }

    private boolean isCollapsed(Quality quality) {
        return quality.statistics().isCollapsed(untrained.statistics());
    }

    /** Reports the figures of a round. The project goes on if its model cannot be fetched just now. */
    void reportRound(Session session, RoundSummary round, BlobCipher cipher, TrainingListener listener) {
        BlobId stored = round.model().orElseThrow();
        try {
            Parameters parameters = Parameters.decode(session.awaitTransfer(
                    cipher.download(session.client(), stored, Parameters.size(Parameters.MAX_COUNT))));
            listener.line("       %s", describe(parameters));
            measured.put(stored, quality(parameters));
        } catch (UnreachableException | RefusedException | CliException e) {
            listener.line("       not measured: the gateway did not send this model");
        }
    }

    public void reportResult(Parameters parameters, TrainingListener listener) {
        listener.line("encoder    %s", describe(parameters));
        quality(parameters).accuracy().ifPresent(accuracy -> {
            listener.line("baseline   %s", compare(accuracy, pixelAccuracy.orElseThrow(), "raw pixels"));
            listener.line(
                    "baseline   %s", compare(accuracy, untrained.accuracy().orElseThrow(), "the untrained encoder"));
        });
        if (isCollapsed(quality(parameters))) {
            listener.warning(
                    "the encoder has collapsed: its embeddings hardly differ between images; use a smaller --learning-rate");
        }
    }

    private static String compare(double accuracy, double baseline, String features) {
        return "probe " + Metric.ACCURACY.format(baseline) + " on " + features
                + (accuracy > baseline
                        ? String.format(
                                Locale.ROOT, "; the trained encoder is %.1f points better", 100 * (accuracy - baseline))
                        : "; the encoder does not beat it");
    }

    /** The figures of a round's model; none if it was not measured. */
    public Figures figures(RoundSummary round) {
        return round.model()
                .map(measured::get)
                .map(quality -> add(new Figures(), quality))
                .orElseGet(Figures::new);
    }

    /** Adds the figures of the final model and of the baselines. */
    public Figures addResult(Figures figures, Parameters parameters) {
        return add(figures, quality(parameters))
                .with("baseline accuracy", untrained.accuracy())
                .with("pixel accuracy", pixelAccuracy)
                .with("baseline spread", untrained.statistics().spread())
                .with("baseline effective rank", untrained.statistics().effectiveRank());
    }

    private Figures add(Figures figures, Quality quality) {
        return figures.with("accuracy", quality.accuracy())
                .with("spread", quality.statistics().spread())
                .with("effective rank", quality.statistics().effectiveRank())
                .with("collapsed", isCollapsed(quality));
    }
}
