package computer.autonet.cli.program;

import computer.autonet.base.Hash;
import computer.autonet.base.ProcessId;
import computer.autonet.client.NetworkClient;
import computer.autonet.client.Risk;
import computer.autonet.client.Subscription;
import computer.autonet.codec.RefusalWording;
import computer.autonet.codec.SealedEntry;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.process.Input;
import computer.autonet.protocol.process.Receipt;
import computer.autonet.protocol.program.Money;
import computer.autonet.protocol.program.Post;
import computer.autonet.protocol.program.ProgramEvent;
import computer.autonet.protocol.program.ProgramRequest;
import computer.autonet.terminal.CliException;
import computer.autonet.terminal.Session;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Sends a message with a payment to a program, and waits until the program's log records it. */
record PaidMessage(ProcessId program, Post post, Money money) {
    /** The message's number among those of the program. */
    long send(Session session, SigningKey key) {
        NetworkClient live = session.client().live().accept(Risk.RECEIPT);
        long from = session.await(live.process(program, 0, 1)).nextSlot();
        Receipt receipt = session.submit(
                key,
                new AccountCommand.Transfer(
                        program.hash(), money.amount(), money.asset(), Optional.of(new ProgramRequest.Receive(post))));
        var arrived = new CompletableFuture<SealedEntry>();
        Hash payer = key.identity().address();
        try (Subscription watch = live.watch(program, from, entry -> {
            if (isThis(entry, payer)) {
                arrived.complete(entry);
            }
        })) {
            watch.ended().whenComplete((ended, failure) -> {
                if (failure != null) {
                    arrived.completeExceptionally(failure);
                }
            });
            return number(session.await(arrived), receipt);
        }
    }

    private boolean isThis(SealedEntry entry, Hash payer) {
        return entry.draft().input() instanceof Input.FromProcess from
                && from.payload().command() instanceof ProgramRequest.Receive received
                && received.post().equals(post)
                && received.sender().equals(Optional.of(payer));
    }

    private static long number(SealedEntry entry, Receipt receipt) {
        entry.draft().bounced().ifPresent(refusal -> {
            throw CliException.users(
                    refusal.code().name(),
                    RefusalWording.plain(refusal.detail()) + "; the money of entry " + receipt.slot()
                            + " returns to your account",
                    RefusalWording.plain(refusal.remedy()));
        });
        return entry.draft().events().stream()
                .filter(ProgramEvent.Assigned.class::isInstance)
                .mapToLong(event -> ((ProgramEvent.Assigned) event).number())
                .findFirst()
                .orElseThrow();
    }
}
