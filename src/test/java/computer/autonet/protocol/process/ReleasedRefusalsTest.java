package computer.autonet.protocol.process;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.protocol.law.Law;
import org.junit.jupiter.api.Test;

/** A refusal inside a bounce is part of the journal, so these texts of release aea9c0ea never change. */
class ReleasedRefusalsTest {
    private static final String UPGRADE =
            "upgrade every node, then have the guardians adopt: autonet law propose --title Upgrade rules-version=2";

    @Test
    void eachWordingOfAMissingVersionKeepsItsBytes() {
        assertThat(RulesFeature.BRIDGES.unlessEnacted(Law.FIRST))
                .contains(new Refusal(
                        Code.WRONG_PHASE,
                        "a bridge needs version 2 of the rules, and the network has version 1",
                        UPGRADE));
        assertThat(RulesFeature.OWNER_DATA.unlessEnacted(Law.FIRST))
                .contains(new Refusal(
                        Code.INVALID_ARGUMENT,
                        "owner-supplied data needs version 2 of the rules, and this network is at version 1",
                        UPGRADE));
        assertThat(RulesFeature.CHALLENGES.unlessEnacted(Law.FIRST))
                .contains(new Refusal(
                        Code.INVALID_ARGUMENT,
                        "challenges need version 2 of the rules, and this network is at version 1",
                        UPGRADE));
        assertThat(RulesFeature.MODEL_MANIFESTS.unlessEnacted(Law.FIRST))
                .contains(new Refusal(
                        Code.INVALID_ARGUMENT,
                        "this model needs rules version 2, and the network has version 1",
                        "ask its guardians to enact rules-version=2 with law propose"));
    }
}
