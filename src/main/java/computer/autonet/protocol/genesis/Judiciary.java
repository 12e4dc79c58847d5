package computer.autonet.protocol.genesis;

import computer.autonet.base.Commitment;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import java.util.List;

/**
 * The jurors and judges that a network has from its genesis (GEN-07).
 *
 * @param jurors the people who decide reports and appeals; if empty, the guardians
 * @param judge the name of the replayable model of the constitution's first court; empty for none
 */
public record Judiciary(List<Identity> jurors, String judge) {
    public static final Judiciary NONE = new Judiciary(List.of(), "");

    public Judiciary {
        jurors = jurors.stream().sorted().distinct().toList();
    }

    /** The id that the judges' court has, if the network has one. */
    public static ProcessId court(Hash network) {
        return ProcessId.owned(Kind.COURT, network, Hash.digest("judges"));
    }

    Hash hash() {
        return Commitment.tagged("autonet/genesis/judiciary/1")
                .withAll(jurors.stream().map(Identity::address).toList())
                .with(judge)
                .hash();
    }
}
