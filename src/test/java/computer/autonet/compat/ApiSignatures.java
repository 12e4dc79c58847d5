package computer.autonet.compat;

import java.io.IOException;
import java.lang.reflect.Executable;
import java.lang.reflect.Member;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Lists public signatures as text. */
public final class ApiSignatures {
    private static final String ROOT = "computer.autonet.";

    /** Generated messages are left out: the proto files are checked instead. */
    private static final Pattern OWN_TYPE = Pattern.compile("~(?!v1\\.)([\\w.$]*\\w)");

    /** The source files of the types that docs/java-api.md names by package or by role. */
    private static final Pattern PUBLIC_SOURCE = Pattern.compile(
            "(api/(\\w+/)*\\w+|client/(identity/|market/)?\\w+|protocol/\\w+/\\w+(Command|Event|State))\\.java");

    private ApiSignatures() {}

    /** The types from which the public API is reached, besides those of earlier releases. */
    public static List<String> roots(Path sources) throws IOException {
        Path root = sources.resolve("computer/autonet");
        try (Stream<Path> files = Files.walk(root)) {
            return files.map(file -> root.relativize(file).toString().replace('\\', '/'))
                    .filter(PUBLIC_SOURCE.asMatchPredicate())
                    .map(file -> file.replace(".java", "").replace('/', '.'))
                    .toList();
        }
    }

    /** The types in a recorded list. */
    public static List<String> types(Path list) throws IOException {
        return Files.readAllLines(list).stream()
                .filter(line -> !line.startsWith(" "))
                .toList();
    }

    /** The signatures of these types, and of the public types that they mention, transitively. */
    public static SortedMap<String, SortedSet<String>> reachedFrom(List<String> roots) throws ClassNotFoundException {
        SortedMap<String, SortedSet<String>> api = new TreeMap<>();
        Deque<String> reached = new ArrayDeque<>(roots);
        while (!reached.isEmpty()) {
            String name = reached.pop();
            Class<?> type = load(name);
            if (Modifier.isPublic(type.getModifiers()) && !api.containsKey(name)) {
                SortedSet<String> signatures = of(type, false);
                api.put(name, signatures);
                OWN_TYPE.matcher(String.join(" ", signatures)).results().forEach(used -> reached.add(used.group(1)));
                Stream.concat(
                                Stream.of(type.getClasses()),
                                type.isSealed() ? Stream.of(type.getPermittedSubclasses()) : Stream.empty())
                        .map(Class::getName)
                        .filter(part -> part.startsWith(ROOT))
                        .forEach(part -> reached.add(part.substring(ROOT.length())));
            }
        }
        return api;
    }

    static Class<?> load(String name) throws ClassNotFoundException {
        return Class.forName(ROOT + name, false, ApiSignatures.class.getClassLoader());
    }

    /** One line for the type, each supertype and each public member. A tilde stands for the project's root package. */
    static SortedSet<String> of(Class<?> type, boolean inherited) {
        List<String> lines = new ArrayList<>();
        lines.add((Modifier.isPublic(type.getModifiers()) ? "public " : "")
                + (type.isInterface() ? "interface" : "class"));
        if (!type.isSealed() && !Modifier.isFinal(type.getModifiers())) {
            lines.add("extensible");
        }
        Stream.concat(Stream.ofNullable(type.getGenericSuperclass()), Stream.of(type.getGenericInterfaces()))
                .filter(parent -> !parent.equals(Object.class) && !parent.equals(Record.class))
                .forEach(parent -> lines.add("extends " + parent.getTypeName()));
        Stream.of(type.getConstructors()).forEach(constructor -> lines.add("new" + parameters(constructor)));
        Predicate<Member> listed = member -> !member.isSynthetic()
                && (inherited || member.getDeclaringClass().equals(type));
        Stream.of(type.getFields())
                .filter(listed)
                .forEach(field -> lines.add(declaration(field, field.getGenericType())));
        Stream.of(type.getMethods())
                .filter(listed)
                .filter(method -> !Set.of("equals", "hashCode", "toString").contains(method.getName()))
                .forEach(method -> lines.add(declaration(method, method.getGenericReturnType()) + parameters(method)));
        return lines.stream()
                .map(line -> line.replace(ROOT, "~").replaceAll("java\\.(lang|util)\\.(?=[A-Z])", ""))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static String declaration(Member member, Type type) {
        String modifiers = Modifier.toString(member.getModifiers() & (Modifier.STATIC | Modifier.ABSTRACT));
        return (modifiers + " " + type.getTypeName() + " " + member.getName()).strip();
    }

    private static String parameters(Executable executable) {
        Type[] thrown = executable.getGenericExceptionTypes();
        return "(" + names(executable.getGenericParameterTypes()) + (executable.isVarArgs() ? "...)" : ")")
                + (thrown.length == 0 ? "" : " throws " + names(thrown));
    }

    private static String names(Type[] types) {
        return Stream.of(types).map(Type::getTypeName).collect(Collectors.joining(", "));
    }
}
