package computer.autonet.protocol.problem;

import computer.autonet.base.Amount;
import java.util.List;

/**
 * A part of a problem that a team solves alone.
 *
 * @param text what to do, so that all who do it come to the same
 * @param size how many numbers its answer has
 * @param tolerance by how much two right answers may differ
 * @param needs pieces whose answers it starts from, by number; all of them stand before it
 * @param reward of each team whose answer is accepted
 * @param skill that a team must have staked something on (PROBLEM-09); empty: none
 */
public record Piece(
        String title, String text, int size, long tolerance, List<Integer> needs, Amount reward, String skill) {
    public Piece {
        needs = List.copyOf(needs);
    }
}
