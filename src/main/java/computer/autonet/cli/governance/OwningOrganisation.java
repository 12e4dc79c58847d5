package computer.autonet.cli.governance;

import computer.autonet.base.Hash;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.client.RefusedException;
import computer.autonet.client.Risk;
import computer.autonet.protocol.charter.Alternative;
import computer.autonet.protocol.charter.Measure;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.dao.DaoCommand;
import computer.autonet.protocol.dao.DaoState;
import computer.autonet.protocol.process.Code;
import computer.autonet.terminal.Session;
import java.util.List;
import java.util.Optional;

/** An organisation that owns a project. It has no key, so a member proposes in the console what another owner would sign. */
public record OwningOrganisation(Session session, SigningKey member, ProcessId id) {
    /** Empty unless the owner is an organisation of this member. That needs no proof, because the rules check it. */
    public static Optional<OwningOrganisation> find(Session session, SigningKey member, Hash owner) {
        var id = new ProcessId(Kind.DAO, owner);
        try {
            return session.await(session.client().live().accept(Risk.OMISSION).state(id, DaoState.Founded.class))
                    .filter(page -> page.members().containsKey(member.identity()) || Inbox.isTruncated(page))
                    .map(page -> new OwningOrganisation(session, member, id));
        } catch (RefusedException e) {
            if (e.is(Code.NO_SUCH_PROCESS)) {
                return Optional.empty();
            }
            throw e;
        }
    }

    /** @param label of the button */
    public SigningRequest propose(String label, String title, Measure.Entrust measure) {
        var command = new DaoCommand.Propose(title, "", "", List.of(new Alternative("", List.of(measure))));
        return new SigningRequest(
                label,
                title,
                "",
                List.of(
                        "This creates a public proposal in " + id
                                + ". Its members, including you, then decide under Waiting for you.",
                        "If it is adopted: "
                                + TrainingMeasure.describe(measure.lock()).orElseThrow()),
                () -> session.submit(member, id, command));
    }
}
