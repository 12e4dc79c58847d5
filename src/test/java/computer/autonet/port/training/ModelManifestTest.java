package computer.autonet.port.training;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import computer.autonet.protocol.project.DeclaredModel;
import computer.autonet.protocol.project.Recipe;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

/** SEAM-01, SEAM-02, SEAM-03, SEAM-04: the encodings that strangers supply. */
class ModelManifestTest {
    private static final ExampleSchema TABLE =
            new ExampleSchema(new ExampleSchema.Features(2, List.of(3)), new ExampleSchema.Regression(4, 2));
    private static final ModelManifest MANIFEST = new ModelManifest(
            "mlp", TABLE, Map.of("b", "2", "a", "1"), Map.of("weights", BlobRef.of(new byte[3])), Map.of(), 10, 20);
    private static final EncodedExamples ROWS = EncodedExamples.builder(TABLE)
            .addFeatures(new float[] {1, 2}, new int[] {0}, 0.5f)
            .addFeatures(new float[] {3, 4}, new int[] {2}, -1)
            .build();
    private static final EncodedExamples TEXTS = EncodedExamples.builder(
                    new ExampleSchema(new ExampleSchema.Tokens(50, 4), new ExampleSchema.Classes(3)))
            .addTokens(new int[] {7}, 0)
            .addTokens(new int[] {1, 49, 3}, 2)
            .build();

    @Test
    void aPlanSurvivesItsRecipe() {
        var plan = new TrainingPlan(MANIFEST, 1, 10, 4, 1_000);
        assertThat(TrainingPlan.of(plan.toRecipe().withSeed(2))).isEqualTo(plan.withSeed(2));
    }

    @Test
    void aRecipeThatUnderstatesItsCostIsRefused() {
        DeclaredModel honest = MANIFEST.declared();
        var cheap = new DeclaredModel(honest.content(), honest.parameterCount(), 1, honest.blobs());
        assertThatThrownBy(() -> ModelDefinition.of(new Recipe("mlp", 0, 0, 0, 1, 1, 1, 1, 1, Optional.of(cheap))))
                .hasMessageContaining("misstates");
    }

    @Test
    void examplesKeepTheirValues() {
        var rows = (EncodedExamples) Examples.parse(ROWS.toBytes());
        assertThat(rows.numeric(1, 1)).isEqualTo(4);
        assertThat(rows.category(1, 0)).isEqualTo(2);
        assertThat(rows.target(1)).isEqualTo(-1);
        assertThat(TEXTS.select(new int[] {1}).tokens(0)).containsExactly(1, 49, 3);
        assertThat(MANIFEST.accepts(rows)).isTrue();
        assertThat(MANIFEST.accepts(TEXTS)).isFalse();
    }

    @Test
    void theRootIgnoresOrderAndRepetition() {
        assertThat(TEXTS.select(new int[] {1, 0, 1}).canonical()).isEqualTo(TEXTS.canonical());
        assertThat(TEXTS.root())
                .isEqualTo(TEXTS.select(new int[] {1, 0, 1}).root())
                .isNotEqualTo(TEXTS.select(new int[] {1}).root());
    }

    @Test
    void valuesOutsideTheSchemaAreRefused() {
        assertThatThrownBy(EncodedExamples.builder(TEXTS.schema()).addTokens(new int[] {50}, 0)::build)
                .hasMessageContaining("token id");
        assertThatThrownBy(EncodedExamples.builder(TEXTS.schema()).addTokens(new int[] {1}, -1)::build)
                .hasMessageContaining("label");
        assertThatThrownBy(EncodedExamples.builder(TABLE).addFeatures(new float[] {Float.NaN, 0}, new int[1], 0)::build)
                .hasMessageContaining("finite");
    }

    @Test
    void damagedBytesAreRefusedOrCanonical() {
        damage(MANIFEST.toBytes(), bytes -> ModelManifest.parse(bytes).toBytes());
        for (EncodedExamples set : List.of(ROWS, TEXTS)) {
            damage(
                    set.toBytes(),
                    bytes -> Examples.parse(bytes).select(new int[] {0, 1}).toBytes());
        }
    }

    private static void damage(byte[] good, UnaryOperator<byte[]> reencode) {
        for (int bit = 0; bit < 8 * good.length; bit++) {
            byte[] truncated = Arrays.copyOf(good, bit / 8);
            assertThatThrownBy(() -> reencode.apply(truncated)).isInstanceOf(TrainingException.class);
            byte[] flipped = good.clone();
            flipped[bit / 8] ^= (byte) (1 << (bit % 8));
            try {
                assertThat(reencode.apply(flipped)).isEqualTo(flipped);
            } catch (TrainingException refused) {
                assertThat(refused.remedy()).isNotEmpty();
            }
        }
    }
}
