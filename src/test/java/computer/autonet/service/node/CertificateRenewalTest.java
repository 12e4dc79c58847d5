package computer.autonet.service.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import computer.autonet.adapter.keystore.TlsAuthority;
import computer.autonet.adapter.keystore.TlsFolder;
import computer.autonet.cli.node.RenewCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

class CertificateRenewalTest {
    private static final Duration YEAR = Duration.ofDays(365);

    @TempDir
    Path network;

    private TlsAuthority authority;
    private Path own;

    @BeforeEach
    void issue() throws IOException {
        own = network.resolve("a.tls");
        authority = TlsAuthority.create(network.resolve("authority"), "ours");
        authority.issue(own, "a", List.of("a.example", "127.0.0.1"), YEAR);
    }

    private X509Certificate certificate() throws Exception {
        try (var file = Files.newInputStream(own.resolve("tls.crt"))) {
            return (X509Certificate) CertificateFactory.getInstance("X.509").generateCertificate(file);
        }
    }

    @Test
    void node24ACertificateStaysValidForYearsWithItsKeyAndNames() throws Exception {
        X509Certificate first = certificate();
        Set<X509Certificate> seen = new HashSet<>();
        for (int day = 0; day <= 3 * 365; day += 5) {
            Instant now = Instant.now().plus(Duration.ofDays(day));
            assertThat(TlsFolder.end(own)).isAfter(now.plus(Duration.ofDays(100)));
            CertificateRenewal.renewIfDue(own, now);
            seen.add(certificate());
        }

        assertThat(seen).hasSize(5);
        assertThat(certificate().getPublicKey()).isEqualTo(first.getPublicKey());
        assertThat(certificate().getSubjectAlternativeNames())
                .containsExactlyElementsOf(first.getSubjectAlternativeNames());
        assertThat(authority.hasIssued(own)).isTrue();
    }

    @Test
    void node24TheCommandRenewsAnExpiredCertificateAndNobodySignsAStrangers() throws Exception {
        authority.renew(own, Instant.now().minus(YEAR.multipliedBy(2)));
        Path foreign = network.resolve("b.tls");
        TlsAuthority.create(network.resolve("other"), "ours").issue(foreign, "b", List.of("b"), YEAR);
        byte[] before = Files.readAllBytes(foreign.resolve("tls.crt"));

        assertThat(new CommandLine(new RenewCommand()).execute("--network", network.toString()))
                .isZero();
        CertificateRenewal.renewIfDue(foreign, Instant.now().plus(YEAR));

        assertThat(TlsFolder.end(own)).isAfter(Instant.now().plus(YEAR.minusDays(1)));
        assertThat(foreign.resolve("tls.crt")).hasBinaryContent(before);
    }

    @Test
    void theReportedExpiryIsTheAuthoritysIfThatComesFirst() throws IOException {
        authority.renew(own, authority.end());

        assertThat(TlsFolder.end(own)).isEqualTo(authority.end());
    }

    @Test
    void gate24ANewKeyBesideTheOldCertificateIsNotServed() throws IOException {
        byte[] old = Files.readAllBytes(own.resolve("tls.crt"));
        authority.issue(own, "a", List.of("a"), YEAR);
        Files.write(own.resolve("tls.crt"), old);

        assertThatThrownBy(() -> TlsFolder.open(own)).hasMessageContaining("not the key of tls.crt");
    }
}
