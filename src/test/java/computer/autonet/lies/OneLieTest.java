package computer.autonet.lies;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Under one lie at a time, nothing happens that the honest run would not do, apart from the risks in docs/security.md. */
class OneLieTest {
    /** Lies for each step in the gate. */
    private static final int SAMPLE = 2;

    /** The same in {@code faults}. {@link LiesSoak} tells them all. */
    private static final int LARGER_SAMPLE = 20;

    @TempDir
    Path folder;

    /** These need no threads, training or WebAssembly. */
    static Stream<Story> quickStories() {
        return Stream.of(
                AccountStories.accounts(),
                AccountStories.files(),
                AccountStories.identities(),
                GovernanceStories.circle(),
                GovernanceStories.organisations(),
                GovernanceStories.jury(),
                GovernanceStories.problems(),
                TrainingStories.projects());
    }

    static Stream<Story> stories() {
        return Stream.concat(
                quickStories(),
                Stream.of(
                        AccountStories.invitations(),
                        GovernanceStories.judges(),
                        GovernanceStories.cloud(),
                        TrainingStories.round(),
                        TrainingStories.training(),
                        TrainingStories.checkers(),
                        TrainingStories.reviews(),
                        TrainingStories.challenges(),
                        TrainingStories.bounty(),
                        TrainingStories.circleTraining(),
                        FederationStories.federation(),
                        MarketStories.programs(),
                        MarketStories.market(),
                        MarketStories.functions(),
                        BridgeStories.bridge()));
    }

    /** {@code -Dautonet.stories=jury,market} selects some; {@code autonet.lie} and {@code autonet.lies} select and limit the lies. */
    static Stream<Story> selectedStories() {
        return stories()
                .filter(story -> story.name.matches(
                        System.getProperty("autonet.stories", ".*").replace(',', '|')));
    }

    @ParameterizedTest
    @MethodSource("quickStories")
    void aSampleOfLiesChangesNothing(Story story) throws Exception {
        assertThat(story.steps).noneMatch(step -> step.threaded);
        assertThat(new Walk(folder, SAMPLE, "").through(story)).isEmpty();
    }

    @Tag("faults")
    @Tag("computing")
    @Timeout(900)
    @ParameterizedTest
    @MethodSource("selectedStories")
    void aLargerSampleChangesNothingInAnyStory(Story story) throws Exception {
        assertThat(new Walk(
                                folder,
                                Integer.getInteger("autonet.lies", LARGER_SAMPLE),
                                System.getProperty("autonet.lie", ""))
                        .through(story))
                .isEmpty();
    }
}
