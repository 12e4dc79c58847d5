package computer.autonet.service.cloud;

import static computer.autonet.service.cloud.CircleLedger.DAVE;
import static computer.autonet.service.cloud.CircleLedger.ERIN;
import static computer.autonet.service.cloud.CircleLedger.FARM;
import static computer.autonet.service.cloud.CircleLedger.LIFE_MILLIS;
import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.Amount;
import computer.autonet.base.Asset;
import computer.autonet.base.HostPort;
import computer.autonet.base.ProcessId;
import computer.autonet.client.Verification;
import computer.autonet.codec.KnownVersions;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.charter.Alternative;
import computer.autonet.protocol.charter.Measure;
import computer.autonet.protocol.charter.RollEntry;
import computer.autonet.protocol.dao.DaoCommand;
import computer.autonet.protocol.deployment.ApprovedTerms;
import computer.autonet.protocol.deployment.DeploymentCommand;
import computer.autonet.protocol.proposal.ProposalCommand;
import computer.autonet.testkit.VirtualNetwork;
import computer.autonet.testkit.VirtualValidators;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A provider whose client asks for proofs. */
@Tag("faults")
class VerifyingProviderTest {
    private final VirtualNetwork network = new VirtualNetwork(CircleLedger.genesis(KnownVersions.latest()));
    private final CloudClient member = new CloudClient(network.client());

    @Test
    void cloud14NoBondIsLockedForAVersionThatNoCheckpointCovers(@TempDir Path folder) throws IOException {
        var validators = new VirtualValidators(network, List.of(DAVE, ERIN));
        var found = new DaoCommand.Found(DAVE.identity(), "ops", "", CircleLedger.charter(1), List.of(DAVE.identity()));
        ProcessId circle = member.submit(DAVE, new AccountCommand.Create(found, Amount.ofTokens(100), Asset.ATN))
                .created()
                .get(0);
        ProcessId id = member.submit(
                        DAVE, new AccountCommand.Create(new DeploymentCommand.Found(DAVE.identity(), circle)))
                .created()
                .get(0);
        var cloud = new CloudClient(validators.client(network.gateway(), Verification.Listener.NONE));
        validators.pause(true);
        ApprovedTerms terms = CircleLedger.terms(
                folder, "app", blob -> member.result(member.network().putBlob(DAVE, blob)));
        adopt(
                circle,
                new Measure.Entrust(
                        DeploymentCommand.Approve.lock(id, 1, terms, terms.price(), member.nowMillis() + LIFE_MILLIS)));

        List<String> events = new ArrayList<>();
        try (var ingress = new ReplicaIngress(new HostPort("127.0.0.1", 0), Optional.empty());
                var hosted = new HostedDeployment(
                        new ComputeProvider.Setup(
                                cloud,
                                FARM,
                                new RecordingSandbox(events::add),
                                ingress,
                                new HostPort("127.0.0.1", 1),
                                CircleLedger.offer(circle),
                                folder,
                                Optional.of(log -> 0),
                                Map.of(),
                                events::add),
                        id)) {
            network.elapse(2_000);
            hosted.step(true);
            assertThat(events).singleElement().asString().contains("no checkpoint covers version 1");
            assertThat(member.state(id).leases()).isEmpty();

            validators.pause(false);
            validators.certify();
            network.elapse(2_000);
            hosted.step(true);
            assertThat(member.state(id).leases()).as("%s", events).containsKey(FARM.identity());
        }
    }

    private void adopt(ProcessId circle, Measure measure) {
        ProcessId proposal = member.submit(
                        DAVE,
                        circle,
                        new DaoCommand.Propose("Run", "", "", List.of(new Alternative("", List.of(measure)))))
                .created()
                .get(0);
        RollEntry row =
                RollEntry.of(member.circle(circle).members(), DAVE.identity()).orElseThrow();
        member.submit(DAVE, proposal, new ProposalCommand.Vote(List.of(1), row));
    }
}
