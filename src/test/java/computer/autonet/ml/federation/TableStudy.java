package computer.autonet.ml.federation;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.port.federation.SecureSums;
import computer.autonet.port.federation.StudySettings;
import java.nio.file.Path;
import java.util.List;

/**
 * A finished study of five members, who all got the same model.
 *
 * @param largest the first member's result
 * @param bytesSent by each member, without signatures and framing
 */
record TableStudy(StudyResult largest, int sums, long bytesSent) {
    /** One share for another member, and one opening. */
    private static final int BYTES_PER_VALUE = 2 * Long.BYTES;

    static TableStudy run(SharedTable table, String model, Path folder, long seed) throws Exception {
        return run(new InMemorySums(5, seed), table.study(model), table.deal(folder, seed), folder);
    }

    static TableStudy run(InMemorySums sums, StudySettings study, List<Path> members, Path folder) throws Exception {
        List<StudyResult> results = sums.train(study, members, folder);
        assertThat(results)
                .extracting(result -> result.model().id())
                .containsOnly(results.get(0).model().id());
        long values =
                sums.requests().stream().mapToLong(SecureSums.Request::length).sum();
        return new TableStudy(results.get(0), sums.requests().size(), BYTES_PER_VALUE * values);
    }

    double error(Path test) {
        return SharedTable.error(largest.model(), test);
    }
}
