package computer.autonet;

import java.lang.reflect.Modifier;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the types that docs/programming/library.md promises. Names are relative to the root package. */
final class PublicTypes {
    private static final String ROOT = "computer.autonet.";

    /** The types that the page names by package or by role. */
    private static final Pattern ENTRY_POINT = Pattern.compile(
            "api\\.[\\w.]+|client\\.(identity\\.|market\\.)?\\w+|protocol\\.\\w+\\.\\w+(Command|Event|State)");

    private static final List<String> FOR_PLUGINS = List.of(
            "base.DeclaredKind",
            "base.Tables",
            "codec.KindDefinition",
            "port.Evaluator",
            "port.training.ModelFamily",
            "process.host.Hosting",
            "protocol.process.Acts");

    /** Generated messages are left out. */
    private static final Pattern OWN_TYPE = Pattern.compile("computer\\.autonet\\.(?!v1\\.)([\\w.$]*\\w)");

    private PublicTypes() {}

    /** The entry points among these types, and the public types that their signatures mention, transitively. */
    static Set<String> among(Stream<String> types) throws ClassNotFoundException {
        Set<String> found = new TreeSet<>();
        Deque<String> pending = new ArrayDeque<>(FOR_PLUGINS);
        types.filter(ENTRY_POINT.asMatchPredicate()).forEach(pending::add);
        while (!pending.isEmpty()) {
            String name = pending.pop();
            Class<?> type = Class.forName(ROOT + name, false, PublicTypes.class.getClassLoader());
            if (Modifier.isPublic(type.getModifiers()) && found.add(name)) {
                signatures(type)
                        .flatMap(text -> OWN_TYPE.matcher(text).results())
                        .forEach(used -> pending.add(used.group(1)));
            }
        }
        return found;
    }

    private static Stream<String> signatures(Class<?> type) {
        return Stream.of(
                        Stream.ofNullable(type.getGenericSuperclass()).map(Object::toString),
                        Stream.of(type.getGenericInterfaces()).map(Object::toString),
                        Stream.of(type.getClasses()).map(Class::getName),
                        Stream.ofNullable(type.getPermittedSubclasses())
                                .flatMap(Stream::of)
                                .map(Class::getName),
                        Stream.of(type.getFields())
                                .map(field -> field.getGenericType().getTypeName()),
                        Stream.concat(Stream.of(type.getConstructors()), Stream.of(type.getMethods()))
                                .map(member -> member.toGenericString().replace("." + member.getName() + "(", "(")))
                .flatMap(Function.identity());
    }
}
