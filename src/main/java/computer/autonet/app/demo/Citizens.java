package computer.autonet.app.demo;

import computer.autonet.base.Amount;
import computer.autonet.base.Asset;
import computer.autonet.base.Causes;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.cli.progress.Screen;
import computer.autonet.client.RefusedException;
import computer.autonet.client.RollBook;
import computer.autonet.codec.RefusalWording;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.account.Founding;
import computer.autonet.protocol.charter.Alternative;
import computer.autonet.protocol.charter.Charter;
import computer.autonet.protocol.charter.Electorate;
import computer.autonet.protocol.charter.Measure;
import computer.autonet.protocol.charter.Procedure;
import computer.autonet.protocol.crypto.Ed25519Key;
import computer.autonet.protocol.dao.DaoCommand;
import computer.autonet.protocol.genesis.Genesis;
import computer.autonet.protocol.process.Command;
import computer.autonet.protocol.process.Receipt;
import computer.autonet.protocol.proposal.ProposalCommand;
import computer.autonet.protocol.proposal.ProposalState;
import computer.autonet.service.node.Node;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;

/** The people of the governance demo: they sign, are refused, and wait for what others decide. */
final class Citizens {
    private static final long LOOK_MILLIS = 250;
    static final long PATIENCE_MILLIS = 60_000;

    private final Map<String, Ed25519Key> keys;
    private final Genesis genesis;
    private final Node node;
    private final Screen screen;

    Citizens(Map<String, Ed25519Key> keys, Genesis genesis, Node node, Screen screen) {
        this.keys = Map.copyOf(keys);
        this.genesis = genesis;
        this.node = node;
        this.screen = screen;
    }

    Node node() {
        return node;
    }

    Hash network() {
        return genesis.networkId();
    }

    long now() {
        return await(node.client().network()).nowMillis();
    }

    void say(String format, Object... values) {
        screen.line(format, values);
    }

    Ed25519Key key(String name) {
        return Tables.at(keys, name);
    }

    Identity who(String name) {
        return key(name).identity();
    }

    static <T> T await(CompletionStage<T> answer) {
        return answer.toCompletableFuture().join();
    }

    Receipt act(String name, ProcessId target, Command command) {
        return await(node.client().submit(key(name), target, command));
    }

    /** What somebody is told who asks for what cannot be. */
    String refusal(String name, ProcessId target, Command command) {
        try {
            act(name, target, command);
            throw new IllegalStateException(target + " took " + command);
        } catch (CompletionException e) {
            if (Causes.of(e) instanceof RefusedException refused) {
                return refused.code() + ": " + RefusalWording.plain(refused.detail());
            }
            throw e;
        }
    }

    ProcessId account(String name) {
        return ProcessId.owned(Kind.ACCOUNT, genesis.networkId(), who(name).address());
    }

    ProcessId constitution() {
        return ProcessId.owned(Kind.CONSTITUTION, genesis.networkId(), genesis.networkId());
    }

    ProcessId create(String owner, Founding founding, Amount fund) {
        return act(owner, account(owner), new AccountCommand.Create(founding, fund, Asset.ATN))
                .created()
                .get(0);
    }

    ProcessId found(String founder, String name, Charter charter, List<Identity> members, Amount fund) {
        return create(founder, new DaoCommand.Found(who(founder), name, "", charter, members), fund);
    }

    static Charter charter(Electorate electorate, Procedure procedure) {
        return new Charter(
                electorate,
                procedure,
                1_000,
                1_000,
                Tables.with(Tables.empty(), Asset.ATN, Amount.ofTokens(100)),
                86_400_000,
                Optional.empty(),
                List.of(),
                List.of(),
                Optional.empty());
    }

    ProposalState state(ProcessId proposal) {
        return state(proposal, ProposalState.class);
    }

    <S> S state(ProcessId process, Class<S> type) {
        return await(node.client().state(process, type)).orElseThrow();
    }

    <T> T until(ProcessId proposal, Class<T> phase) throws InterruptedException {
        return phase.cast(until(proposal, ProposalState.class, phase::isInstance));
    }

    /** The state of a process as soon as it is like that. */
    <S> S until(ProcessId process, Class<S> type, Predicate<S> reached) throws InterruptedException {
        long end = System.nanoTime() + PATIENCE_MILLIS * 1_000_000;
        while (System.nanoTime() < end) {
            S now = state(process, type);
            if (reached.test(now)) {
                return now;
            }
            Thread.sleep(LOOK_MILLIS);
        }
        throw new IllegalStateException(process + " made no progress in " + PATIENCE_MILLIS / 1_000 + " s");
    }

    /** A vote, with those of all who have delegated theirs. */
    void vote(String name, ProcessId proposal, int choice) {
        RollBook book = await(RollBook.read(node.client(), ((ProposalState.Put) state(proposal)).motion()));
        act(
                name,
                proposal,
                new ProposalCommand.Vote(List.of(choice), book.entry(who(name)).orElseThrow()));
        var chains = book.chains(who(name));
        if (!chains.isEmpty()) {
            act(name, proposal, new ProposalCommand.Represent(chains));
        }
        say("    %-5s votes %s%s", name, choice == 0 ? "no" : "yes", chains.isEmpty() ? "" : ", also as a delegate");
    }

    static DaoCommand.Propose proposal(String title, Measure... measures) {
        return new DaoCommand.Propose(title, "", "", List.of(new Alternative("", List.of(measures))));
    }
}
