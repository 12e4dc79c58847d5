package computer.autonet.service.serve;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.ml.inference.MarketJson;
import computer.autonet.port.market.MarketFunction;
import computer.autonet.port.market.Pieces;
import computer.autonet.port.market.RowLeaf;
import computer.autonet.port.training.ExampleSchema;
import computer.autonet.port.training.ModelManifest;
import computer.autonet.service.proof.ReceiptModel;
import computer.autonet.service.proof.RowReceipt;
import computer.autonet.service.proof.SignedRow;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ReceiptStoreTest {
    private static RowReceipt receipt(int bytes) {
        var schema = new ExampleSchema(new ExampleSchema.Tokens(4, 32), new ExampleSchema.Classes(2));
        var function = new MarketFunction.Model(new ModelManifest("m", schema, Map.of(), Map.of(), Map.of(), 1, 1));
        Hash any = function.id().hash();
        var leaf = new RowLeaf(any, any, true, Bytes.of(new byte[bytes]), Pieces.Row.of(Bytes.EMPTY));
        return new RowReceipt(
                new ReceiptModel(function, Optional.empty(), Optional.empty()),
                List.of(new SignedRow(leaf, 0, List.of(), Bytes.EMPTY)),
                MarketJson.object());
    }

    @Test
    void buy08AReceiptGoesWhenItIsOldOrNewerOnesNeedItsRoom() {
        var store = new ReceiptStore(35_000);
        List.of("a", "b", "c", "c").forEach(id -> store.add(id, receipt(10_000), 0));
        store.add("huge", receipt(40_000), 0);
        long end = ReceiptStore.RETENTION.toMillis();

        assertThat(store.find("req_b", end - 1).answers()).hasSize(1);
        assertThat(store.find("chatcmpl-c", end - 1).answers()).hasSize(2);
        assertThatThrownBy(() -> store.find("req_a", 0)).hasMessageContaining("no receipt");
        assertThatThrownBy(() -> store.find("req_huge", 0)).hasMessageContaining("no receipt");
        assertThatThrownBy(() -> store.find("req_b", end)).hasMessageContaining("no receipt");
    }
}
