package computer.autonet.cli.node;

import static computer.autonet.cli.node.NetworkCommand.OWNER;

import com.typesafe.config.ConfigUtil;
import computer.autonet.base.Identity;
import computer.autonet.port.file.PathNames;
import computer.autonet.port.llm.LocalModel;
import computer.autonet.port.training.Quantization;
import computer.autonet.protocol.genesis.Genesis;
import computer.autonet.protocol.genesis.Judiciary;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.process.RulesFeature;
import computer.autonet.protocol.trial.CourtTerms;
import computer.autonet.support.UserError;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A new network's {@code --juror} and {@code --judges} (GEN-07).
 *
 * @param others the named jurors besides the owner, whose key does not exist yet
 * @param judge the name under which the model enlists; empty without judges
 * @param source where nodes find the judges' model; empty without judges
 */
record FirstCourts(List<Identity> others, boolean ownerSits, String judge, String source, Quantization quantization) {
    /** Checks the flags, and downloads nothing. */
    static FirstCourts of(List<String> jurors, boolean judges, Law law) {
        if ((judges || !jurors.isEmpty()) && !RulesFeature.REPLAYABLE_JUDGES.isEnacted(law)) {
            throw new UserError(
                    "FLAG_INVALID",
                    (judges ? "--judges" : "--juror") + " needs version 6 of the rules",
                    "leave out --law rules-version");
        }
        List<Identity> others = jurors.stream()
                .filter(juror -> !juror.equals(OWNER))
                .map(FirstCourts::address)
                .distinct()
                .toList();
        boolean ownerSits = jurors.contains(OWNER);
        if (others.size() + (ownerSits ? 1 : 0) > CourtTerms.MAX_NAMED_JURORS) {
            throw new UserError("FLAG_INVALID", "too many jurors", "name at most " + CourtTerms.MAX_NAMED_JURORS);
        }
        return new FirstCourts(others, ownerSits, "", "", Quantization.INT8);
    }

    private static Identity address(String juror) {
        try {
            return Identity.ofHex(juror);
        } catch (IllegalArgumentException e) {
            throw new UserError(
                    "FLAG_INVALID",
                    "--juror '" + juror + "' is no address",
                    "give owner, or the 64 digits that the juror's key create printed",
                    e);
        }
    }

    /** Downloads and hashes the model, if one is named. */
    FirstCourts withJudges(@Nullable String model, Quantization chosen, Consumer<String> progress) {
        if (model == null) {
            return this;
        }
        if (model.isBlank()) {
            throw new UserError("FLAG_INVALID", "--judges names no model", "give a Hugging Face name or a folder");
        }
        String name = enlistment(model, chosen, progress);
        return new FirstCourts(
                others,
                ownerSits,
                name,
                PathNames.isFolder(model)
                        ? Path.of(model).toAbsolutePath().normalize().toString()
                        : model,
                chosen);
    }

    static boolean isJudgeOf(Genesis genesis, String model, Quantization chosen, Consumer<String> progress) {
        return genesis.judgesCourt().isPresent()
                && genesis.judiciary().judge().equals(enlistment(model, chosen, progress));
    }

    private static String enlistment(String model, Quantization chosen, Consumer<String> progress) {
        try (LocalModel opened = LocalModel.open(model, chosen, 1, progress)) {
            return opened.enlistment().name();
        }
    }

    boolean namesOthers() {
        return !others.isEmpty();
    }

    Judiciary judiciary(Identity owner) {
        return new Judiciary(
                Stream.concat(others.stream(), Stream.of(owner).filter(any -> ownerSits))
                        .toList(),
                judge);
    }

    /** The lines for the nodes' settings. */
    List<String> settings(Genesis genesis) {
        return genesis.judgesCourt()
                .map(court -> List.of(
                        "# With auto, a node judges proposals, projects and reports with this model.",
                        "autonet.judge-courts = [\"" + court + "\"]",
                        "autonet.judge-model = " + ConfigUtil.quoteString(source),
                        "autonet.judge-quantize = " + quantization))
                .orElse(List.of());
    }
}
