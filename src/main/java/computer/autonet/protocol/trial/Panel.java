package computer.autonet.protocol.trial;

import computer.autonet.base.Commitment;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.ProcessId;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** The jurors of one round. */
public record Panel(List<JurySeat> seats) {
    public Panel {
        seats = List.copyOf(seats);
    }

    /** TRIAL-04: what a juror seals, so that nobody can copy its vote. */
    public static Hash seal(ProcessId trial, int round, Identity juror, int choice, Hash salt) {
        return Commitment.tagged("autonet/trial/vote/1")
                .with(trial.hash())
                .with(round)
                .with(juror.address())
                .with(choice)
                .with(salt)
                .hash();
    }

    /** The seat of a juror. */
    public Optional<JurySeat> seat(Identity juror) {
        return seats.stream().filter(seat -> seat.juror().equals(juror)).findFirst();
    }

    Panel with(JurySeat changed) {
        return new Panel(seats.stream()
                .map(seat -> seat.juror().equals(changed.juror()) ? changed : seat)
                .toList());
    }

    /** Without those who sealed nothing. */
    boolean allSealed() {
        return seats.stream().allMatch(seat -> seat.seal().isPresent());
    }

    boolean allOpened() {
        return seats.stream().allMatch(seat -> seat.seal().isEmpty() || seat.choice() != JurySeat.SILENT);
    }

    /**
     * TRIAL-05: the ruling of more than half of all seats, silent ones included; 0 if there is none.
     *
     * @param rulings how many there are
     * @param models how many different ones must stand behind it
     */
    public int ruling(int rulings, int models) {
        return IntStream.rangeClosed(1, rulings)
                .filter(ruling -> 2 * votes(ruling).size() > seats.size())
                .filter(ruling -> votes(ruling).stream()
                                .map(JurySeat::distinctModel)
                                .distinct()
                                .count()
                        >= models)
                .findFirst()
                .orElse(0);
    }

    /** Whether a revealed vote differs from the final ruling, and was not outvoted within this panel (COURT-15, REPORT-09). */
    public boolean isOverruled(JurySeat seat, int finalRuling, int rulings) {
        int majority = ruling(rulings, 0);
        return seat.choice() != JurySeat.SILENT
                && seat.choice() != finalRuling
                && (majority == 0 || seat.choice() == majority);
    }

    private List<JurySeat> votes(int ruling) {
        return seats.stream().filter(seat -> seat.choice() == ruling).toList();
    }
}
