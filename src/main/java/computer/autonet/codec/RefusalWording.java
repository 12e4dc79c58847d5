package computer.autonet.codec;

import computer.autonet.base.Durations;
import computer.autonet.protocol.process.Refusal;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Rewords the rules' rejections and reasons for display.
 *
 * <p>The rules' own texts are hashed into logs, so they can never change. Apply this class only where a text is shown
 * to a user, never to a value that is recorded or signed.
 */
public final class RefusalWording {
    /** Pairs of lines: a whole text of the rules, then its replacement. Each {} is a value; their order is kept. */
    private static final String TABLE = """
            send it {} ATN or more first: it keeps a row about that for good
            send it {} ATN or more first: it keeps a permanent record of each sender

            the command founds no process
            the command does not create a process

            send a command that docs/spec lists as founding a process
            send a command that docs/spec lists as creating a process

            nothing like that comes with money
            this command cannot be sent with a transfer

            more would be passed on than mandate {} gives
            the delegation would exceed mandate {}

            it has sealed a model
            this aggregator has already committed a model hash

            models are being opened
            models are already being revealed

            seal in the next round before that
            in the next round, commit before the reveal phase

            {} has sealed no model
            {} has not committed a model hash

            only who has sealed opens
            commit a model hash before revealing it

            models are being sealed
            model hashes are still being committed

            open yours when the seals are closed
            reveal yours after the commit phase

            it has opened its model
            this aggregator has already revealed its model

            the model and its salt do not open the seal
            the model and its salt do not match the commitment

            open exactly what you sealed
            reveal exactly what you committed to

            make it shorter, and found another one when it is over
            shorten it, and create another one when it ends

            found or take another one
            create or join another agreement

            an audit waits for this keeper
            this storage provider has a pending audit

            nobody is asked now
            no audit is in progress

            ask for more than nothing, since keys cost nothing
            require more than zero, because anyone can create keys for free

            {} does not count on the committee in epoch {}
            {} is not an active validator in epoch {}

            {} is not on the committee
            {} is not a validator

            {} has a seat on the committee
            {} is already a validator

            only guardians of this network propose for nothing
            only guardians of this network can propose without a fee

            {} is no guardian of this network
            {} is not a guardian of this network

            found another one
            create another one

            it was founded
            it already exists

            the court was founded before
            the court already exists

            {} is no juror here
            {} is not a juror of this court

            the court is not founded
            the court does not exist

            found it from its founder's own account
            create it from its founder's own account

            {} is no member of {}
            {} is not a member of {}

            the organisation was founded before
            the organisation already exists

            money does not count here
            votes in this organisation are not weighted by locked funds

            nobody would be left
            the organisation would have no members left

            {} is no registrar of {}
            {} is not a registrar of {}

            the charter lets nobody vote for others
            the charter does not allow delegation

            nobody votes for you there
            you have no such delegation

            {} has delegated to you, if only through others
            {} has delegated to you, directly or indirectly

            the organisation is not founded
            the organisation does not exist

            found another organisation for other members
            create another organisation for a different membership

            admit who is no member, and expel who is one
            admit only non-members, and expel only members

            give one that does, such as zeros, so that nobody is asked for what cannot be
            give a feasible answer, such as zeros, to show that the problem can be solved

            {} pieces have the same goal, and who does one could copy the answer to another
            {} pieces have the same goal, so a team could copy an answer between them

            teams open their answers
            teams are revealing their answers

            open what you have sealed
            reveal the answer that you committed to

            your answer is sealed
            you have already committed to an answer

            open it when the others have
            reveal it when the other teams have committed

            others have not sealed their answers yet
            other teams have not committed yet

            open it when all have
            reveal it when all teams have committed

            your answer is open
            you have already revealed your answer

            that is not what you have sealed
            the answer does not match your commitment

            open the answer that you sealed, with its salt
            reveal the answer that you committed to, with its salt

            use an act that docs/spec lists as signed
            use a command that docs/spec lists as signed

            check the target, which receipts tell; what was created just now is there a moment later
            check the target against a receipt; a new process takes a moment to appear

            {} is no act of a process of kind {}
            {} is not a command for a process of kind {}

            a message without a target founds a program, and has Type=Process
            a message without a target creates a program, and needs Type=Process

            check the target; a program founded just now is there a moment later
            check the target; a new program takes a moment to appear

            found it with the tags {} and {}
            create it with the tags {} and {}

            the project is founded
            the project already exists

            a solver of a project with public data names the root of its data set
            a solver in a project with public data must give its data set's root hash

            solvers could not tell this coordinator their data
            solvers could not encrypt their data to this coordinator

            reveal the truth when commits are closed
            reveal the held-out set after the commit phase

            the project is not founded
            the project does not exist

            an owner founds projects from its own account
            create the project from its owner's account

            {} proposers are named for {} truths
            {} proposers are named for {} held-out sets

            segments to repeat of a training on private data
            replay samples are requested, but training on private data cannot be replayed

            work-pay for a training on private data, which nobody repeats
            work-pay is offered, but training on private data cannot be replayed

            the recipe names no network that anybody could train
            the recipe does not describe a supported model

            the recipe trains nothing, or more than anybody does
            the recipe's training settings are out of range

            nobody trains {} steps in {} ms
            {} steps cannot be trained in {} ms

            nobody repeats {} steps of {} solvers in {} ms
            {} steps of {} solvers cannot be replayed in {} ms

            it has seen {} held-out sets; found another on its last model
            the project reached its limit of held-out sets ({}); create a new project from its last model

            round {} came to nothing {} times, last: {}
            round {} failed {} times, last: {}

            it was put before
            the proposal was already submitted

            {} does not stand so in the roll of this proposal
            {} does not match this proposal's voter roll

            {} had locked nothing when it was put
            {} had locked nothing when the proposal was submitted

            you have voted so
            you have already cast this vote

            all of these votes are counted so
            all of these votes are already counted this way

            a chain of nobody
            the delegation chain is empty

            so many support it that nobody can stop it
            its support has reached the veto-proof threshold

            what was sent does not open the {}
            the revealed value does not match the {}

            {} has sealed no truth for this task
            {} has not committed to a held-out set for this task

            {} has revealed its truth
            {} has already revealed its held-out set

            {} has sealed its vote
            {} has already committed to a vote

            {} has not sealed a vote
            {} has not committed to a vote

            {} has opened its vote
            {} has already revealed its vote

            jurors seal their votes
            jurors are committing to their votes

            jurors open their votes
            jurors are revealing their votes

            seal a vote when jurors do
            commit to a vote during the commit phase

            your vote is sealed
            you have already committed to a vote

            open it when jurors do
            reveal it during the reveal phase

            open your vote when jurors do
            reveal your vote during the reveal phase

            your vote is open
            you have already revealed your vote

            this is not what you have sealed
            the vote does not match your commitment

            open the vote that you sealed
            reveal the vote that you committed to
            """;

