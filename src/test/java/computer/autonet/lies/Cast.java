package computer.autonet.lies;

import com.google.protobuf.ByteString;
import computer.autonet.adapter.keystore.Pkcs12KeyFiles;
import computer.autonet.base.Amount;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.codec.Ids;
import computer.autonet.codec.KnownVersions;
import computer.autonet.port.keys.KeyFiles;
import computer.autonet.protocol.crypto.DerivedKeys;
import computer.autonet.protocol.crypto.HybridKey;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.genesis.Genesis;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.law.Parameter;
import computer.autonet.testkit.People;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The keys of all scenarios, as a keystore in memory. Mallory runs the gateway, and no honest run pays her or lets her read. */
final class Cast implements KeyFiles, KeyFiles.Store {
    static final String LIAR = "mallory";
    static final String VALIDATOR = "validator";
    static final List<String> NAMES =
            List.of(VALIDATOR, "alice", "bob", "carol", "dave", "erin", "frank", "grace", "heidi", "bot", LIAR);
    private static final Map<String, SigningKey> KEYS =
            NAMES.stream().collect(Collectors.toMap(name -> name, People::key));
    static final Genesis GENESIS = genesis("lies");
    static final HybridKey LIARS_KEY = encryption(LIAR);

    /** By name: the values that stand for that person in a state, each with the liar's own. */
    static final Map<String, Map<ByteString, ByteString>> DISGUISES = disguises();

    static SigningKey key(String name) {
        return Tables.at(KEYS, name);
    }

    static Hash address(String name) {
        return key(name).identity().address();
    }

    static ProcessId account(String name) {
        return ProcessId.owned(Kind.ACCOUNT, GENESIS.networkId(), address(name));
    }

    private static HybridKey encryption(String name) {
        return DerivedKeys.encryption(key(name), account(name), 0);
    }

    /** Everybody has money except the agent, and one validator is enough. */
    static Genesis genesis(String network) {
        var funds = new TreeMap<Identity, Amount>();
        NAMES.stream()
                .filter(name -> !name.equals("bot"))
                .forEach(name -> funds.put(key(name).identity(), Amount.ofTokens(100_000)));
        Law law = KnownVersions.latest()
                .with(Parameter.BEACON_MEMBERS, 1)
                .with(Parameter.CERTIFICATE_PAUSE, SimulatedWorld.TICK_MILLIS);
        return new Genesis(
                network,
                law,
                1,
                funds,
                Tables.empty(),
                People.key("treasury").identity(),
                List.of(key("alice").identity()));
    }

    private static Map<String, Map<ByteString, ByteString>> disguises() {
        Map<String, Map<ByteString, ByteString>> all = new TreeMap<>();
        List<ByteString> liars = values(LIAR);
        for (String name : NAMES) {
            List<ByteString> own = values(name);
            all.put(name, IntStream.range(0, own.size()).boxed().collect(Collectors.toMap(own::get, liars::get)));
        }
        return all;
    }

    private static List<ByteString> values(String name) {
        Bytes reading = encryption(name).publicKey();
        return List.of(
                Ids.bytes(address(name)),
                Ids.bytes(key(name).owner()),
                Ids.bytes(account(name).hash()),
                Ids.bytes(reading),
                Ids.bytes(Hash.digest(reading.toArray())));
    }

    @Override
    public Store open(Path file, char[] password) {
        return this;
    }

    @Override
    public Store create(Path file, char[] password) {
        return new Pkcs12KeyFiles().create(file, password);
    }

    @Override
    public List<String> names() {
        return NAMES.stream().sorted().toList();
    }

    @Override
    public SigningKey signer(String name) {
        return key(name);
    }

    @Override
    public void add(String name, SigningKey key) {
        throw new UnsupportedOperationException();
    }

    @Override
    public void changePassword(char[] next) {
        throw new UnsupportedOperationException();
    }

    @Override
    public String publicPem(String name) {
        throw new UnsupportedOperationException();
    }
}
