package computer.autonet.service.train;

import computer.autonet.support.UserError;
import java.util.Set;

/** The options that a member of a federation may give. */
final class MemberOptions {
    /** A list of what is allowed, so that a later flag is never silently ignored. */
    private static final Set<TrainOption<?>> ALLOWED = Set.of(
            TrainOption.FEDERATION,
            TrainOption.DATA,
            TrainOption.AS,
            TrainOption.OUT,
            TrainOption.TEST,
            TrainOption.DATA_DIR,
            TrainOption.THREADS,
            TrainOption.GATEWAY,
            TrainOption.KEYSTORE,
            TrainOption.ENCODING,
            TrainOption.SHEET,
            TrainOption.DECIMAL,
            TrainOption.DATE_ORDER);

    /** Flags that have a setting of the same name in the study file. */
    private static final Set<TrainOption<?>> SETTINGS = Set.of(
            TrainOption.LABEL,
            TrainOption.TEXT,
            TrainOption.MODEL,
            TrainOption.IGNORE,
            TrainOption.CATEGORICAL,
            TrainOption.LORA,
            TrainOption.ROUNDS,
            TrainOption.STEPS);

    private MemberOptions() {}

    /** Refuses each flag that has no meaning for a member, by name. */
    static void check(TrainSettings settings) {
        for (TrainOption<?> option : settings.given()) {
            String flag = option.flag();
            if (SETTINGS.contains(option)) {
                throw new UserError(
                        "FLAG_INVALID",
                        flag + " cannot be used with --federation, because all members must agree on it",
                        "write " + flag.substring(2) + "=... in the study file instead");
            }
            if (!ALLOWED.contains(option)) {
                throw new UserError(
                        "FLAG_INVALID",
                        flag + " cannot be used with --federation",
                        "remove it: the study file decides the training, nobody is paid, and the same command resumes");
            }
        }
        boolean hasData = settings.has(TrainOption.DATA);
        boolean hasGateway = settings.has(TrainOption.GATEWAY);
        if (!hasData || !hasGateway || !settings.has(TrainOption.AS)) {
            throw new UserError(
                    "FLAG_MISSING",
                    "--federation needs " + (!hasData ? "your data" : !hasGateway ? "--gateway" : "--as"),
                    "write train DATA --federation FILE --gateway HOST:PORT --as NAME, or --profile NAME for both");
        }
    }
}
