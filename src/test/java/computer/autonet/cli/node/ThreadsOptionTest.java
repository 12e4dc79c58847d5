package computer.autonet.cli.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.ConfigFactory;
import computer.autonet.service.train.TrainOption;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

class ThreadsOptionTest {
    private static int flag(String... arguments) {
        return CommandLine.populateCommand(new ThreadsOption(), arguments).count();
    }

    private static int setting(int threads) {
        return ThreadsOption.of(ConfigFactory.parseString("autonet.threads = " + threads));
    }

    @Test
    void workersAndNodesStartWithTheThreadsThatAnOwnersDeadlinesAssume() {
        assertThat(flag()).isEqualTo(setting(0)).isEqualTo(TrainOption.THREADS.fallback());
    }

    @Test
    void aMachineCanGiveFewerThreadsButNotNone() {
        assertThat(flag("--threads=1")).isEqualTo(setting(1)).isOne();
        assertThatThrownBy(() -> flag("--threads=0")).hasMessageStartingWith("FLAG_INVALID");
        assertThatThrownBy(() -> setting(65)).hasMessageStartingWith("FLAG_INVALID");
    }
}
