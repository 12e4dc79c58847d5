package computer.autonet.cli.governance;

import computer.autonet.base.Identity;
import computer.autonet.port.training.ProjectName;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.court.CourtCommand;
import computer.autonet.protocol.project.NamedMembers;
import computer.autonet.protocol.project.OwnerData;
import computer.autonet.protocol.project.ProjectCommand;
import computer.autonet.protocol.project.ProjectTerms;
import computer.autonet.support.Plural;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Describes the measures on an organisation's projects from their content, whatever the proposal's title says. */
final class TrainingMeasure {
    private TrainingMeasure() {}

    /** Empty for any other lock. */
    static Optional<String> describe(AccountCommand.Lock lock) {
        var act = lock.act().orElse(null);
        if (act instanceof ProjectCommand.Found found) {
            // The proposer chooses the name, so it comes after the amount.
            return Optional.of("pay up to " + lock.asset().describe(lock.amount())
                    + " from the treasury to train the model '" + ProjectName.displayOrKind(found.terms()) + "'");
        } else if (act instanceof CourtCommand.Answer answer) {
            return Optional.of("lock " + lock.asset().describe(lock.amount()) + " for "
                    + lock.holder().brief() + ", and answer its report " + answer.number() + " with: " + answer.text());
        } else if (act instanceof ProjectCommand.Close) {
            return Optional.of("close " + lock.holder().brief()
                    + ": the round under way is finished and paid, and the rest returns to the treasury");
        }
        return act instanceof ProjectCommand.Resume
                ? Optional.of("resume " + lock.holder().brief())
                : Optional.empty();
    }

    /** Sentences on who owns, earns and reads what. */
    static List<String> consequences(ProjectTerms terms) {
        Optional<NamedMembers> named = terms.ownerData().flatMap(OwnerData::membership);
        List<String> sentences = new ArrayList<>();
        sentences.add("The organisation owns the project, and its treasury gets back what is not spent.");
        sentences.add("It pays up to " + terms.reward().briefUp() + " ATN a round for "
                + Plural.count(terms.rounds(), "round") + ", to " + Plural.count(terms.solvers(), "solver") + " and "
                + Plural.count(terms.coordinators(), "coordinator") + ".");
        if (terms.ownerData().isEmpty()) {
            sentences.add("Solvers bring their own data, and anybody can read the model.");
        } else if (named.isEmpty()) {
            sentences.add("Anybody can read the training data and the model.");
        } else {
            sentences.add(
                    named.get().confidential()
                            ? "The training data and the model are encrypted to the named participants."
                            : "The training data is encrypted to the named participants, and anybody can read the model.");
        }
        List<Identity> admitted =
                named.map(NamedMembers::members).orElse(terms.safeguardsOrNone().consortium());
        if (!admitted.isEmpty()) {
            sentences.add("Only these participants can work and be paid: "
                    + admitted.stream().map(Identity::toString).collect(Collectors.joining(", ")) + ".");
        }
        terms.challenges().ifPresent(challenges -> sentences.add("Disputes go to " + challenges.court() + "."));
        return sentences;
    }
}
