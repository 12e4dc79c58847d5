package computer.autonet.protocol.project.check;

import computer.autonet.protocol.project.MemberKey;

/**
 * The checks that a member has declined or missed (CHECK-14).
 *
 * @param suspended whether other checkers are preferred until it next delivers work in a round
 * @param forfeits the number of prices to withhold from its next earnings
 */
public record CheckerRecord(MemberKey member, int misses, boolean suspended, int forfeits) {
    CheckerRecord missed() {
        return new CheckerRecord(member, misses + 1, true, forfeits);
    }

    CheckerRecord trainedLate() {
        return new CheckerRecord(member, misses, true, forfeits);
    }

    CheckerRecord reinstated() {
        return new CheckerRecord(member, misses, false, forfeits);
    }

    CheckerRecord plusForfeits(int change) {
        return new CheckerRecord(member, misses, suspended, forfeits + change);
    }
}
