package computer.autonet.lies;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/** What a step may do: the effects of two honest runs. A field in which they differ, such as a ciphertext, is random. */
final class HonestEffects {
    private record Allowed(Effect effect, Set<String> random) {
        SortedSet<String> violatedBy(Effect other) {
            SortedSet<String> paths = effect.differences(other);
            paths.removeAll(random);
            return paths;
        }
    }

    private final List<Allowed> allowed = new ArrayList<>();
    private final Map<String, Integer> applied;

    HonestEffects(Run first, Run second) {
        applied = first.applied();
        second.applied().forEach((label, count) -> applied.merge(label, count, Math::max));
        allow(first.effects(), second.effects());
        allow(second.effects(), first.effects());
    }

    private void allow(List<Effect> effects, List<Effect> twins) {
        for (Effect effect : effects) {
            assertThat(effect.fields()).as("the honest %s", effect.label()).doesNotContainEntry(Effect.LEAKS, true);
            allowed.add(new Allowed(
                    effect,
                    twins.stream()
                            .filter(twin -> twin.label().equals(effect.label()))
                            .map(effect::differences)
                            .min(Comparator.comparingInt(Set::size))
                            .orElseGet(TreeSet::new)));
        }
    }

    /** What a run has done beyond them, each as {@code LABEL: FIELD}, {@code LABEL: new}, {@code LABEL: repeated} or a leak. */
    SortedSet<String> exceededBy(Run run) {
        SortedSet<String> excess = new TreeSet<>();
        for (Effect effect : run.effects()) {
            if (Objects.equals(effect.fields().get(Effect.LEAKS), true)) {
                excess.add(Effect.LEAKS);
            }
            allowed.stream()
                    .filter(honest -> honest.effect().label().equals(effect.label()))
                    .<Set<String>>map(honest -> honest.violatedBy(effect))
                    .min(Comparator.comparingInt(Set::size))
                    .orElse(Set.of("new"))
                    .forEach(path -> excess.add(effect.label() + ": " + path));
        }
        run.applied().forEach((label, count) -> {
            if (count > applied.getOrDefault(label, 1)) {
                excess.add(label + ": repeated");
            }
        });
        return excess;
    }
}
