package computer.autonet.port;

import computer.autonet.base.BlobId;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceLoader;

/** The evaluators of this program, by what they compute. All its processes and audits share them. */
public final class Evaluators {
    private static final Map<String, Evaluator> ALL = new HashMap<>();

    static {
        for (Evaluator evaluator : ServiceLoader.load(Evaluator.class, Evaluators.class.getClassLoader())) {
            Evaluator other = ALL.put(evaluator.function(), evaluator);
            if (other != null) {
                throw new IllegalStateException("two evaluators are declared for '" + evaluator.function()
                        + "': leave one line in META-INF/services/" + Evaluator.class.getName());
            }
        }
    }

    private Evaluators() {}

    /** The id of a blob that comes with an evaluator; nothing if this program has none of that name. */
    public static Optional<BlobId> library(String name) {
        return ALL.values().stream()
                .flatMap(evaluator -> Optional.ofNullable(evaluator.library().get(name)).stream())
                .map(content -> BlobId.of(content.toArray()))
                .findFirst();
    }

    /** Whether a blob comes with an evaluator, so that nobody has to publish it. */
    public static boolean isBundled(BlobId blob) {
        return ALL.values().stream()
                .flatMap(evaluator -> evaluator.library().values().stream())
                .anyMatch(content -> BlobId.of(content.toArray()).equals(blob));
    }

    /** Gives each a folder of its own in this one ({@link Evaluator#keepIn}). */
    public static void keepIn(Path folder) {
        ALL.forEach((function, evaluator) -> evaluator.keepIn(folder.resolve(function)));
    }

    public static Optional<Evaluator> of(String function) {
        return Optional.ofNullable(ALL.get(function));
    }
}
