package computer.autonet.service.train.federation;

import computer.autonet.ml.folder.ModelFolder;
import computer.autonet.service.train.TrainOption;
import computer.autonet.service.train.TrainSettings;
import computer.autonet.support.UserError;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;

/** The options that a member of a federation may give. */
public final class MemberOptions {
    /** A member's own choices, which no other training has. */
    public static final List<TrainOption<?>> OWN = List.of(TrainOption.MAX_EPSILON, TrainOption.COHORT);

    /** A list of what is allowed, so that a later flag is never silently ignored. */
    private static final Set<TrainOption<?>> ALLOWED = Set.of(
            TrainOption.FEDERATION,
            TrainOption.DRY_RUN,
            TrainOption.FROM,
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
    public static void check(TrainSettings settings) {
        for (TrainOption<?> option : settings.given()) {
            String flag = option.flag();
            if (SETTINGS.contains(option)) {
                throw new UserError(
                        "FLAG_INVALID",
                        flag + " cannot be used with --federation, because all members must agree on it",
                        "write " + flag.substring(2) + "=... in the study file instead");
            }
            if (!ALLOWED.contains(option) && !OWN.contains(option)) {
                throw new UserError(
                        "FLAG_INVALID",
                        flag + " cannot be used with --federation",
                        "remove it: the study file decides the training, nobody is paid, and the same command resumes");
            }
        }
        boolean hasData = settings.has(TrainOption.DATA);
        boolean hasGateway = settings.has(TrainOption.GATEWAY);
        if (!hasData || (!settings.has(TrainOption.DRY_RUN) && (!hasGateway || !settings.has(TrainOption.AS)))) {
            throw new UserError(
                    "FLAG_MISSING",
                    "--federation needs " + (!hasData ? "your data" : !hasGateway ? "--gateway" : "--as"),
                    "write train DATA --federation FILE --gateway HOST:PORT --as NAME, or --profile NAME for both");
        }
        checkValues(settings);
        checkOut(settings);
    }

    private static void checkValues(TrainSettings settings) {
        double ceiling = settings.find(TrainOption.MAX_EPSILON).orElse(1.0);
        if (!Double.isFinite(ceiling) || ceiling <= 0) {
            throw new UserError(
                    "FLAG_INVALID", "--max-epsilon " + ceiling + " is out of range", "give a positive number");
        }
        if (settings.find(TrainOption.COHORT).filter(String::isBlank).isPresent()) {
            throw new UserError("FLAG_INVALID", "--cohort is empty", "give a name, or leave it out");
        }
    }

    private static void checkOut(TrainSettings settings) {
        Path out = settings.get(TrainOption.OUT);
        if (settings.has(TrainOption.DRY_RUN)) {
            return;
        }
        if (!settings.has(TrainOption.FROM)) {
            ModelFolder.requireWritable(out);
        } else if (ModelFolder.holdsModel(out)) {
            throw new UserError(
                    "FLAG_INVALID",
                    "an evaluation would replace the report of the model in " + out,
                    "name another folder with --out");
        } else if (!Files.isDirectory(out) || !Files.isWritable(out)) {
            ModelFolder.requireWritable(out);
        }
    }
}
