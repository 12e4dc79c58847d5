package computer.autonet.protocol.charter;

import computer.autonet.base.Asset;
import computer.autonet.base.Bytes;
import computer.autonet.base.Identity;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.account.Payment;
import computer.autonet.protocol.message.Tag;
import computer.autonet.protocol.program.Post;
import computer.autonet.protocol.program.ProgramRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/** What an organisation does when it has adopted an alternative (CHARTER-08). */
public sealed interface Measure {
    /** Whether it changes who decides or how; such a measure waits longer. */
    default boolean changesTheOrganisation() {
        return false;
    }

    /** Pays from its treasury. */
    record Pay(Asset asset, List<Payment> payments) implements Measure {
        public Pay {
            payments = List.copyOf(payments);
        }
    }

    /** Changes the law of the network, where the constitution lets this organisation do so (CONST-07). */
    record ChangeLaw(SortedMap<String, Long> changes) implements Measure {
        public ChangeLaw {
            changes = Tables.copyOf(changes);
        }
    }

    /**
     * Changes the constitution in the guardians' place, if nearly all members want that (CONST-09).
     *
     * @param text stands beside the principles from then on
     * @param changes of the law, also of what a governor cannot change otherwise
     * @param governor who decides from then on; the constitution itself: the guardians again
     * @param court which judges texts from then on; the constitution itself: none
     */
    record Ratify(
            String title,
            String text,
            SortedMap<String, Long> changes,
            Optional<ProcessId> governor,
            Optional<ProcessId> court)
            implements Measure {
        public Ratify {
            changes = Tables.copyOf(changes);
        }
    }

    /** Locks something from its treasury for another process, and tells that: so an organisation enters a problem. */
    record Entrust(AccountCommand.Lock lock) implements Measure {}

    /** Sends a message to a program: so an organisation governs one (DAO-11). */
    record Instruct(ProcessId program, List<Tag> tags, Bytes data) implements Measure {
        /** The first tag: number of the proposal by which members decided that. */
        private static final String PROPOSAL = "Proposal";

        public Instruct {
            tags = List.copyOf(tags);
        }

        public int size() {
            return data.size()
                    + tags.stream()
                            .mapToInt(tag -> tag.name().length() + tag.value().length())
                            .sum();
        }

        /** What the program gets. */
        public ProgramRequest.Deliver message(long proposal) {
            List<Tag> all = new ArrayList<>(List.of(new Tag(PROPOSAL, Long.toString(proposal))));
            all.addAll(tags);
            return new ProgramRequest.Deliver(
                    new Post(program.hash(), Bytes.EMPTY, all, data, Optional.empty(), Optional.empty()));
        }

        /** The proposal that a message comes from. */
        public static long number(ProgramRequest.Deliver message) {
            return Long.parseLong(message.post().tags().get(0).value());
        }
    }

    /** Takes a member. */
    record Admit(Identity member) implements Measure {
        @Override
        public boolean changesTheOrganisation() {
            return true;
        }
    }

    /** Sends a member away. */
    record Expel(Identity member) implements Measure {
        @Override
        public boolean changesTheOrganisation() {
            return true;
        }
    }

    /** Gives a member's place to another key, such as that of somebody who has lost the first. */
    record Replace(Identity member, Identity by) implements Measure {
        @Override
        public boolean changesTheOrganisation() {
            return true;
        }
    }

    /** Decides by another charter from now on. What was proposed before is decided by the old one. */
    record Amend(Charter charter) implements Measure {
        @Override
        public boolean changesTheOrganisation() {
            return true;
        }
    }
}
