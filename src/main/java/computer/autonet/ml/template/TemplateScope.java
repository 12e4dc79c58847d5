package computer.autonet.ml.template;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** The variables, output and remaining budget of one rendering. */
final class TemplateScope {
    /** What a statement asks of its loop. */
    enum Jump {
        NONE,
        CONTINUE,
        BREAK
    }

    /** In blocks and tokens, each of which takes a few frames of the stack. Only recursive macros reach it. */
    private static final int MAX_NESTING = 800;

    private Deque<Map<String, Object>> frames = new ArrayDeque<>();
    private StringBuilder output = new StringBuilder();
    private long budget;
    private int nesting;
    private Jump jump = Jump.NONE;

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

    /** Counts the nesting of the evaluation: positive on entry, and negative on exit. */
    void descend(int levels) {
        nesting += levels;
        if (nesting > MAX_NESTING) {
            throw ChatTemplate.unsupported("macros that are nested too deeply");
        }
    }

    void jump(Jump kind) {
        jump = kind;
    }

    boolean isJumping() {
        return jump != Jump.NONE;
    }

    /** Ends an iteration, and returns whether it ended with {@code break}. */
    boolean endIteration() {
        boolean breaks = jump == Jump.BREAK;
        jump = Jump.NONE;
        return breaks;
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

    /** Runs a block, and returns its text instead of writing it. */
    String capture(Consumer<TemplateScope> body) {
        StringBuilder outer = output;
        output = new StringBuilder();
        nested(Map.of(), body);
        String text = output.toString();
        output = outer;
        return text;
    }

    /** Like {@link #capture}, for a macro, which sees the global variables but not its caller's. */
    String call(Consumer<TemplateScope> body) {
        Deque<Map<String, Object>> callers = frames;
        frames = new ArrayDeque<>(List.of(callers.getLast()));
        String text = capture(body);
        frames = callers;
        return text;
    }

    void write(String text) {
        charge(1L + text.length());
        output.append(text);
    }

    String output() {
        return output.toString();
    }
}
