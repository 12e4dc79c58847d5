package computer.autonet.audit;

import computer.autonet.base.Bytes;
import computer.autonet.base.ProcessId;
import computer.autonet.codec.EntryCodec;
import computer.autonet.protocol.account.AccountEvent;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.process.Draft;
import computer.autonet.protocol.process.Event;
import computer.autonet.protocol.project.ProjectEvent;
import computer.autonet.protocol.project.ProjectTerms;
import computer.autonet.protocol.project.RoundSummary;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Labels what happened in an export under one rules version, and its bounces under any version. */
final class RecordedCases {
    private final Set<String> cases = new TreeSet<>();
    private final int version;

    private RecordedCases(int version) {
        this.version = version;
    }

    static Set<String> in(ExportFolder export, int version) {
        var found = new RecordedCases(version);
        for (ProcessId process : export.processes()) {
            List<Draft> entries = new ArrayList<>();
            try (var log = export.read(process)) {
                for (List<Bytes> part = log.next(); !part.isEmpty(); part = log.next()) {
                    part.forEach(stored ->
                            entries.add(EntryCodec.read(process, stored).draft()));
                }
            }
            found.addLog(process, entries);
        }
        return found.cases;
    }

    private void addLog(ProcessId process, List<Draft> entries) {
        Law first = entries.get(0).law().orElseThrow();
        Law law = first;
        List<String> modes = List.of();
        for (Draft entry : entries) {
            law = entry.law().orElse(law);
            entry.bounced().ifPresent(refusal -> cases.add("bounce: " + refusal.detail()));
            for (Event event : entry.events()) {
                if (event instanceof ProjectEvent.Founded founded) {
                    modes = modes(founded.terms());
                }
                if (law.rulesVersion() == version) {
                    cases.add(process.kind().label() + " began under version " + first.rulesVersion());
                    addEvent(event, modes);
                }
            }
        }
    }

    private void addEvent(Event event, List<String> modes) {
        cases.add(event.getClass().getName());
        if (event instanceof ProjectEvent.ChallengeEnded ended) {
            cases.add("challenge: " + ended.verdict().outcome());
        } else if (event instanceof AccountEvent.Locked locked) {
            cases.add("lock: " + locked.purpose());
        } else if (event instanceof ProjectEvent.AttemptEnded ended) {
            RoundSummary summary = ended.summary();
            summary.voided().ifPresent(reason -> cases.add("void: " + reason));
            summary.wrong().forEach(member -> cases.add("cheat: " + member.role()));
            if (!summary.silent().isEmpty()) {
                cases.add("absence");
            }
            if (summary.model().isPresent()) {
                modes.forEach(mode -> cases.add("published: " + mode));
            }
        }
    }

    private static List<String> modes(ProjectTerms terms) {
        String data = terms.ownerData().isPresent() ? "owner data" : "solver data";
        String replay = terms.samples() == 0 ? "full replay" : "sampled replay";
        var safeguards = terms.safeguardsOrNone();
        List<String> modes = new ArrayList<>();
        modes.add(terms.privateData() ? "private data" : data + ", " + replay);
        modes.add(safeguards.aggregation().name());
        terms.ownerData().ifPresent(owned -> {
            owned.membership().ifPresent(members -> modes.add("named members"));
            owned.membership()
                    .filter(members -> members.confidential())
                    .ifPresent(members -> modes.add("confidential"));
            owned.taskProposers().ifPresent(proposers -> modes.add("task proposers"));
            owned.scaling().ifPresent(scaling -> {
                scaling.quorum().ifPresent(quorum -> modes.add("quorum"));
                scaling.bestRound().ifPresent(best -> modes.add("best round"));
                scaling.quorum()
                        .filter(quorum -> quorum.votingMillis() > 0)
                        .ifPresent(quorum -> modes.add("voting time"));
                if (scaling.headStart()) {
                    modes.add("head start");
                }
                if (scaling.checkers()) {
                    modes.add("checkers");
                }
                if (scaling.eightBit()) {
                    modes.add("eight bits");
                }
                if (scaling.momentumMicros() > 0) {
                    modes.add("outer momentum");
                }
            });
            if (owned.reproducible()) {
                modes.add("reproducible");
            }
        });
        if (!safeguards.consortium().isEmpty()) {
            modes.add("consortium");
        }
        if (safeguards.forcedErrors()) {
            modes.add(data + ", forced errors");
        }
        safeguards.challenges().ifPresent(window -> modes.add(window.openData() ? "open data" : "challenges"));
        return modes;
    }
}
