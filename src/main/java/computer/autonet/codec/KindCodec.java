package computer.autonet.codec;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import computer.autonet.base.BlobId;
import computer.autonet.base.Bytes;
import computer.autonet.base.DeclaredKind;
import computer.autonet.base.Hash;
import computer.autonet.base.Kind;
import computer.autonet.protocol.genesis.Genesis;
import computer.autonet.protocol.law.LawSchedule;
import computer.autonet.protocol.process.Admission;
import computer.autonet.protocol.process.ByVersion;
import computer.autonet.protocol.process.Command;
import computer.autonet.protocol.process.Event;
import computer.autonet.protocol.process.Existence;
import computer.autonet.protocol.process.Guard;
import computer.autonet.protocol.process.Kernel;
import computer.autonet.protocol.process.Rules;
import computer.autonet.protocol.process.RulesFeature;
import computer.autonet.v1.AnyCommand;
import computer.autonet.v1.AnyEvent;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;

/** A kind for code that handles all kinds alike: runs its rules, and reads and writes its states, commands and events. */
public final class KindCodec<S, C extends Command, E extends Event> {
    /** Each is built at its first use: a short command reads one or two kinds. */
    private static final Map<Kind, KindCodec<?, ?, ?>> BUILT = new ConcurrentHashMap<>();

    /** All kinds, for what concerns more than one. */
    private static final class All {
        static final List<KindCodec<?, ?, ?>> CODECS = new ArrayList<>();

        /** Those that take the data items of another protocol, by its name. */
        static final Map<String, KindCodec<?, ?, ?>> BY_PROTOCOL = new HashMap<>();

        static {
            for (Kind kind : Kind.all()) {
                KindCodec<?, ?, ?> codec = of(kind);
                CODECS.add(codec);
                if (codec.admission instanceof Admission.ByItem items
                        && (items.protocol().equals(computer.autonet.protocol.message.Message.PROTOCOL)
                                || BY_PROTOCOL.put(items.protocol(), codec) != null)) {
                    throw new IllegalStateException("the data items of protocol '" + items.protocol()
                            + "' have a kind already: let " + kind + " take another's");
                }
            }
        }
    }

    private final Kind kind;
    private final Existence existence;
    private final Admission admission;
    private final ByVersion<Rules<S, C, E>> rules;
    private final StateForm<S> states;
    private final Vocabulary<C> commands;
    private final Vocabulary<E> events;
    private final Function<E, List<BlobId>> blobs;
    private final Function<S, List<BlobId>> blobsInUse;
    private final BiFunction<S, C, Optional<Hash>> votedDigest;

    private KindCodec(KindDefinition<S, C, E> definition) {
        this.kind = definition.kind();
        this.existence = definition.existence();
        this.admission = definition.admission();
        this.rules = definition.rules();
        this.states = definition.states();
        this.commands = definition.commands();
        this.events = definition.events();
        this.blobs = definition::blobs;
        this.blobsInUse = definition::blobsInUse;
        this.votedDigest = definition::votedDigest;
        if (admission instanceof Admission.ByItem items && !commands.names().contains(items.action())) {
            throw new IllegalStateException("a " + kind + " takes data items as '" + items.action()
                    + "', which is none of its commands: name one of " + commands.names());
        }
        if (rules.at(1).kind() != kind) {
            throw new IllegalStateException("the definition of " + kind + " has the rules of "
                    + rules.at(1).kind() + ": give it rules whose kind() is " + kind);
        }
    }

    private static KindCodec<?, ?, ?> load(Kind kind) {
        try {
            return new KindCodec<>(definition(kind));
        } catch (IllegalStateException e) {
            throw new UnfitKindException(kind, e);
        }
    }

    private static KindDefinition<?, ?, ?> definition(Kind kind) {
        for (DeclaredKind declared : ServiceLoader.load(DeclaredKind.class, KindCodec.class.getClassLoader())) {
            if (declared.kind() == kind && declared instanceof KindDefinition<?, ?, ?> definition) {
                return definition;
            }
        }
        throw new IllegalStateException(
                kind + " is declared without rules and codec: let its class implement codec.KindDefinition");
    }

    /**
     * Has every kind looked at now: a node without processes of an unfit one would end only when the first is founded.
     *
     * @throws ExceptionInInitializerError because of an {@link UnfitKindException}
     */
    public static void requireComplete() {
        All.CODECS.forEach(Objects::requireNonNull);
    }

    public static KindCodec<?, ?, ?> of(Kind kind) {
        KindCodec<?, ?, ?> known = BUILT.get(kind);
        if (known != null) {
            return known;
        }
        if (!Kind.all().contains(kind)) {
            throw new IllegalStateException(kind + " is not declared: name its KindDefinition in"
                    + " META-INF/services/computer.autonet.base.DeclaredKind");
        }
        synchronized (KindCodec.class) {
            KindCodec<?, ?, ?> codec = BUILT.get(kind);
            if (codec == null) {
                codec = load(kind);
                BUILT.put(kind, codec);
            }
            return codec;
        }
    }

    /** The codec of the kind that a command belongs to. */
    static KindCodec<?, ?, ?> ofCommand(Command command) {
        for (Kind kind : Kind.all()) {
            KindCodec<?, ?, ?> codec = of(kind);
            if (codec.commands.type().isInstance(command)) {
                return codec;
            }
        }
        throw new IllegalStateException(command.getClass() + " is no kind's command");
    }

