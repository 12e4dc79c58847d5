package computer.autonet.ml.language;

import computer.autonet.ml.tensor.NextToken;
import computer.autonet.port.language.GeneratedText;
import java.util.List;
import java.util.Optional;

/** Reads the paths of a {@link ChoiceSearch} after a prompt, one token a step. */
final class ChoiceTask extends DecodingTask {
    private final int promptTokens;
    private final ChoiceSearch search;

    ChoiceTask(int[] prompt, Optional<String> cacheOwner, ChoiceSearch search) {
        super(prompt.clone(), cacheOwner);
        this.promptTokens = prompt.length;
        this.search = search;
        cacheOnlyPrompt();
    }

    @Override
    int firstWanted() {
        return tokens().length - 1;
    }

    @Override
    boolean isGreedy() {
        return false;
    }

    @Override
    void accept(NextToken row) {
        if (search.advance(((NextToken.Logits) row).values())) {
            int[] path = search.path();
            keepTokens(promptTokens + path.length - 1);
            append(path[path.length - 1]);
        } else {
            search.result().tokens().forEach(this::emit);
            end();
        }
    }

    GeneratedText result(boolean complete) {
        return complete ? search.result() : new GeneratedText("", List.of(), GeneratedText.Finish.CANCELLED);
    }
}
