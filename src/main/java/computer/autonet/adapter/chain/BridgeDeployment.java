package computer.autonet.adapter.chain;

import computer.autonet.base.Amount;
import computer.autonet.base.Hash;
import computer.autonet.protocol.bridge.BridgeContracts;
import computer.autonet.protocol.bridge.BridgeMembers;
import computer.autonet.protocol.bridge.EvmWords;
import computer.autonet.protocol.bridge.SignerSet;
import java.net.URI;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.function.Consumer;

/**
 * Deploys the contracts for a network's bridge, once per wallet folder, network and chain.
 *
 * @param timeScale divides the contracts' durations
 * @param testKeys allows too few or overlapping keys outside the local chain
 */
public record BridgeDeployment(URI rpc, BridgeMembers members, long timeScale, int confirmations, boolean testKeys) {
    public static long chainId(URI rpc) {
        try (ChainConnection chain = ChainConnection.open(rpc, OptionalLong.empty(), BridgeConnection.TIMEOUT)) {
            return chain.chainId();
        }
    }

    /** The wallet receives the whole supply. */
    public BridgeContracts run(ChainWallet wallet, Hash network, Amount supply, Consumer<String> progress) {
        long chainId = chainId(rpc);
        DeploymentTerms terms = DeploymentTerms.forBridge(
                EvmWords.hex(wallet.address()),
                supply.units(),
                BridgeAbi.committee(members.signers()),
                BridgeAbi.committee(SignerSet.of(0, members.referees(), Amount.ofTokens(1))),
                network,
                network,
                timeScale);
        if (!testKeys && chainId != AnvilSettings.LOCAL_CHAIN) {
            terms.requireIndependentKeys();
        }
        var settings = new RemoteDeployment.Settings(
                rpc,
                OptionalLong.of(chainId),
                wallet.folder().resolve("network-" + network.toHex()),
                timeScale,
                BridgeConnection.settings(chainId, confirmations));
        ContractAddresses at = RemoteDeployment.run(settings, wallet.credentials(), terms, progress)
                .addresses();
        return new BridgeContracts(
                chainId,
                at.firstBlock(),
                BridgeAbi.address(at.bridge()),
                BridgeAbi.address(at.token()),
                BridgeAbi.address(Objects.requireNonNull(at.rounds())),
                BridgeAbi.address(at.shards()),
                BridgeAbi.address(at.tasks()),
                BridgeAbi.address(at.rewards()));
    }
}
