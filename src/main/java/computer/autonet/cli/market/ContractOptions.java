package computer.autonet.cli.market;

import computer.autonet.adapter.chain.BridgeConnection;
import computer.autonet.adapter.chain.InferenceContract;
import computer.autonet.adapter.chain.ProjectContracts;
import computer.autonet.base.Bytes;
import computer.autonet.cli.bridge.ChainOptions;
import computer.autonet.client.market.MarketClient;
import computer.autonet.terminal.BridgeOption;
import computer.autonet.terminal.CliException;
import computer.autonet.terminal.Session;
import computer.autonet.terminal.Topic;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The flags that name a project's contract, and the wallet that calls it. */
@Topic("Chain")
final class ContractOptions {
    @Mixin
    BridgeOption bridge = new BridgeOption();

    @Mixin
    ChainOptions chain = new ChainOptions();

    @Option(
            names = "--contract",
            paramLabel = "0xADDRESS",
            description = "The project's contract on the bridge's chain.")
    @Nullable
    String contract;

    /** Runs an action on the contract, which must belong to the market's project. */
    void use(Session session, MarketClient market, Consumer<InferenceContract> action) {
        if (contract == null) {
            throw CliException.users("USAGE", "this command needs the project's contract", "give --contract");
        }
        Bytes address = ChainOptions.address(contract);
        try (BridgeConnection link = chain.connect(bridge.find(session))) {
            if (!new ProjectContracts(link).isBound(address, market.projectId().hash())) {
                throw CliException.users(
                        "CONTRACT_MISMATCH", contract + " belongs to another project or bridge", "check the address");
            }
            action.accept(new InferenceContract(link, chain.wallet(), address));
        }
    }
}
