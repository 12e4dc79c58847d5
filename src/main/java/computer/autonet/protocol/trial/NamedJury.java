package computer.autonet.protocol.trial;

import computer.autonet.base.Identity;
import java.util.List;

/**
 * The people who form a trial's last panel. All of them sit, and none has a stake.
 *
 * @param voteMillis their time to commit, and again to reveal
 */
public record NamedJury(List<Identity> jurors, long voteMillis) {
    public NamedJury {
        jurors = List.copyOf(jurors);
    }

    /** Named jurors are never drawn, so no other panel has these seats. */
    public boolean is(Panel panel) {
        return panel.seats().stream().map(JurySeat::juror).toList().equals(jurors);
    }

    Panel panel() {
        return new Panel(jurors.stream().map(juror -> JurySeat.of(juror, "")).toList());
    }
}
