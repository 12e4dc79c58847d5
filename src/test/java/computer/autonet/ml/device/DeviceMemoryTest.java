package computer.autonet.ml.device;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import computer.autonet.ml.model.RandomExamples;
import computer.autonet.ml.model.bert.BertFamily;
import computer.autonet.ml.model.bert.EncoderShape;
import computer.autonet.ml.tensor.FrozenRows;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.ExampleSchema;
import computer.autonet.testkit.Patience;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** The pool and the resident weights, on a fake driver (KERNEL-15). */
class DeviceMemoryTest {
    private static final int LIMIT = 100_000;

    private final FakeAllocator driver = new FakeAllocator();
    private final DeviceMemory memory = new DeviceMemory(driver, LIMIT, LIMIT);

    private static final class FakeAllocator implements DeviceMemory.Allocator {
        final Map<Long, Long> sizes = new HashMap<>();
        long allocations;
        boolean broken;

        @Override
        public long allocate(long bytes) {
            sizes.put(++allocations, bytes);
            return allocations;
        }

        @Override
        public void free(long buffer) {
            assertThat(sizes.remove(buffer)).isNotNull();
            if (broken) {
                throw new DeviceException(DeviceException.Kind.FAILED, "lost");
            }
        }

        long bytes() {
            return sizes.values().stream().mapToLong(Long::longValue).sum();
        }
    }

    private Object addWeight(int bytes) {
        var host = new Object();
        memory.addWeight(host, bytes, FrozenRows.F32, buffer -> {});
        return host;
    }

    @Test
    void leasesNeverShareABufferOrExceedTheLimit() {
        var random = new SplittableRandom(1);
        List<DeviceBuffer> live = new ArrayList<>();
        for (int i = 0; i < 2_000; i++) {
            int count = random.nextInt(1, 2_000);
            DeviceBuffer buffer = memory.lease(count);
            live.add(buffer);

            assertThat(driver.sizes.get(buffer.handle())).isBetween(4L * count, DeviceMemory.pooledSize(4L * count));
            assertThat(live.stream().map(DeviceBuffer::handle)).doesNotHaveDuplicates();
            assertThat(driver.bytes()).isEqualTo(memory.heldBytes()).isLessThanOrEqualTo(LIMIT);
            if (i % 50 == 0) {
                memory.endPass();
                live.clear();
            } else if (live.size() == 10) {
                memory.release(live.remove(random.nextInt(10)));
            }
        }
        assertThat(driver.allocations).isLessThan(1_000);
    }

    @Test
    void aBufferThatWasTakenOverSurvivesItsFormerOwnersRelease() {
        DeviceBuffer former = memory.lease(8);
        DeviceBuffer taken = memory.takeOver(former);
        memory.release(former);

        assertThat(memory.lease(8).handle()).isNotEqualTo(taken.handle());
        assertThatThrownBy(former::handle).isInstanceOf(IllegalStateException.class);
    }

    @Test
    void aShorterPassReusesLargerBuffersWithinItsSlack() {
        memory.lease(256);
        memory.lease(256);
        memory.endPass();
        memory.startPass(1_000);

        assertThat(memory.lease(64).bytes()).isEqualTo(256);
        assertThat(memory.lease(128).bytes()).isEqualTo(1_024);
        assertThat(memory.lease(128).bytes()).isEqualTo(512);
    }

    @Test
    void passesOfManySizesLeaveABoundedPool() {
        for (int count = 1; count <= 1_024; count++) {
            memory.lease(count);
            memory.endPass();
        }

        assertThat(driver.bytes()).isLessThanOrEqualTo(3 * 4_096);
    }

    @Test
    void onlyWeightsThatThePassHasNotUsedMakeRoom() {
        Object used = addWeight(40_000);
        Object other = addWeight(40_000);
        memory.endPass();
        assertThat(memory.findWeight(used)).isPresent();

        memory.lease(10_000);

        assertThat(memory.findWeight(other)).isEmpty();
        assertThatThrownBy(() -> memory.lease(10_000)).isInstanceOf(DeviceException.class);
        assertThat(memory.findWeight(used)).isPresent();
    }

    @Test
    void theWeightsOfACollectedModelAreFreed() {
        addWeight(40_000);
        for (long deadline = Patience.until(30); driver.bytes() > 0 && System.nanoTime() < deadline; ) {
            System.gc();
            memory.endPass();
        }

        assertThat(driver.sizes).isEmpty();
    }

    @Test
    void aFailedDeviceIsClearedCompletely() {
        Object host = addWeight(100);
        memory.lease(5);
        driver.broken = true;

        memory.clear();

        assertThat(driver.sizes).isEmpty();
        assertThat(memory.findWeight(host)).isEmpty();
    }

    @Test
    void onlyAnEncoderWithLoraIsSupported() {
        EncodedExamples texts = RandomExamples.of(
                new ExampleSchema(new ExampleSchema.Tokens(30, 7), new ExampleSchema.Classes(3)), 2, 1);
        var shape = new EncoderShape(2, 10, 2, 27, 30, 7, 1e-12f);

        assertThat(Device.supports(
                        new BertFamily().withRandomWeights(shape, texts, 2).manifest()))
                .isTrue();
        assertThat(Device.supports(
                        new BertFamily().withRandomWeights(shape, texts, 0).manifest()))
                .isFalse();
    }
}
