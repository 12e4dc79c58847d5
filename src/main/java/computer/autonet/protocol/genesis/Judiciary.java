package computer.autonet.protocol.genesis;

import computer.autonet.base.Commitment;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.protocol.trial.CourtTerms;
import computer.autonet.protocol.trial.ReplayableModel;
import java.util.List;
import java.util.Optional;

/**
 * The jurors and judges that a network has from its genesis (GEN-07).
 *
 * @param jurors the people who decide reports and appeals; if empty, the guardians
 * @param judge the model of the constitution's first court, if it has one
 */
public record Judiciary(List<Identity> jurors, Optional<ReplayableModel> judge) {
    public static final Judiciary NONE = new Judiciary(List.of(), Optional.empty());

    public Judiciary {
        jurors = jurors.stream().sorted().distinct().toList();
        if (jurors.size() > CourtTerms.MAX_NAMED_JURORS) {
            throw new IllegalArgumentException(
                    "genesis names " + jurors.size() + " jurors: name at most " + CourtTerms.MAX_NAMED_JURORS);
        }
    }

    /** The id that the judges' court has, if the network has one. */
    public static ProcessId court(Hash network) {
        return ProcessId.owned(Kind.COURT, network, Hash.digest("judges"));
    }

    /** Empty without judges. */
    public String judgeName() {
        return judge.map(ReplayableModel::name).orElse("");
    }

    Hash hash() {
        return Commitment.tagged("autonet/genesis/judiciary/1")
                .withAll(jurors.stream().map(Identity::address).toList())
                .with(judgeName())
                .hash();
    }
}
