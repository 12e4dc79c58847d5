package computer.autonet.client.market;

import computer.autonet.base.Identity;
import computer.autonet.client.RefusedException;
import computer.autonet.client.encryption.BlobCipher;
import computer.autonet.client.encryption.ProjectCiphers;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.market.MarketTerms;
import computer.autonet.protocol.project.NamedMembers;
import computer.autonet.protocol.project.OwnerData;
import computer.autonet.protocol.project.ProjectState;
import computer.autonet.protocol.project.policy.RoundPolicies;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Ties a market's members to the readers of its model (MARKET-27). The rules cannot, because they never read the project. */
public final class MarketMembers {
    private MarketMembers() {}

    /** The owner and members of a confidential project, in ascending order; none for any other project. */
    public static List<Identity> of(ProjectState.Founded project) {
        return project.terms().ownerData().flatMap(OwnerData::membership).filter(NamedMembers::confidential).stream()
                .flatMap(named -> Stream.concat(named.members().stream(), Stream.of(project.owner())))
                .distinct()
                .sorted()
                .toList();
    }

    /** Refuses a market whose creator has picked the jurors, or admits providers that cannot have the model. */
    public static void requireSame(MarketTerms terms, ProjectState.Founded project) {
        if (!terms.members().equals(of(project))) {
            throw new RefusedException(
                    terms.members().isEmpty() ? "MODEL_CONFIDENTIAL" : "MARKET_UNFIT",
                    "the market's providers and jurors are not those who can read the project's model",
                    "use a market that market create has made");
        }
    }

    /** The cipher of the project's models. It blocks, and refuses with MODEL_CONFIDENTIAL if {@code reader} cannot read them. */
    public static BlobCipher cipher(MarketClient market, ProjectState.Founded project, Optional<SigningKey> reader) {
        requireSame(market.terms(), project);
        return market.await(ProjectCiphers.unlock(
                        market.client(), RoundPolicies.access(project).forModels(), () -> reader, Runnable::run))
                .models();
    }
}
