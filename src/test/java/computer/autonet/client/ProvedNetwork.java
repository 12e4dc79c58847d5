package computer.autonet.client;

import computer.autonet.base.Amount;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.committee.CommitteeState;
import computer.autonet.protocol.crypto.Ed25519Key;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.genesis.Genesis;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.law.Parameter;
import computer.autonet.protocol.process.Receipt;
import computer.autonet.testkit.VirtualNetwork;
import computer.autonet.testkit.VirtualValidators;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;

/** A virtual network with validators and a payer. */
final class ProvedNetwork {
    static final SigningKey PAYER = key("payer");
    static final Hash PAYEE = Hash.digest("payee");
    static final long HEARTBEAT = Law.FIRST.get(Parameter.HEARTBEAT);

    final VirtualNetwork network;
    final VirtualValidators validators;
    final Genesis genesis;
    final ProcessId account;
    final ProcessId committee;

    ProvedNetwork(int rulesVersion, int validatorCount) {
        var funds = new TreeMap<Identity, Amount>();
        IntStream.range(0, 8).forEach(i -> funds.put(validator(i).identity(), Amount.ofTokens(100_000)));
        funds.put(PAYER.identity(), Amount.ofTokens(100_000));
        genesis = new Genesis(
                "proved",
                Law.FIRST.with(Parameter.RULES_VERSION, rulesVersion),
                1,
                funds,
                Tables.empty(),
                key("treasury").identity(),
                List.of());
        network = new VirtualNetwork(genesis);
        validators = new VirtualValidators(
                network,
                IntStream.range(0, validatorCount)
                        .mapToObj(ProvedNetwork::validator)
                        .toList());
        account = ProcessId.owned(
                Kind.ACCOUNT, genesis.networkId(), PAYER.identity().address());
        committee = ProcessId.committee(genesis.networkId());
        pay();
    }

    static SigningKey validator(int number) {
        return key("validator " + number);
    }

    private static SigningKey key(String name) {
        return Ed25519Key.ofSeed(Hash.digest(name).toArray());
    }

    <T> T get(CompletionStage<T> stage) {
        return network.clock.await(stage.toCompletableFuture());
    }

    Receipt pay() {
        return get(pay(network.client()));
    }

    CompletionStage<Receipt> pay(NetworkClient client) {
        return client.submit(PAYER, account, new AccountCommand.Transfer(PAYEE, Amount.ofTokens(1)));
    }

    long checkpoints() {
        return ((CommitteeState) network.state(committee)).certification().number() - 1;
    }
}
