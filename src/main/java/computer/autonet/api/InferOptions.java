package computer.autonet.api;

import computer.autonet.base.Amount;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.law.Law;
import computer.autonet.service.batch.BatchOrder;
import computer.autonet.service.batch.CacheSettings;
import computer.autonet.service.batch.EncoderSettings;
import computer.autonet.support.Cores;
import computer.autonet.support.UserError;
import computer.autonet.terminal.Parse;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The options of {@link Autonet#infer} and {@link Autonet#predict}, named after the flags of {@code infer}. Immutable. Amounts are in ATN. */
public final class InferOptions {
    /** The values after all changes. */
    static final class Values {
        Optional<String> model = Optional.empty();
        Optional<String> market = Optional.empty();
        Optional<String> court = Optional.empty();
        int round;
        Optional<RemoteNetwork> gateway = Optional.empty();
        Optional<SigningKey> buyer = Optional.empty();
        Optional<Amount> budget = Optional.empty();
        Optional<Amount> maxPrice = Optional.empty();
        Set<Hash> providers = Set.of();
        OptionalLong check = OptionalLong.empty();
        long pieceMillis = BatchOrder.DEFAULT_PIECE_MILLIS;
        Optional<Path> journal = Optional.empty();
        OptionalInt machines = OptionalInt.empty();
        int threads = Cores.DEFAULT_THREADS;
        boolean keepGoing;
        boolean publishModel;
        boolean allowSameAnswer;
        Optional<Boolean> receipts = Optional.empty();
        boolean embed;
        boolean probabilities;
        PredictOptions predict = PredictOptions.defaults();
        Optional<String> template = Optional.empty();
        List<String> choices = List.of();
        final Map<String, String> descriptions = new HashMap<>();
        Optional<String> schema = Optional.empty();
        EncoderSettings encoder = EncoderSettings.DEFAULTS;
        CacheSettings cache = CacheSettings.DEFAULTS;
    }

    final Path input;
    final Path out;
    final Values values = new Values();
    private final List<Consumer<Values>> changes;

    private InferOptions(Path input, Path out, List<Consumer<Values>> changes) {
        this.input = input;
        this.out = out;
        this.changes = changes;
        changes.forEach(change -> change.accept(values));
    }

    /** Reads {@code input}, and writes the results to {@code out}: CSV, unless it ends in .parquet, .npy or .jsonl. */
    public static InferOptions of(Path input, Path out) {
        return new InferOptions(input, out, List.of());
    }

    /** A Hugging Face name or folder, the id of a published base, or a project. On this machine, also a trained model's folder. */
    public InferOptions model(String name) {
        return with(next -> next.model = Optional.of(name));
    }

    /** Allows the upload of a {@link #model} from a folder, which anyone can then download. */
    public InferOptions publishModel(boolean enabled) {
        return with(next -> next.publishModel = enabled);
    }

    /** Buys at this market, instead of finding or creating one for a {@link #model}. */
    public InferOptions market(String id) {
        return with(next -> next.market = Optional.of(id));
    }

    /** Default: the network's own. */
    public InferOptions court(String id) {
        return with(next -> next.court = Optional.of(id));
    }

    /** A project's round. Default: the best. */
    public InferOptions round(int number) {
        return with(next -> next.round = number);
    }

    public InferOptions gateway(RemoteNetwork network) {
        return with(next -> next.gateway = Optional.of(network));
    }

    /** The key that signs and pays, such as one from {@link Keyring#signer}. */
    public InferOptions as(SigningKey key) {
        return with(next -> next.buyer = Optional.of(key));
    }

    /** The most that one call spends. */
    public InferOptions budget(BigDecimal amount) {
        return with(next -> next.budget = Optional.of(Parse.amount(amount.toPlainString())));
    }

    /** Per input or token. Default: less than twice the lowest price, and without {@link #market} and {@link #providers} at most ten times the usual one. */
    public InferOptions maxPrice(BigDecimal amount) {
        return with(next -> next.maxPrice = Optional.of(Parse.amount(amount.toPlainString())));
    }

    /** The only providers that may read the rows. */
    public InferOptions providers(Identity... allowed) {
        Set<Hash> addresses = Stream.of(allowed).map(Identity::address).collect(Collectors.toSet());
        return with(next -> next.providers = addresses);
    }

    /** The share of the rows to recompute, from 0 to 1. Default: 30 to 300 rows of each provider, whatever the job's size. */
    public InferOptions check(double share) {
        return with(next -> {
            require(share >= 0 && share <= 1, "check is " + share, "give 0 to 1");
            next.check = OptionalLong.of(Math.round(share * Law.WHOLE));
        });
    }

    /** How long a provider should work on one request. Default: ten seconds. */
    public InferOptions pieceTime(Duration time) {
        return with(next -> next.pieceMillis = time.toMillis());
    }

    /** Where paid answers are kept until the job is complete. Default: the user's cache. */
    public InferOptions journal(Path folder) {
        return with(next -> next.journal = Optional.of(folder));
    }

    /** The providers that an estimate assumes. */
    public InferOptions machines(int count) {
        return with(next -> next.machines = OptionalInt.of(positive("machines", count)));
    }

    /** For the checks, or for a run on this machine. */
    public InferOptions threads(int count) {
        return with(next -> next.threads = positive("threads", count));
    }

    /** Gives a bad row an error in its own output line. */
    public InferOptions keepGoing(boolean enabled) {
        return with(next -> next.keepGoing = enabled);
    }

    /** Writes embeddings, also if the model classifies. */
    public InferOptions embed(boolean enabled) {
        return with(next -> next.embed = enabled);
    }

    /** Adds a column for each class. */
    public InferOptions probabilities(boolean enabled) {
        return with(next -> next.probabilities = enabled);
    }

    /** Makes each row's prompt from this text, in which <code>{NAME}</code> stands for a column. */
    public InferOptions template(String text) {
        return with(next -> next.template = Optional.of(text));
    }

    /** Labels each row with one of these, by a language model or an embedding model. */
    public InferOptions choices(String... answers) {
        List<String> allowed = List.of(answers);
        return with(next -> next.choices = allowed);
    }

    /** Says what one of the {@link #choices} means. */
    public InferOptions describe(String choice, String description) {
        return with(next -> next.descriptions.put(choice, description));
    }

    /** Buys all rows, even if a sample of 100 has only one of the {@link #choices}. */
    public InferOptions allowSameAnswer(boolean enabled) {
        return with(next -> next.allowSameAnswer = enabled);
    }

    /** Receipts are saved beside the result by default. False saves none, and true also buys kept answers again that have none. */
    public InferOptions receipts(boolean wanted) {
        return with(next -> next.receipts = Optional.of(wanted));
    }

    /** Allows only answers of this JSON schema, whose fields become columns. */
    public InferOptions schema(String json) {
        return with(next -> next.schema = Optional.of(json));
    }

    /** The column with the first text of each pair. Default for a reranker: {@code query}. */
    public InferOptions query(String column) {
        return with(next -> next.encoder = next.encoder.withQuery(column));
    }

    /** Precedes each text to embed. Default: the model's default prompt. */
    public InferOptions prefix(String text) {
        return with(next -> next.encoder = next.encoder.withPrefix(text));
    }

    /** Keeps the first numbers of each vector. Default: the model's {@code truncate_dim}, or all. */
    public InferOptions dimensions(int count) {
        return with(next -> next.encoder = next.encoder.withDimensions(count));
    }

    /** Pretrained text encoders: accepts that only the start of a long text is read. Default: false. */
    public InferOptions truncate(boolean enabled) {
        return with(next -> next.encoder = next.encoder.withTruncate(enabled));
    }

    /** Splits a table's long cells into passages that the model reads whole, as documents always are. Each gets a row. */
    public InferOptions split() {
        return with(next -> next.encoder = next.encoder.withSplit(
                new EncoderSettings.Split(true, next.encoder.split().tokens())));
    }

    /** As {@link #split}, into passages of at most this many tokens. Default: as many as the model reads. */
    public InferOptions splitTokens(int count) {
        return with(
                next -> next.encoder = next.encoder.withSplit(new EncoderSettings.Split(true, OptionalInt.of(count))));
    }

    /** Lets a model with one score read each text alone, without a query. */
    public InferOptions noQuery() {
        return with(next -> next.encoder = next.encoder.withoutQuery());
    }

    /** Whether vectors are scaled to length 1. Default: true, unless the model is compared by dot product. */
    public InferOptions normalize(boolean enabled) {
        return with(next -> next.encoder = next.encoder.withNormalize(enabled));
    }

    /** Where answers are kept for later jobs. Default: beside a chosen {@link #journal}, or else in the user's cache. */
    public InferOptions cacheDir(Path folder) {
        return with(next -> next.cache = next.cache.in(folder));
    }

    /** The size of the kept answers, in GiB. With 0, this job neither reuses nor keeps any. Default: 2. */
    public InferOptions cacheGib(int size) {
        return with(next -> next.cache = next.cache.limitedTo(size));
    }

    /** How to read the file and to generate text. */
    public InferOptions predict(PredictOptions options) {
        return with(next -> {
            require(
                    options.details().equals(PredictOptions.defaults().details())
                            && options.computeEngine().engine().isExact(),
                    "explain, interval, threshold and the engine djl do not apply to a batch job",
                    "leave them out");
            next.predict = options;
        });
    }

    private InferOptions with(Consumer<Values> change) {
        return AutonetException.guard(() -> new InferOptions(
                input, out, Stream.concat(changes.stream(), Stream.of(change)).toList()));
    }

    private static int positive(String option, int count) {
        require(count > 0, option + " is " + count, "give 1 or more");
        return count;
    }

    static void require(boolean condition, String problem, String remedy) {
        if (!condition) {
            throw new UserError("OPTIONS_INVALID", problem, remedy);
        }
    }
}
