package computer.autonet.ml.data.template;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;

/** The variables, output and remaining budget of one rendering. */
final class TemplateScope {
    private final Deque<Map<String, Object>> frames = new ArrayDeque<>();
    private final StringBuilder output = new StringBuilder();
    private long budget;

    TemplateScope(long budget) {
        this.budget = budget;
        frames.push(new HashMap<>());
    }

    /** Pays for operations, characters or list elements, before they are computed. */
    void charge(long cost) {
        budget -= cost;
        if (budget < 0) {
            throw ChatTemplate.unsupported("too much work to do for this chat");
        }
    }

    Object get(String name) {
        for (Map<String, Object> frame : frames) {
            Object value = frame.get(name);
            if (value != null) {
                return value;
            }
        }
        return TemplateValues.Absent.UNDEFINED;
    }

    void set(String name, Object value) {
        frames.element().put(name, value);
    }

    /** Runs a loop's body, whose assignments do not outlive it. */
    void nested(Map<String, Object> variables, Consumer<TemplateScope> body) {
        charge(1);
        frames.push(new HashMap<>(variables));
        body.accept(this);
        frames.pop();
    }

    void write(String text) {
        charge(1L + text.length());
        output.append(text);
    }

    String output() {
        return output.toString();
    }
}
