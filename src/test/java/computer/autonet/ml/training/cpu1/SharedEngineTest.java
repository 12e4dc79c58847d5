package computer.autonet.ml.training.cpu1;

import static org.assertj.core.api.Assertions.assertThat;

import ai.djl.pytorch.jni.JniUtils;
import computer.autonet.ml.training.djl.DjlBackend;
import computer.autonet.testkit.Forked;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("integration")
class SharedEngineTest {
    /** Needs a new JVM, because a trainer runs its known-answer test only once. */
    @Test
    void train08ABackEndWithTwoThreadsDoesNotChangeTheBitsOfBuiltInNetworks(@TempDir Path folder) throws Exception {
        try (Forked program = Forked.start(folder.resolve("output"), BothUsers.class)) {
            assertThat(program.status(120)).as(program.text()).isZero();
            assertThat(program.text()).contains("threads 2 2");
        }
    }

    static final class BothUsers {
        private BothUsers() {}

        public static void main(String[] arguments) {
            var backend = new DjlBackend(2);
            int before = backend.run(ops -> JniUtils.getNumThreads());
            new PyTorchTrainer(PyTorchTrainer.defaultCache())
                    .warmUp()
                    .toCompletableFuture()
                    .join();
            System.out.println("threads " + before + " " + backend.run(ops -> JniUtils.getNumThreads()));
        }
    }
}
