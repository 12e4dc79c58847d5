package computer.autonet.port.training;

import java.util.Comparator;
import java.util.List;
import java.util.ServiceLoader;

/** Caches the search for model families, which reads every jar. */
final class FamilyProviders {
    private static List<ServiceLoader.Provider<ModelFamily>> found = List.of();

    private FamilyProviders() {}

    static synchronized List<ServiceLoader.Provider<ModelFamily>> all() {
        if (found.isEmpty()) {
            found = ServiceLoader.load(ModelFamily.class, ModelFamily.class.getClassLoader()).stream()
                    .sorted(Comparator.comparing(
                            provider -> !provider.type().getName().startsWith("computer.autonet.ml.")))
                    .toList();
        }
        return found;
    }
}
