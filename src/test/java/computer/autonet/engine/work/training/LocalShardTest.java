package computer.autonet.engine.work.training;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.ml.model.RandomExamples;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.ExampleSchema;
import computer.autonet.port.training.ModelFamily;
import computer.autonet.port.training.ModelManifest;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class LocalShardTest {
    @Test
    void learn17OnlyALocalTrainingReadsAShardAbove64MiB() {
        float[] row = new float[1_024];
        var schema = new ExampleSchema(new ExampleSchema.Features(row.length, List.of()), new ExampleSchema.Classes(2));
        var rows = EncodedExamples.localBuilder(schema);
        while (rows.count() < EncodedExamples.MAX_BYTES / (Float.BYTES * row.length)) {
            rows.addFeatures(row, new int[0], 1);
        }
        byte[] blob = rows.build().toBytes();
        ModelManifest model = ModelFamily.named("trees")
                .design(RandomExamples.request(RandomExamples.of(schema, 10, 1), 0))
                .manifest();
        var local = new ShardCodec(Optional.empty(), true);

        assertThat((long) blob.length).isBetween(ShardCodec.PUBLIC.maxBytes(model) + 1, local.maxBytes(model));
        assertThat(ShardCodec.PUBLIC.decode(blob, model)).isEmpty();
        assertThat(local.decode(blob, model)).isPresent();
    }
}
