package computer.autonet.service.work;

import static computer.autonet.service.work.SellingNetwork.HONEST;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import computer.autonet.base.BlobId;
import computer.autonet.client.market.MarketClient;
import computer.autonet.engine.market.ModelPool;
import computer.autonet.port.market.MarketFunction;
import computer.autonet.port.training.BlobRef;
import computer.autonet.port.training.ExampleSchema;
import computer.autonet.port.training.ModelManifest;
import computer.autonet.port.training.PackedForm;
import computer.autonet.port.training.Quantization;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** SELL-04 for packed weights, on a machine with 7 GiB and its default heap. */
class MappedModelsTest {
    private static final long HEAP = (7L << 30) / 4 * 3;

    private final SellingNetwork net = new SellingNetwork();

    private MarketClient market(int gigabytes) {
        Map<String, BlobRef> weights = new TreeMap<>();
        for (int i = 0; i < 20 * gigabytes; i++) {
            weights.put("w" + i, new BlobRef(BlobId.of(new byte[i]), 50_000_000));
        }
        var schema = new ExampleSchema(new ExampleSchema.Tokens(4, 32), new ExampleSchema.NextToken());
        var manifest = new ModelManifest("llama", schema, Map.of(), weights, Map.of(), 1, 1);
        return net.market(
                net.described(new MarketFunction.Model(PackedForm.mark(Quantization.INT4.apply(manifest))).toBytes()));
    }

    private static ModelPool pool(long diskBytes) {
        return new ModelPool(
                (definition, parameters, blobs) -> HONEST, HEAP, Runnable::run, bytes -> bytes <= diskBytes);
    }

    @Test
    void sell04MappedWeightsMayFillTheMemoryButNotExceedIt() {
        ModelPool pool = pool(Long.MAX_VALUE);
        MarketClient large = market(5);
        MarketClient other = market(2);
        assertThatThrownBy(() -> pool.open(market(7))).hasMessageStartingWith("TOO_LARGE");

        try (ModelPool.Lease first = pool.open(large);
                ModelPool.Lease again = pool.open(large)) {
            assertThat(again.models()).isSameAs(first.models());
            assertThatThrownBy(() -> pool.open(other)).hasMessageStartingWith("FULL");
        }
        pool.open(other).close();
    }

    @Test
    void sell04WeightsWithoutRoomOnDiskCountAsHeap() {
        ModelPool pool = pool(0);

        assertThatThrownBy(() -> pool.open(market(5))).hasMessageContainingAll("TOO_LARGE", "4768 MiB on disk");
        pool.open(market(2)).close();
    }
}