    /** The same, without building the codecs of other kinds if it is the likely one's. */
    static KindCodec<?, ?, ?> ofCommand(Command command, Kind likely) {
        KindCodec<?, ?, ?> codec = of(likely);
        return codec.commands.type().isInstance(command) ? codec : ofCommand(command);
    }

    /** The kind that takes the data items of a protocol, if one does. */
    static Optional<KindCodec<?, ?, ?>> ofProtocol(String protocol) {
        return protocol.equals(computer.autonet.protocol.message.Message.PROTOCOL)
                ? Optional.empty()
                : Optional.ofNullable(All.BY_PROTOCOL.get(protocol));
    }

    /** The latest supported rules version. A plugin may declare a later one than the built-in kinds have. */
    static int latestRules() {
        return All.CODECS.stream()
                .mapToInt(codec -> codec.rules.latest())
                .reduce(RulesFeature.LATEST_VERSION, Math::max);
    }

    public Kind kind() {
        return kind;
    }

    public Existence existence() {
        return existence;
    }

    public Vocabulary<C> commands() {
        return commands;
    }

    public Vocabulary<E> events() {
        return events;
    }

    /** How signed messages are applied once. */
    public Admission admission() {
        return admission;
    }

    /** The blobs that an event of this kind names (AUDIT-06). */
    public List<BlobId> blobs(Event event) {
        return blobs.apply(events.type().cast(event));
    }

    /** See {@link KindDefinition#blobsInUse}. */
    @SuppressWarnings("unchecked") // a process holds a state of its own kind
    public List<BlobId> blobsInUse(Object state) {
        return blobsInUse.apply((S) state);
    }

    /** @throws UnknownVersionException if the network is under versions that this program does not have */
    public Kernel<S, C, E> kernel(Genesis genesis, Supplier<LawSchedule> laws, Guard guard) {
        genesis.law().changed().forEach(KnownVersions::require);
        return new Kernel<>(
                rules, commands.type(), events.type(), genesis, laws, guard, KindCodec::action, admission, votedDigest);
    }

    /** For a network that never changed its law, and for followers of a log, which names its laws itself. */
    public Kernel<S, C, E> kernel(Genesis genesis, Guard guard) {
        var unchanged = LawSchedule.unchanged(genesis.law());
        return kernel(genesis, () -> unchanged, guard);
    }

    /** A state as its message, such as {@code autonet.v1.TaskState}. */
    @SuppressWarnings("unchecked") // a process holds a state of its own kind
    public Message stateToProto(Object state) {
        return states.write((S) state);
    }

    Descriptor stateType() {
        return states.prototype().getDescriptorForType();
    }

    /** A state without its tables, which are added to the list. */
    @SuppressWarnings("unchecked") // a process holds a state of its own kind
    Message stateApart(Object state, List<StateTable<?, ?>> tables) {
        return states.writeApart((S) state, tables);
    }

    /** @throws CodecException if the message is not the canonical form of a state */
    public S stateFromProto(Message state) {
        return states.read(state);
    }

    Message parseState(byte[] bytes) {
        try {
            return ProtoParser.parse(states.prototype().getParserForType(), bytes);
        } catch (InvalidProtocolBufferException e) {
            throw new CodecException("no protobuf of a " + kind.label() + " state", e);
        }
    }

    /** The name of a command in the tag Action, and in refusals: that of its message. */
    public static String action(Command command) {
        return ofCommand(command).actionOf(command);
    }

    String actionOf(Command command) {
        return commands.name(commands.type().cast(command));
    }

    /** A command as the body of a signed message: the variant's own message. */
    public static Bytes body(Command command) {
        return ofCommand(command).bodyOf(command);
    }

    Bytes bodyOf(Command command) {
        return commands.body(commands.type().cast(command));
    }

    /**
     * The command that an action and its body name; nothing if this kind knows no such action.
     *
     * @throws CodecException if the body is malformed
     */
    public Optional<C> command(String action, Bytes body) {
        return commands.read(action, body);
    }

    /** A command of whatever kind as it is stored. */
    static AnyCommand anyCommand(Command command) {
        KindCodec<?, ?, ?> codec = ofCommand(command);
        return AnyCommand.newBuilder()
                .setKind(codec.kind.number())
                .setAction(codec.actionOf(command))
                .setBody(Ids.bytes(codec.bodyOf(command)))
                .build();
    }

    /**
     * @throws UnknownActionException if this program has no such kind, or the kind no such action
     * @throws CodecException if the body is malformed
     */
    static Command command(AnyCommand any) {
        RecordMapper.requireKnown(any);
        Kind kind = Kind.ofNumber(any.getKind()).orElseThrow(() -> UnknownActionException.kind(any.getKind()));
        return of(kind).command(any.getAction(), Ids.bytes(any.getBody()))
                .<Command>map(command -> command)
                .orElseThrow(() -> UnknownActionException.action(kind, any.getAction()));
    }

    /** An event of this kind as it is stored. */
    AnyEvent anyEvent(Event event) {
        E own = events.type().cast(event);
        return AnyEvent.newBuilder()
                .setName(events.name(own))
                .setBody(Ids.bytes(events.body(own)))
                .build();
    }

    /** @throws CodecException if it is no event of this kind */
    E event(AnyEvent any) {
        RecordMapper.requireKnown(any);
        return events.read(any.getName(), Ids.bytes(any.getBody()))
                .orElseThrow(() ->
                        new CodecException("nothing called '" + any.getName() + "' happens to a " + kind.label()));
    }
}
