package computer.autonet.adapter.llm;

import computer.autonet.port.llm.Judge;
import computer.autonet.port.llm.JudgeException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A judge backed by one or more chat endpoints. The first that answers gives the whole judgement, because two servers
 * differ even with the same model file.
 */
public final class ChatJudge implements Judge {
    private final List<ChatEndpoint> endpoints;
    private final Interview interview;

    public ChatJudge(ChatEndpoint endpoint) {
        this(List.of(endpoint), true);
    }

    /**
     * @param endpoints of the same model, at least one; each is asked if those before it give nothing that can be used
     * @param probabilities whether they tell how likely each word was
     */
    public ChatJudge(List<ChatEndpoint> endpoints, boolean probabilities) {
        this.endpoints = List.copyOf(endpoints);
        this.interview = probabilities ? new LogOdds() : new BothOrders();
    }

    @Override
    public String model() {
        return endpoints.get(0).model();
    }

    @Override
    public Judgement judge(Brief brief) {
        @Nullable JudgeException first = null;
        for (ChatEndpoint endpoint : endpoints) {
            try {
                return interview.ask(endpoint, brief);
            } catch (JudgeException e) {
                if (first == null) {
                    first = e;
                } else {
                    first.addSuppressed(e);
                }
            }
        }
        throw first == null ? new IllegalStateException("a judge without an endpoint") : first;
    }
}
