package computer.autonet.service.batch;

import computer.autonet.base.Amount;
import computer.autonet.base.Hash;
import computer.autonet.engine.batch.BatchPolicy;
import computer.autonet.ml.hub.ModelHub;
import computer.autonet.port.file.PathNames;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.terminal.CliException;
import computer.autonet.terminal.Session;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;

/**
 * Who buys a job, where, and within which limits.
 *
 * @param budget the most that one run spends; if empty, what the buyer's open tab has
 * @param providers if empty, any
 * @param check the share of rows to recompute, in millionths
 * @param market an id or its prefix; if empty, one is found or created at {@code court}, by default the network's own
 * @param journals the folder of the journals, if it is not the user's cache
 */
public record BatchOrder(
        Payer payer,
        Optional<Amount> budget,
        Optional<Amount> maxPrice,
        Set<Hash> providers,
        OptionalLong check,
        Optional<String> market,
        Optional<String> court,
        boolean keepGoing,
        long pieceMillis,
        Optional<Path> journals,
        Consent consent) {
    public static final long DEFAULT_PIECE_MILLIS = 10_000;

    public BatchOrder {
        if (pieceMillis < DEFAULT_PIECE_MILLIS / 100
                || pieceMillis > Duration.ofHours(1).toMillis()) {
            throw CliException.users("OPTIONS_INVALID", "the time of a piece is out of range", "give 100ms to 1h");
        }
    }

    /**
     * What the buyer accepts.
     *
     * @param upload that anyone may read the files of the function that the network lacks (BATCH-17)
     * @param uploadFlag the flag that gives this consent
     * @param sameAnswer that a job with choices goes on although its sample has one answer (BATCH-16)
     */
    public record Consent(BooleanSupplier upload, String uploadFlag, boolean sameAnswer) {
        /** For a job whose function is public, or whose caller has checked the consent. */
        public static final Consent DEFAULT = new Consent(() -> true, "", false);

        public static Consent ofProgram(boolean publishProgram) {
            return new Consent(() -> publishProgram, "--publish-program", false);
        }

        /** A model that may be private needs {@code publishModel}. */
        public static Consent of(Optional<String> model, boolean publishModel, boolean sameAnswer) {
            return new Consent(
                    () -> publishModel || model.filter(Consent::mayBePrivate).isEmpty(), "--publish-model", sameAnswer);
        }

        /** A trained model may also be an archive. */
        private static boolean mayBePrivate(String model) {
            return PathNames.existing(model).isPresent()
                    || new ModelHub(System.getenv(), note -> {}).mayBePrivate(model);
        }
    }

    /** The key that signs, the account that pays, and the command that makes a lock in that account. */
    public record Payer(SigningKey key, Hash owner, BiFunction<Session, AccountCommand.Lock, AccountCommand> locking) {
        public static Payer of(SigningKey key) {
            return new Payer(key, key.identity().address(), (session, lock) -> lock);
        }
    }

    /** The one place that decides which kind of market a job uses. Its budget is zero until a tab has funds. */
    BatchPolicy policy(SoldWork work) {
        BatchPolicy.Market kind =
                work.function().isPresent() ? BatchPolicy.Market.FUNCTION : BatchPolicy.Market.PROJECT;
        return new BatchPolicy(
                Amount.ZERO, maxPrice, kind, Optional.empty(), check, keepGoing, pieceMillis, work.modelMillis());
    }

    public BatchOrder withConsent(Consent given) {
        return new BatchOrder(
                payer, budget, maxPrice, providers, check, market, court, keepGoing, pieceMillis, journals, given);
    }

    public BatchOrder withBudget(Amount amount) {
        return new BatchOrder(
                payer,
                Optional.of(amount),
                maxPrice,
                providers,
                check,
                market,
                court,
                keepGoing,
                pieceMillis,
                journals,
                consent);
    }

    public long share() {
        return check.orElse(BatchPolicy.DEFAULT_CHECK);
    }
}