    static final List<Rewording> REWORDINGS = Pattern.compile("\n\n")
            .splitAsStream(TABLE)
            .map(pair ->
                    pair.lines().map(line -> List.of(line.split("\\{}", -1))).toList())
            .map(pair -> new Rewording(pair.get(0), pair.get(1)))
            .toList();

    /** A user's text, such as a lock's purpose. It is matched first and kept; an apostrophe in a word opens no quote. */
    private static final String QUOTED = "(?<!\\w)'.*?'(?!\\w)|";

    private static final Pattern MILLIS = Pattern.compile(QUOTED + "(?<![\\w.'-])([0-9]{4,18}) ms\\b");

    /** Thirteen digits are the years 2001 to 2286. */
    private static final Pattern TIMESTAMP =
            Pattern.compile(QUOTED + "\\b(at|earliest|from|now|until) ([0-9]{13})(?=$|[,;]| until| or )");

    private RefusalWording() {}

    /** Returns the rejection with the same code, and its detail and remedy reworded. */
    public static Refusal plain(Refusal refusal) {
        return new Refusal(refusal.code(), plain(refusal.detail()), plain(refusal.remedy()));
    }

    /** Returns the text as the table rewords it, with readable durations and dates in place of milliseconds (JOIN-10). */
    public static String plain(String text) {
        String durations = MILLIS.matcher(reworded(text))
                .replaceAll(found -> found.group(1) == null ? "$0" : Durations.format(Long.parseLong(found.group(1))));
        return TIMESTAMP
                .matcher(durations)
                .replaceAll(found -> found.group(1) == null
                        ? "$0"
                        : found.group(1) + " " + Instant.ofEpochMilli(Long.parseLong(found.group(2))));
    }

    private static String reworded(String text) {
        for (Rewording rewording : REWORDINGS) {
            Optional<String> shown = rewording.apply(text);
            if (shown.isPresent()) {
                return shown.get();
            }
        }
        return text;
    }

    /** One table entry, as the fixed parts around its values. Matching never backtracks: values can be user input. */
    record Rewording(List<String> recorded, List<String> shown) {
        Optional<String> apply(String text) {
            if (!text.startsWith(recorded.get(0))) {
                return Optional.empty();
            }
            var result = new StringBuilder(shown.get(0));
            int from = recorded.get(0).length();
            for (int i = 1; i < recorded.size(); i++) {
                String part = recorded.get(i);
                int at = i == recorded.size() - 1 ? text.lastIndexOf(part) : text.indexOf(part, from);
                if (at < from) {
                    return Optional.empty();
                }
                result.append(text, from, at).append(shown.get(i));
                from = at + part.length();
            }
            return from == text.length() ? Optional.of(result.toString()) : Optional.empty();
        }
    }
}
