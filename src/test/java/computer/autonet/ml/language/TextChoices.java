package computer.autonet.ml.language;

import computer.autonet.port.language.OutputGrammar;
import java.nio.charset.StandardCharsets;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The grammar of a list of texts. A generation ends at the first token that completes one of them. */
public final class TextChoices implements OutputGrammar, OutputGrammar.Automaton {
    private final Map<Long, Integer> transitions = new HashMap<>();
    private final BitSet complete = new BitSet();

    public TextChoices(List<String> texts) {
        for (String text : texts) {
            int state = START;
            for (byte each : text.getBytes(StandardCharsets.UTF_8)) {
                int fresh = transitions.size() + 1;
                state = transitions.computeIfAbsent(key(state, Byte.toUnsignedInt(each)), unused -> fresh);
            }
            complete.set(state);
        }
    }

    private static long key(int state, int unsignedByte) {
        return ((long) state << Byte.SIZE) | unsignedByte;
    }

    @Override
    public Automaton newAutomaton() {
        return this;
    }

    @Override
    public int next(int state, int unsignedByte) {
        return transitions.getOrDefault(key(state, unsignedByte), REJECTED);
    }

    @Override
    public boolean mayEnd(int state) {
        return false;
    }

    @Override
    public boolean mustEnd(int state) {
        return complete.get(state);
    }
}
