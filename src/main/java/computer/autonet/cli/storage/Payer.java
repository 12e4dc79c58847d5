package computer.autonet.cli.storage;

import computer.autonet.base.Asset;
import computer.autonet.base.ProcessId;
import computer.autonet.client.Subscription;
import computer.autonet.codec.RefusalWording;
import computer.autonet.codec.SealedEntry;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.agreement.AgreementCommand;
import computer.autonet.protocol.agreement.AgreementTerms;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.process.Input;
import computer.autonet.protocol.process.Receipt;
import computer.autonet.protocol.project.ProjectCommand;
import computer.autonet.terminal.CliException;
import computer.autonet.terminal.Session;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Pays a blob's storage providers from the signer's account or from a project's escrow.
 *
 * @param project whose escrow pays; absent: the signer does
 */
record Payer(Session session, SigningKey key, Optional<ProcessId> project) {
    ProcessId found(AgreementTerms terms) {
        if (project.isPresent()) {
            return found(project.get(), terms);
        }
        var founding = new AgreementCommand.Found(key.identity(), terms);
        return session.submit(key, new AccountCommand.Create(founding, terms.whole(), Asset.ATN))
                .created()
                .get(0);
    }

    /** PROJ-28: the escrow's log says what it has founded for the project, or why not. */
    private ProcessId found(ProcessId payer, AgreementTerms terms) {
        ProcessId escrow = session.account(payer.hash());
        long from = session.await(session.client().account(payer.hash())).nextSlot();
        Receipt receipt = session.submit(key, payer, new ProjectCommand.Keep(terms));
        var answered = new CompletableFuture<SealedEntry>();
        try (Subscription watch = session.client().watch(escrow, from, entry -> {
            if (entry.draft().input() instanceof Input.FromProcess asked
                    && asked.source().equals(payer)
                    && asked.slot() == receipt.slot()) {
                answered.complete(entry);
            }
        })) {
            watch.ended().whenComplete((ended, failure) -> {
                if (failure != null) {
                    answered.completeExceptionally(failure);
                }
            });
            SealedEntry answer = session.await(answered);
            answer.draft().bounced().ifPresent(refusal -> {
                throw CliException.users(
                        refusal.code().name(),
                        "the escrow: " + RefusalWording.plain(refusal.detail()),
                        RefusalWording.plain(refusal.remedy()));
            });
            return answer.draft().created(escrow).get(0);
        }
    }

    void end(ProcessId agreement) {
        var unused = project.isPresent()
                ? session.submit(key, project.get(), new ProjectCommand.EndKeeping(agreement))
                : session.submit(key, agreement, new AgreementCommand.End());
    }
}
