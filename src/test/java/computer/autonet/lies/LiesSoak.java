package computer.autonet.lies;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.testkit.Campaign;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Every lie of a gateway, to everything that signs. Each seed walks the next story of {@link OneLieTest}. */
@Tag("soak")
class LiesSoak {
    @Test
    void noLieChangesAnything(@TempDir Path scratch) throws Exception {
        List<Story> stories = OneLieTest.selectedStories().toList();
        Campaign.run("lies", seed -> {
            int index = Math.floorMod(seed - 1, stories.size());
            var walk = new Walk(Files.createTempDirectory(scratch, "walk"), Integer.MAX_VALUE, "");
            assertThat(walk.through(stories.get(index))).isEmpty();
            return "story " + (index + 1) + " of " + stories.size() + ", " + stories.get(index);
        });
    }
}
