package computer.autonet.app.demo;

import computer.autonet.adapter.chain.Anvil;
import computer.autonet.adapter.chain.AnvilSettings;
import computer.autonet.adapter.chain.BridgeConnection;
import computer.autonet.adapter.chain.BridgeDeployment;
import computer.autonet.adapter.chain.BridgeFunds;
import computer.autonet.adapter.chain.ChainWallet;
import computer.autonet.base.Amount;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.cli.bridge.BridgeSetup;
import computer.autonet.protocol.bridge.BridgeContracts;
import computer.autonet.protocol.bridge.BridgeMembers;
import computer.autonet.protocol.bridge.EvmWords;
import computer.autonet.protocol.bridge.SignerSet;
import computer.autonet.protocol.crypto.Secp256k1Key;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A local chain with the keys of a founder, four signers, a standby and three referees. The keys are public: for demos, benchmarks and tests only. */
public final class LocalBridge implements AutoCloseable {
    public static final List<String> SIGNERS = List.of("signer-1", "signer-2", "signer-3", "signer-4");
    public static final List<String> REFEREES = List.of("referee-1", "referee-2", "referee-3");
    public static final String STANDBY = "standby";
    public static final String FOUNDER = "founder";

    private final Path folder;
    private final Anvil anvil;

    /** Starts the chain, from the state in the folder if there is one. */
    public LocalBridge(Path folder, Path program) {
        this(folder, program, 0);
    }

    public LocalBridge(Path folder, Path program, int port) {
        this.folder = folder.toAbsolutePath();
        this.anvil = Anvil.start(
                AnvilSettings.in(this.folder.resolve("chain"), program).withPort(port));
    }

    public static Secp256k1Key key(String name) {
        return Secp256k1Key.ofSeed(Hash.digest("autonet/local-bridge/" + name).toArray());
    }

    public static List<Bytes> addresses(Stream<String> names) {
        return names.map(name -> key(name).ethereumAddress()).sorted().toList();
    }

    /** The signatures of three of the four signers. */
    public static Map<Bytes, Bytes> quorum(Hash digest) {
        return SIGNERS.stream()
                .limit(3)
                .map(LocalBridge::key)
                .collect(Collectors.toMap(
                        Secp256k1Key::ethereumAddress, key -> Bytes.of(key.signDigest(digest.toArray()))));
    }

    public Anvil anvil() {
        return anvil;
    }

    /** The named key, with ether for gas. */
    public ChainWallet wallet(String name) {
        var wallet = new ChainWallet(key(name), folder.resolve("bridge"));
        anvil.setBalance(EvmWords.hex(wallet.address()), Amount.ofTokens(100).units());
        return wallet;
    }

    public BridgeConnection connect(BridgeContracts contracts, String name) {
        return BridgeConnection.open(anvil.rpc(), contracts, Optional.of(wallet(name)));
    }

    /** With the durations of a public chain; {@link Anvil#passTime} skips them. */
    public BridgeDeployment deployment() {
        return new BridgeDeployment(
                anvil.rpc(),
                new BridgeMembers(
                        SignerSet.of(0, addresses(SIGNERS.stream()), BridgeSetup.BOND),
                        addresses(Stream.concat(SIGNERS.stream(), Stream.of(STANDBY))),
                        addresses(REFEREES.stream())),
                1,
                1,
                false);
    }

    /** Bonds these keys with the founder's ATN, unless they are bonded. */
    public void bond(BridgeContracts contracts, List<String> names) {
        try (BridgeConnection founder = connect(contracts, FOUNDER)) {
            var funds = new BridgeFunds(founder);
            for (String name : names) {
                try (BridgeConnection signer = connect(contracts, name)) {
                    if (funds.bondOf(signer.address()).isZero()) {
                        funds.transfer(signer.address(), BridgeSetup.BOND);
                        new BridgeFunds(signer).bond(BridgeSetup.BOND);
                    }
                }
            }
        }
    }

    @Override
    public void close() {
        anvil.close();
    }
}
