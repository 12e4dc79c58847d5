package computer.autonet.protocol.sim;

import computer.autonet.base.Amount;
import computer.autonet.base.Asset;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.codec.KindCodec;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.crypto.Ed25519Key;
import computer.autonet.protocol.message.DataItem;
import computer.autonet.protocol.message.Tag;
import computer.autonet.protocol.process.Code;
import computer.autonet.protocol.process.Command;
import computer.autonet.protocol.process.Refusal;
import computer.autonet.protocol.project.ProjectCommand;
import computer.autonet.protocol.task.TaskCommand;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** Commands of every kind with any values: extremes, and names that mean something. */
final class Gibberish {
    /** By number: every kind that is declared but those among the tests, which have no page in docs/spec. */
    static final List<Kind> KINDS = Kind.all().stream()
            .filter(kind -> !type(kind).getPackageName().startsWith("computer.autonet.toy"))
            .toList();

    private static final Map<Kind, Class<?>[]> PERMITTED = new ConcurrentHashMap<>();
    private static final Map<Class<?>, RecordComponent[]> COMPONENTS = new ConcurrentHashMap<>();

    /** What somebody else's protocol has people sign: something that founds, a message, and neither. */
    private static final List<DataItem> ITEMS = List.of(
            item(Optional.empty(), new Tag("Type", "Process"), new Tag("Module", "A".repeat(43))),
            item(Optional.of(Hash.digest("program")), new Tag("Type", "Message")),
            item(Optional.empty()));

    private final SplittableRandom random;
    private final List<Identity> identities;
    private List<ProcessId> processes = List.of();

    Gibberish(SplittableRandom random, List<Identity> identities) {
        this.random = random;
        this.identities = identities;
    }

    void knows(List<ProcessId> known) {
        processes = known;
    }

    private static DataItem item(Optional<Hash> target, Tag... tags) {
        return DataItem.sign(
                Ed25519Key.ofSeed(Hash.digest("anybody").toArray()),
                target,
                Optional.empty(),
                List.of(tags),
                Bytes.EMPTY);
    }

    Command command() {
        return commandOf(pick(KINDS));
    }

    private static Class<?> type(Kind kind) {
        return KindCodec.of(kind).commands().type();
    }

    /** The commands of a kind: the records of its sealed interface, or its only one. */
    static List<Class<?>> commands(Kind kind) {
        return records(type(kind)).toList();
    }

    private static Stream<Class<?>> records(Class<?> type) {
        return type.isSealed()
                ? Arrays.stream(type.getPermittedSubclasses()).flatMap(Gibberish::records)
                : Stream.of(type);
    }

    /** The compiler promises no order, and a seed must mean the same after every build. */
    private static Class<?>[] byName(Class<?>[] types) {
        Arrays.sort(types, Comparator.comparing(Class::getSimpleName));
        return types;
    }

    Command commandOf(Kind kind) {
        var types = PERMITTED.computeIfAbsent(kind, k -> byName(commands(k).toArray(Class<?>[]::new)));
        for (int attempt = 0; attempt < 20; attempt++) {
            try {
                return (Command) make(types[random.nextInt(types.length)]);
            } catch (IllegalArgumentException e) {
                // Some values are refused by the records themselves: no message with them can be decoded.
            }
        }
        return new AccountCommand.Withdraw(random.nextLong());
    }

    Refusal refusal() {
        return new Refusal(pick(Arrays.asList(Code.values())), "imagined", "wake up");
    }

    private <T> T pick(List<T> some) {
        return some.get(random.nextInt(some.size()));
    }

    private long number() {
        return switch (random.nextInt(6)) {
            case 0 -> Long.MAX_VALUE;
            case 1 -> Long.MIN_VALUE;
            case 2 -> -1;
            default -> random.nextInt(5);
        };
    }

    private Object make(Type type) {
        if (type instanceof ParameterizedType generic) {
            return container(generic);
        }
        Class<?> raw = (Class<?>) type;
        if (raw == long.class || raw == Long.class) {
            return number();
        } else if (raw == int.class || raw == Integer.class) {
            return (int) number();
        } else if (raw == boolean.class || raw == Boolean.class) {
            return random.nextBoolean();
        } else if (raw == String.class) {
            return pick(List.of("", "P1", " p2", "name", "solver", "x".repeat(5_000)));
        } else if (raw == Hash.class) {
            return random.nextBoolean() ? pick(identities).address() : Hash.digest("hash" + random.nextInt(3));
        } else if (raw == Identity.class) {
            return pick(identities);
        } else if (raw == ProcessId.class) {
            return pick(processes);
        } else if (raw == Command.class) {
            // What an account carries: mostly what it may, seldom anything, and never a command that carries one again.
            return random.nextInt(4) == 0 ? new TaskCommand.Commit(Hash.digest("carried")) : carried();
        } else if (raw == Bytes.class) {
            return Bytes.EMPTY;
        } else if (raw == Amount.class) {
            return pick(List.of(
                    Amount.ZERO,
                    Amount.ofTokens(random.nextInt(2_000)),
                    new Amount(BigInteger.ONE.shiftLeft(128).subtract(BigInteger.ONE))));
        } else if (raw == Asset.class) {
            return pick(List.of(Asset.ATN, World.GOLD, World.SILVER, new Asset(Hash.digest("unheard of"))));
        } else if (raw == DataItem.class) {
            return pick(ITEMS);
        } else if (raw.isEnum()) {
            return pick(Arrays.asList(raw.getEnumConstants()));
        }
        if (raw.isSealed()) {
            return make(pick(List.of(byName(raw.getPermittedSubclasses()))));
        }
        return record(raw);
    }

    private Command carried() {
        return random.nextBoolean()
                ? new ProjectCommand.Join(Optional.empty())
                : (Command) make(random.nextInt(3) == 0 ? ProjectCommand.Join.class : ProjectCommand.Found.class);
    }

    private Object container(ParameterizedType type) {
        Type[] of = type.getActualTypeArguments();
        int size = random.nextInt(4);
        if (type.getRawType() == Optional.class) {
            return size == 0 ? Optional.empty() : Optional.of(make(of[0]));
        } else if (type.getRawType() == SortedMap.class) {
            var map = new TreeMap<Object, Object>();
            for (int i = 0; i < size; i++) {
                map.put(make(of[0]), make(of[1]));
            }
            return map;
        }
        var list = new ArrayList<>();
        for (int i = 0; i < size; i++) {
            list.add(make(of[0]));
        }
        return list;
    }

    private Object record(Class<?> type) {
        try {
            RecordComponent[] components = COMPONENTS.computeIfAbsent(type, Class::getRecordComponents);
            var types = new Class<?>[components.length];
            var values = new Object[components.length];
            for (int i = 0; i < components.length; i++) {
                types[i] = components[i].getType();
                values[i] = make(components[i].getGenericType());
            }
            var constructor = type.getDeclaredConstructor(types);
            constructor.setAccessible(true);
            return constructor.newInstance(values);
        } catch (java.lang.reflect.InvocationTargetException e) {
            throw new IllegalArgumentException(e.getCause());
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(type + " cannot be made up", e);
        }
    }
}
