package computer.autonet.app.bench;

import computer.autonet.ml.model.RandomExamples;
import computer.autonet.ml.model.mlp.MlpFamily;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.ExampleSchema;
import computer.autonet.port.training.ModelFamily;
import computer.autonet.port.training.TrainableModel;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.IntPredicate;
import java.util.zip.GZIPInputStream;

/**
 * A task that is cheap and keeps improving with more steps: the default {@code mlp} predicts the next character of Newton's Opticks.
 *
 * @param heldOut decides whether a run was long enough; no other setting is chosen on it
 */
record CharacterWorkload(ModelFamily.Design design, LocalRounds rounds, EncodedExamples heldOut) {
    /** All other characters share one more code. */
    private static final String ALPHABET = "abcdefghijklmnopqrstuvwxyz ,.;-";

    private static final int SYMBOLS = ALPHABET.length() + 1;
    private static final int CONTEXT = 8;

    /** The text is split by passages of this length, so that no character is in two sets. */
    private static final int PASSAGE = 256;

    /** Of this many consecutive passages, one is for validation and one is held out. */
    private static final int CYCLE = 32;

    /** Leaves about 2,000 validation examples, as {@code train} does. */
    private static final int VALIDATION_STRIDE = 8;

    static CharacterWorkload load() {
        int[] text = text();
        EncodedExamples training = windows(text, place -> place > 1, 1);
        var family = new MlpFamily();
        ModelFamily.Design design = family.design(RandomExamples.request(training, 0));
        TrainableModel model = family.open(design.manifest(), design.frozen(), 1);
        return new CharacterWorkload(
                design,
                new LocalRounds(
                        design.manifest(), model, training, windows(text, place -> place == 0, VALIDATION_STRIDE)),
                windows(text, place -> place == 1, 1));
    }

    TrainableModel model() {
        return rounds.model();
    }

    List<EncodedExamples> shards(int solvers) {
        return rounds.shards(solvers);
    }

    EncodedExamples validation() {
        return rounds.validation();
    }

    double heldOutLoss(float[] parameters) {
        return model().evaluate(parameters, heldOut).loss();
    }

    private static int[] text() {
        try (var in = new GZIPInputStream(
                Objects.requireNonNull(CharacterWorkload.class.getResourceAsStream("/data/opticks.txt.gz")))) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .toLowerCase(Locale.ROOT)
                    .replaceAll("\\s+", " ")
                    .chars()
                    .map(character -> ALPHABET.indexOf(character) + 1)
                    .toArray();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static EncodedExamples windows(int[] text, IntPredicate placeInCycle, int stride) {
        var examples = EncodedExamples.builder(new ExampleSchema(
                new ExampleSchema.Features(0, Collections.nCopies(CONTEXT, SYMBOLS)),
                new ExampleSchema.Classes(SYMBOLS)));
        for (int at = 0; at < text.length; at += stride) {
            if (at % PASSAGE >= CONTEXT && placeInCycle.test(at / PASSAGE % CYCLE)) {
                examples.addFeatures(new float[0], Arrays.copyOfRange(text, at - CONTEXT, at), text[at]);
            }
        }
        return examples.build();
    }
}
