package computer.autonet.cli.governance;

import computer.autonet.base.ProcessId;
import computer.autonet.protocol.constitution.ConstitutionState;
import computer.autonet.protocol.proposal.ProposalState;
import computer.autonet.protocol.proposal.Remark;
import computer.autonet.terminal.Session;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The texts from which the assistant answers questions about a proposal.
 *
 * @param background the proposal's facts and state, the judges' reasons and the principles
 * @param optional the adopted amendments and the visible comments, of which some are left out if they do not fit
 */
record ProposalSources(String title, List<Source> background, List<Source> optional) {
    /** The kinds of source. A citation is the first letter of the kind and a number, such as C3. */
    enum Kind {
        FACT,
        JUDGE,
        PRINCIPLE,
        AMENDMENT,
        COMMENT
    }

    record Source(Kind kind, long number, String text) {
        String id() {
            return kind.name().substring(0, 1) + number;
        }

        /** For people, such as {@code comment 3}. */
        String name() {
            return kind.name().toLowerCase(Locale.ROOT) + " " + number;
        }
    }

    static ProposalSources read(Session session, ProcessId proposal) {
        ProposalState.Put put = ProposalCommands.read(session, proposal);
        List<Source> background = new ArrayList<>();
        List<String> facts = new ArrayList<>(ProposalFacts.of(put.motion()).values());
        Optional<ProposalTrial> trial = ProposalTrial.find(session, proposal, put.motion());
        facts.addAll(ProposalReport.progress(put, trial));
        addNumbered(background, Kind.FACT, facts);
        addNumbered(
                background,
                Kind.JUDGE,
                trial.stream()
                        .flatMap(found -> found.votes().stream())
                        .flatMap(vote ->
                                vote
                                        .reason()
                                        .map(reason -> "A judge voted '" + vote.ruling() + "': " + reason)
                                        .stream())
                        .distinct()
                        .toList());
        ConstitutionState constitution = GuardianView.read(session);
        addNumbered(
                background,
                Kind.PRINCIPLE,
                constitution.principles().stream()
                        .map(principle -> principle.replaceFirst("^P[0-9]+ ", ""))
                        .toList());
        List<Source> optional = new ArrayList<>();
        constitution.amendments().forEach((number, amendment) -> {
            if (amendment.isText() && amendment.verdict() == ConstitutionState.Verdict.ADOPTED) {
                optional.add(new Source(Kind.AMENDMENT, number, amendment.title() + ": " + amendment.text()));
            }
        });
        put.remarks().entrySet().stream()
                .filter(each -> each.getValue().hidden().isEmpty())
                .map(each -> new Source(Kind.COMMENT, each.getKey(), comment(each.getValue())))
                .forEach(optional::add);
        return new ProposalSources(put.motion().title(), background, optional);
    }

    private static void addNumbered(List<Source> sources, Kind kind, List<String> texts) {
        for (int i = 0; i < texts.size(); i++) {
            sources.add(new Source(kind, i + 1, texts.get(i)));
        }
    }

    private static String comment(Remark remark) {
        return (remark.side() == Remark.Side.NEITHER
                        ? ""
                        : "(" + remark.side().name().toLowerCase(Locale.ROOT) + ") ")
                + remark.text();
    }

    List<Source> all() {
        return Stream.concat(background.stream(), optional.stream()).toList();
    }

    /** Keeps the half of the optional sources that best match the question. Rare words and a source's number count most. */
    ProposalSources halved(String question) {
        Set<String> asked = SourceCheck.stems(question);
        Map<Source, Set<String>> shared = optional.stream().collect(Collectors.toMap(source -> source, source -> {
            Set<String> stems = new HashSet<>(SourceCheck.stems(source.text()));
            stems.retainAll(asked);
            return stems;
        }));
        Map<String, Long> frequency = shared.values().stream()
                .flatMap(Set::stream)
                .collect(Collectors.groupingBy(stem -> stem, Collectors.counting()));
        List<String> numbers = List.of(question.split("[^0-9]+", -1));
        Comparator<Source> relevance = Comparator.<Source, Boolean>comparing(
                        source -> numbers.contains(Long.toString(source.number())))
                .thenComparingDouble(source -> shared.getOrDefault(source, Set.of()).stream()
                        .mapToDouble(stem -> 1.0 / frequency.getOrDefault(stem, 1L))
                        .sum());
        return new ProposalSources(
                title,
                background,
                optional.stream()
                        .sorted(relevance.reversed())
                        .limit(optional.size() / 2)
                        .sorted(Comparator.comparing(Source::kind).thenComparingLong(Source::number))
                        .toList());
    }
}
