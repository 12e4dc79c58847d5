package computer.autonet.ml.folder;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Locale;
import java.util.Optional;

/**
 * The predicate of a model's record (PROV-01).
 *
 * @param training what is needed to repeat the training; present exactly if the origin has no obstacle
 */
public record Provenance(Origin origin, Optional<JsonNode> training) {
    /** Where a model folder comes from. */
    public enum Origin {
        LOCAL(
                "Trained with Autonet on one machine. No independent party checked the training, and its pay is in test tokens.",
                ""),
        NETWORK(
                "Trained on an Autonet network. The recipe says how much of the training its participants replayed.",
                ""),
        FEDERATION(
                "Trained by a federation with Autonet.",
                "a federation trained it, whose members keep their rows and seeds private"),
        SOLVER_DATA(
                "Trained on an Autonet network, with data that the solvers supplied.",
                "its solvers trained on their own data, so no single file gives this model"),
        DOWNLOAD(
                "Downloaded from an Autonet network.",
                "it was downloaded from a network, which does not know the data files or how they were read"),
        BOUNTY_OWNER(
                "Trained with Autonet on a bounty's test rows alone, because the holders' model was worse.",
                "a bounty's owner trained it on the test rows, outside the bounty's rounds");

        private final String introduction;
        private final String obstacle;

        Origin(String introduction, String obstacle) {
            this.introduction = introduction;
            this.obstacle = obstacle;
        }

        /** The name in a record. */
        public String label() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }

        String introduction() {
            return introduction;
        }

        /** PROV-06: why such a model cannot be trained again; empty if it can. */
        public Optional<String> obstacle() {
            return Optional.of(obstacle).filter(text -> !text.isEmpty());
        }
    }

    /** For a model that cannot be trained again. */
    public static Provenance of(Origin origin) {
        return new Provenance(origin, Optional.empty());
    }
}
