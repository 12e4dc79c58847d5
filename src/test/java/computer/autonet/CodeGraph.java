package computer.autonet;

import computer.autonet.base.Tables;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.commons.MethodRemapper;
import org.objectweb.asm.commons.Remapper;
import org.objectweb.asm.tree.AnnotationNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldNode;
import org.objectweb.asm.tree.MethodNode;

/**
 * The references between compiled classes and their members. A class is named {@code a/B}, a field {@code a/B#name} and a method
 * {@code a/B#name(I)V}. In doubt, a member counts as reachable.
 */
final class CodeGraph {
    /** Members that the JVM or a library finds by name. */
    private static final Pattern IMPLICIT = Pattern.compile(
            "<(cl)?init>\\(\\)V|serialVersionUID|(values|valueOf|readResolve|writeReplace|readObject|writeObject)\\(.*");

    private final Map<String, List<String>> parents = new HashMap<>();

    /** The access flags of each class's members. */
    private final Map<String, Map<String, Integer>> members = new HashMap<>();

    private final Map<String, Set<String>> uses = new HashMap<>();
    private final Map<String, Set<String>> libraryMethods = new HashMap<>();
    private final Set<String> constants = new HashSet<>();

    /** Returns the name of the class. */
    String add(byte[] classFile) {
        var type = new ClassNode();
        new ClassReader(classFile).accept(type, ClassReader.SKIP_DEBUG | ClassReader.SKIP_FRAMES);
        parents.put(
                type.name,
                Stream.concat(Stream.of(type.superName), type.interfaces.stream())
                        .toList());
        members.put(type.name, new HashMap<>());
        usedBy(type.name).addAll(Tables.at(parents, type.name));
        usedBy(type.name).add(type.name.replaceFirst("\\$[^$]*$", ""));
        annotationValue(type.name, type.visibleAnnotations);
        for (FieldNode field : type.fields) {
            String id = declare(type, field.name, field.access, field.visibleAnnotations);
            new References(id).mapSignature(Objects.requireNonNullElse(field.signature, field.desc), true);
            if (field.value != null) {
                constants.add(id);
            }
        }
        for (MethodNode method : type.methods) {
            String id = declare(type, method.name + method.desc, method.access, method.visibleAnnotations);
            if (method.visibleParameterAnnotations != null) {
                annotationValue(id, Arrays.asList(method.visibleParameterAnnotations));
            }
            var references = new References(id);
            references.mapSignature(Objects.requireNonNullElse(method.signature, method.desc), false);
            method.accept(new MethodRemapper(null, references) {
                @Override
                public void visitFieldInsn(int opcode, String owner, String name, String descriptor) {
                    if (opcode == Opcodes.GETFIELD || opcode == Opcodes.GETSTATIC) {
                        super.visitFieldInsn(opcode, owner, name, descriptor);
                    }
                }
            });
        }
        if (type.recordComponents != null) {
            // Codecs read and build records by reflection.
            type.recordComponents.forEach(
                    part -> usedBy(type.name).add(type.name + "#" + part.name + "()" + part.descriptor));
            usedBy(type.name)
                    .add(type.recordComponents.stream()
                            .map(part -> part.descriptor)
                            .collect(Collectors.joining("", type.name + "#<init>(", ")V")));
        }
        return type.name;
    }

    private String declare(ClassNode type, String member, int access, @Nullable List<AnnotationNode> annotations) {
        String id = type.name + "#" + member;
        Tables.at(members, type.name).put(member, access);
        usedBy(id).add(type.name);
        annotationValue(id, annotations);
        if (annotations != null || IMPLICIT.matcher(member).matches()) {
            usedBy(type.name).add(id);
        }
        return id;
    }

    private void annotationValue(String user, @Nullable Object value) {
        if (value instanceof List<?> values) {
            values.forEach(each -> annotationValue(user, each));
        } else if (value instanceof AnnotationNode annotation) {
            annotationValue(user, Type.getType(annotation.desc));
            annotationValue(user, annotation.values);
        } else if (value instanceof Type type) {
            usedBy(user).add(type.getInternalName());
        }
    }

