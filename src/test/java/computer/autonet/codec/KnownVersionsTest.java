package computer.autonet.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.InvalidProtocolBufferException;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.protocol.constitution.ConstitutionGuard;
import computer.autonet.protocol.genesis.Genesis;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.law.Parameter;
import computer.autonet.protocol.process.Draft;
import computer.autonet.protocol.process.Input;
import computer.autonet.protocol.process.Outbox;
import computer.autonet.v1.HostSnapshot;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** What names a version of the rules or the constitution that this program does not have is refused, wherever it comes from. */
class KnownVersionsTest {
    private static final Identity ALICE = new Identity(Hash.digest("alice"));
    private static final Law LATEST = KnownVersions.latest();
    private static final List<Law> UNKNOWN = List.of(
            LATEST.with(Parameter.RULES_VERSION, LATEST.rulesVersion() + 1),
            LATEST.with(Parameter.CONSTITUTION_VERSION, LATEST.constitutionVersion() + 1));

    private static Genesis genesis(Law versions) {
        return new Genesis("known", versions, 1, Tables.empty(), Tables.empty(), ALICE, List.of());
    }

    private static ProcessId account(Genesis genesis) {
        return ProcessId.owned(Kind.ACCOUNT, genesis.networkId(), ALICE.address());
    }

    private static String named(Law unknown) {
        return unknown.rulesVersion() > LATEST.rulesVersion()
                ? "version " + unknown.rulesVersion() + " of the rules"
                : "version " + unknown.constitutionVersion() + " of the constitution";
    }

    private static Bytes firstEntry(ProcessId process, Law versions) {
        var draft = new Draft(
                0,
                1,
                1,
                Optional.of(versions),
                new Input.Tick(1),
                List.of(),
                Optional.empty(),
                0,
                List.of(),
                Optional.empty());
        return EntryCodec.seal(process, draft, process.hash()).stored();
    }

    @Test
    void proc15ALogOfEveryVersionThatTheProgramHasIsRead() {
        for (int rules = 1; rules <= LATEST.rulesVersion(); rules++) {
            for (int constitution = 1; constitution <= LATEST.constitutionVersion(); constitution++) {
                Law versions = Law.FIRST
                        .with(Parameter.RULES_VERSION, rules)
                        .with(Parameter.CONSTITUTION_VERSION, constitution);
                ProcessId process = account(genesis(versions));
                assertThat(EntryCodec.read(process, firstEntry(process, versions))
                                .draft()
                                .law())
                        .contains(versions);
            }
        }
    }

    @Test
    void law07AProgramKnowsWhichLawsItCannotDecideBy() {
        assertThat(KnownVersions.lacking(LATEST)).isEmpty();
        for (Law unknown : UNKNOWN) {
            assertThat(KnownVersions.lacking(unknown))
                    .get()
                    .satisfies(why -> assertThat(why.found() + why.remedy())
                            .contains(named(unknown))
                            .contains("install a release of Autonet"));
        }
    }

    @Test
    void proc15ALogOfAnUnknownVersionIsRefusedByName() {
        for (Law unknown : UNKNOWN) {
            ProcessId process = account(genesis(unknown));
            assertThatThrownBy(() -> EntryCodec.read(process, firstEntry(process, unknown)))
                    .isInstanceOf(CorruptEntryException.class)
                    .hasMessageContaining(process.toString())
                    .hasMessageContaining(named(unknown))
                    .hasMessageContaining("install a release of Autonet");
        }
    }

    @Test
    void proc15AStateOfAnUnknownVersionIsRefusedByName() throws InvalidProtocolBufferException {
        Genesis genesis = genesis(LATEST);
        var state = KindCodec.of(Kind.ACCOUNT)
                .kernel(genesis, new ConstitutionGuard())
                .initial(account(genesis));
        Bytes sound = OutboxCodec.encode(state, Outbox.EMPTY);
        assertThat(OutboxCodec.decode(state.id(), sound).state()).isEqualTo(state);
        for (Law unknown : UNKNOWN) {
            var snapshot = HostSnapshot.parseFrom(sound.toArray()).toBuilder();
            snapshot.getStateBuilder().setLaw(LawCodec.toProto(unknown));
            assertThatThrownBy(() -> OutboxCodec.decode(
                            state.id(), Bytes.of(snapshot.build().toByteArray())))
                    .isInstanceOf(UnknownVersionException.class)
                    .hasMessageContaining(named(unknown));
        }
    }

    @Test
    void proc15Gen05ANetworkOfAnUnknownVersionIsRefusedByName() {
        for (Law unknown : UNKNOWN) {
            String file = GenesisCodec.toJson(genesis(unknown));
            assertThatThrownBy(() -> GenesisCodec.fromJson(file))
                    .isInstanceOf(UnknownVersionException.class)
                    .hasMessageContaining(named(unknown))
                    .hasMessageContaining("this program has "
                            + (unknown.rulesVersion() > LATEST.rulesVersion()
                                    ? "versions 1 to " + LATEST.rulesVersion()
                                    : "version 1 alone")
                            + "; install a release of Autonet");
            assertThatThrownBy(() -> KindCodec.of(Kind.ACCOUNT).kernel(genesis(unknown), new ConstitutionGuard()))
                    .isInstanceOf(UnknownVersionException.class);
        }
    }
}
