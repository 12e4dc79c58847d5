package computer.autonet.terminal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import computer.autonet.adapter.keystore.TlsAuthority;
import computer.autonet.base.Hash;
import computer.autonet.base.HostPort;
import computer.autonet.base.ProcessId;
import computer.autonet.protocol.court.NetworkCourt;
import computer.autonet.support.net.ConnectionProblem;
import computer.autonet.terminal.profile.Profile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateExpiredException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

class GatewayAddressTest {
    @TempDir
    private Path folder;

    private final GatewayAddress place = GatewayAddress.of(new HostPort("127.0.0.1", 9090));

    @Test
    void sell01AProfilesCourtAndCheckpointApplyOnlyToItsOwnGateways() {
        Optional<Hash> checkpoint = Optional.of(Hash.digest("checkpoint"));
        Optional<ProcessId> court = checkpoint.map(NetworkCourt::id);
        var profile = new Profile(
                "lab",
                place.addresses(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                checkpoint,
                Optional.empty(),
                court);
        for (int port : List.of(9090, 9091)) {
            var line = new CommandLine(place);
            line.parseArgs("--gateway=127.0.0.1:" + port);
            place.fill(profile, new GivenFlags(line.getCommandSpec()));

            assertThat(place.court()).isEqualTo(court.filter(own -> port == 9090));
            assertThat(place.checkpoint()).isEqualTo(checkpoint.filter(own -> port == 9090));
        }
    }

    @Test
    void gate26WhatIsMissingForACertificateIsNamed() throws Exception {
        assertThat(place.tls()).isEmpty();
        TlsAuthority.create(folder, "clients")
                .issue(folder.resolve("alice"), "alice", List.of("alice"), Duration.ofDays(1));
        place.certificate = folder.resolve("alice").toString();
        assertThatThrownBy(place::tls).hasMessageStartingWith("CA_MISSING: --client-certificate requires --ca");
        place.authority = folder.resolve("ca.key").toString();
        assertThatThrownBy(place::tls).hasMessageStartingWith("CA_UNREADABLE: --ca " + place.authority);
        place.authority = folder.resolve("ca.crt").toString();
        assertThat(place.tls()).isPresent();
        Files.copy(folder.resolve("alice/tls.crt"), folder.resolve("tls.crt"));
        Files.writeString(folder.resolve("tls.key"), "-----BEGIN RSA PRIVATE KEY-----");
        place.certificate = folder.toString();
        assertThatThrownBy(place::tls)
                .hasMessageStartingWith("CERTIFICATE_UNREADABLE: --client-certificate " + folder)
                .hasMessageContaining("name a folder with tls.crt and its tls.key");
    }

    @Test
    void net03APasswordWithACommaIsNotQuoted() {
        assertThatThrownBy(() -> GatewayAddress.parse("https://ada:secret,1@localhost", ""))
                .hasMessageContaining("takes no login")
                .hasMessageNotContaining("secret");
    }

    @Test
    void net03AnExpiredCertificateLeadsToTheCommandThatKeepsItsNames() {
        var expired = ConnectionProblem.behind(new CertificateExpiredException("NotAfter: today"));
        assertThat(ConnectionErrors.of(expired.orElseThrow(), "node:9090").remedy())
                .contains("network renew");
    }

    @ParameterizedTest
    @CsvSource({
        "Unsupported or unrecognized SSL message,leave out --ca",
        "Received fatal alert: bad_certificate,--client-certificate",
        "Remote host terminated the handshake,pass its CA certificate"
    })
    void cli11EachHandshakeFailureHasItsOwnRemedy(String failure, String remedy) {
        assertThat(ConnectionErrors.ofHandshake(failure, "node:9090").remedy()).contains(remedy);
    }
}
