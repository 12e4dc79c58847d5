package computer.autonet.audit;

import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.codec.SealedEntry;
import computer.autonet.protocol.genesis.Genesis;
import computer.autonet.protocol.law.LawSchedule;

/**
 * Which law was in force when, as an export says.
 *
 * @param there whether it has the constitution's log; without it only the law of genesis is known
 */
record ExportedLaws(Genesis genesis, LawSchedule schedule, boolean there) {
    static ProcessId constitution(Genesis genesis) {
        return ProcessId.owned(Kind.CONSTITUTION, genesis.networkId(), genesis.networkId());
    }

    /**
     * AUDIT-09: an entry that was decided by another law than that of genesis cannot be judged without the constitution's log.
     *
     * @throws Replay.Broken if it is missing
     */
    void requireFor(SealedEntry entry) throws Replay.Broken {
        boolean changed =
                entry.draft().law().filter(law -> !law.equals(genesis.law())).isPresent();
        if (changed && !there) {
            throw new Replay.Broken(new Finding(
                    constitution(genesis).toString(),
                    -1,
                    "its log is missing, so the protocol parameters for slot "
                            + entry.draft().slot() + " of " + entry.process()
                            + " are unknown: export again to include it"));
        }
    }
}
