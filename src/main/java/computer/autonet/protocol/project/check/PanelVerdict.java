package computer.autonet.protocol.project.check;

import computer.autonet.base.Identity;
import java.util.List;

/** A panel's finding on a disputed update, with the seats that voted for it and their lead over the opposing votes (CHECK-05). */
public record PanelVerdict(boolean forged, List<Identity> seats, List<Identity> majority, int margin) {
    public PanelVerdict {
        seats = List.copyOf(seats);
        majority = List.copyOf(majority);
    }
}
