package computer.autonet.service.train.bounty;

import computer.autonet.protocol.task.BountyTerms;
import computer.autonet.service.train.OptionRules;
import computer.autonet.service.train.TrainOption;
import computer.autonet.service.train.TrainSettings;
import computer.autonet.support.UserError;
import computer.autonet.terminal.Parse;
import java.util.Map;
import java.util.Set;

/** Checks the options of {@code train --bounty}. Consent is asked for later, after the preview. */
public final class BountyOptions {
    /** A list of what is allowed, so that a later flag is never silently ignored. */
    private static final Set<TrainOption<?>> ALLOWED = Set.of(
            TrainOption.BOUNTY,
            TrainOption.JOINING_TIME,
            TrainOption.DATA,
            TrainOption.OUT,
            TrainOption.TEST,
            TrainOption.DATA_DIR,
            TrainOption.THREADS,
            TrainOption.LABEL,
            TrainOption.TEXT,
            TrainOption.TASK,
            TrainOption.IGNORE,
            TrainOption.CATEGORICAL,
            TrainOption.NUMERIC,
            TrainOption.DATE_ORDER,
            TrainOption.DECIMAL,
            TrainOption.ENCODING,
            TrainOption.SHEET,
            TrainOption.IMAGE_SIZE,
            TrainOption.MAX_TOKENS,
            TrainOption.MODEL,
            TrainOption.FROM,
            TrainOption.SEED,
            TrainOption.STEPS,
            TrainOption.ROUNDS,
            TrainOption.LEARNING_RATE,
            TrainOption.SOLVERS,
            TrainOption.COORDINATORS,
            TrainOption.NAME,
            TrainOption.AS,
            TrainOption.GATEWAY,
            TrainOption.KEYSTORE,
            TrainOption.PUBLISH_DATA,
            TrainOption.PUBLISH_MODEL,
            TrainOption.PHASE_SECONDS,
            TrainOption.WAIT_FOR_WORKERS,
            TrainOption.ESTIMATE);

    private static final Map<TrainOption<?>, String> REASONS = Map.of(
            TrainOption.BUDGET, "the bounty and its fees are the budget",
            TrainOption.DETACH, "this command supplies each round's test rows, so it must keep running",
            TrainOption.RESUME, "the original command continues a bounty, as does --resume without --bounty",
            TrainOption.MEMBER, "a bounty is public, and known partners can use --federation");

    private BountyOptions() {}

    public static void check(TrainSettings settings) {
        if (!settings.has(TrainOption.BOUNTY)) {
            if (settings.has(TrainOption.JOINING_TIME)) {
                throw new UserError("FLAG_INVALID", "--joining-time applies only to --bounty", "leave it out");
            }
            return;
        }
        for (TrainOption<?> option : settings.given()) {
            if (!ALLOWED.contains(option)) {
                throw new UserError(
                        "FLAG_INVALID",
                        option.flag() + " does not apply to --bounty",
                        "leave it out" + (REASONS.containsKey(option) ? ": " + REASONS.get(option) : ""));
            }
        }
        if (Parse.amount(settings.get(TrainOption.BOUNTY)).isZero()) {
            throw new UserError("FLAG_INVALID", "--bounty 0 pays nobody", "give a positive amount of ATN");
        }
        new OptionRules(settings).requireRange(TrainOption.ROUNDS, 1, BountyTerms.MAX_ROUNDS);
        if (!settings.has(TrainOption.ESTIMATE)
                && !(settings.has(TrainOption.GATEWAY) && settings.has(TrainOption.AS))) {
            throw new UserError(
                    "FLAG_MISSING",
                    "--bounty pays the holders of data on a network",
                    "give --profile, or --gateway and --as; --estimate previews it without them");
        }
    }
}