    private Set<String> usedBy(String id) {
        return uses.computeIfAbsent(id, any -> new HashSet<>());
    }

    /** Notes every name that it is asked to map. */
    private final class References extends Remapper {
        private final Set<String> used;

        References(String user) {
            super(Opcodes.ASM9);
            used = usedBy(user);
        }

        @Override
        public String map(String type) {
            if (type.startsWith("computer/")) {
                used.add(type);
            }
            return type;
        }

        @Override
        public String mapMethodName(String owner, String name, String descriptor) {
            if (owner.startsWith("computer/")) {
                used.add(owner + "#" + name + descriptor);
            }
            return name;
        }

        @Override
        public String mapFieldName(String owner, String name, String descriptor) {
            return mapMethodName(owner, name, "");
        }
    }

    /** The fields whose uses the compiler inlines, so that class files do not show them. */
    Set<String> constants() {
        return constants;
    }

    /** A class, and those of its members whose access flags match. */
    Stream<String> withMembers(String type, IntPredicate access) {
        return Stream.concat(
                Stream.of(type),
                members.getOrDefault(type, Map.of()).entrySet().stream()
                        .filter(member -> access.test(member.getValue()))
                        .map(member -> type + "#" + member.getKey()));
    }

    /** A class and its ancestors, up to the first ones that belong to libraries. */
    Stream<String> lineage(String type) {
        return Stream.concat(
                Stream.of(type), parents.getOrDefault(type, List.of()).stream().flatMap(this::lineage));
    }

    Set<String> reachableFrom(Collection<String> roots) {
        Set<String> reached = new HashSet<>();
        Map<String, Set<String>> called = new HashMap<>();
        Map<String, List<String>> subtypes = new HashMap<>();
        Deque<String> pending = new ArrayDeque<>(roots);
        while (!pending.isEmpty()) {
            String id = pending.pop();
            if (!reached.add(id)) {
                continue;
            }
            pending.addAll(uses.getOrDefault(id, Set.of()));
            int split = id.indexOf('#');
            if (split < 0 && members.containsKey(id)) {
                for (String ancestor : lineage(id).distinct().toList()) {
                    subtypes.computeIfAbsent(ancestor, any -> new ArrayList<>()).add(id);
                    Set<String> calls = members.containsKey(ancestor)
                            ? called.getOrDefault(ancestor, Set.of())
                            : libraryMethods.computeIfAbsent(ancestor, CodeGraph::methodsOfLibrary);
                    calls.forEach(member -> dispatch(id, member, pending));
                }
            } else if (split >= 0 && id.charAt(split + 1) != '<') {
                String owner = id.substring(0, split);
                String member = id.substring(split + 1);
                called.computeIfAbsent(owner, any -> new HashSet<>()).add(member);
                subtypes.getOrDefault(owner, List.of()).forEach(type -> dispatch(type, member, pending));
            }
        }
        return reached;
    }

    /** Adds each declaration of the member in the class and its ancestors. */
    private void dispatch(String type, String member, Deque<String> pending) {
        if (members.getOrDefault(type, Map.of()).containsKey(member)) {
            pending.add(type + "#" + member);
        }
        parents.getOrDefault(type, List.of()).forEach(parent -> dispatch(parent, member, pending));
    }

    /** A library may call any method that its own types declare. */
    private static Set<String> methodsOfLibrary(String name) {
        try {
            Class<?> type = Class.forName(name.replace('/', '.'), false, CodeGraph.class.getClassLoader());
            return Stream.concat(
                            Stream.of(type.getMethods()),
                            Stream.<Class<?>>iterate(type, Objects::nonNull, Class::getSuperclass)
                                    .flatMap(ancestor -> Stream.of(ancestor.getDeclaredMethods())))
                    .map(method -> method.getName() + Type.getMethodDescriptor(method))
                    .collect(Collectors.toSet());
        } catch (ClassNotFoundException e) {
            throw new IllegalStateException(name + " is not on the class path", e);
        }
    }
}
