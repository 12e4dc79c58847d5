package computer.autonet.service.serve;

import static computer.autonet.support.JsonMappers.JSON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ResponseStoreTest {
    private static final int ITEM_BYTES = 100_000;

    private final ResponseStore store = new ResponseStore(5 * ITEM_BYTES);

    private void add(String id) {
        store.add(
                "resp_" + id,
                List.of(),
                JSON.createArrayNode()
                        .add(JSON.createObjectNode().put("id", id).put("content", "x".repeat(ITEM_BYTES))));
    }

    private List<JsonNode> resolve(String id, int times) {
        return store.resolve(RequestFields.of(
                        JSON.valueToTree(Map.of("input", Collections.nCopies(times, Map.of("id", id))))))
                .all();
    }

    @Test
    void theLeastRecentlyUsedItemsMakeRoom() {
        add("used");
        for (int i = 0; i < 5; i++) {
            add("item" + i);
            assertThat(resolve("used", 1).get(0).path("content").asText()).hasSize(ITEM_BYTES);
        }
        assertThat(resolve("item4", 1)).hasSize(1);
        assertThatThrownBy(() -> resolve("item2", 1)).hasMessageContaining("send all earlier items");
    }

    @Test
    void referencesExpandToNoMoreThanARequestCouldHold() {
        add("a");
        assertThatThrownBy(() -> resolve("a", RequestMessages.MAX_MESSAGES)).hasMessageContaining("more than 8 MiB");
    }
}
