package computer.autonet.cli.identity;

import computer.autonet.protocol.autoid.AutoId;
import computer.autonet.protocol.autoid.AutoidCommand;
import computer.autonet.protocol.autoid.IdLineage;
import computer.autonet.protocol.autoid.KeyConsent;
import computer.autonet.terminal.CliContext;
import computer.autonet.terminal.CliException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.BiFunction;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The commands for changed, lost and stolen keys. */
final class IdKeyCommands {
    private IdKeyCommands() {}

    @Command(
            name = "rotate",
            mixinStandardHelpOptions = true,
            description = "Replace an id's key. The id and its allowance stay.",
            footer = "Example: autonet id rotate acme/buyer --key bot2 --as alice")
    static final class Rotate implements Callable<Integer> {
        private final CliContext context;

        @Mixin
        IdTarget target = new IdTarget();

        @Mixin
        IdCertificateOptions certificate = new IdCertificateOptions();

        @Option(names = "--key", required = true, paramLabel = "KEY", description = IdKeyArguments.NEW_KEY)
        String key = "";

        Rotate(CliContext context) {
            this.context = context;
        }

        @Override
        public Integer call() throws IOException {
            return replaceKey(context, target, certificate, key, AutoidCommand.Rotate::new);
        }
    }

    @Command(
            name = "recover",
            mixinStandardHelpOptions = true,
            description = {
                "Replace a stolen key, as an ancestor or with the recovery key.",
                "The ids below are suspended until they are renewed, and authorisations end."
            },
            footer = "Example: autonet id recover autoid:1234abcd --key alice2 --as safe")
    static final class Recover implements Callable<Integer> {
        private final CliContext context;

        @Mixin
        IdTarget target = new IdTarget();

        @Mixin
        IdCertificateOptions certificate = new IdCertificateOptions();

        @Option(names = "--key", required = true, paramLabel = "KEY", description = IdKeyArguments.NEW_KEY)
        String key = "";

        Recover(CliContext context) {
            this.context = context;
        }

        @Override
        public Integer call() throws IOException {
            return replaceKey(context, target, certificate, key, AutoidCommand.Recover::new);
        }
    }

    @Command(
            name = "revoke",
            mixinStandardHelpOptions = true,
            description = "Revoke an id and all ids below it.",
            footer = "Example: autonet id revoke acme/buyer --as alice")
    static final class Revoke implements Callable<Integer> {
        private final CliContext context;

        @Mixin
        IdTarget target = new IdTarget();

        Revoke(CliContext context) {
            this.context = context;
        }

        @Override
        public Integer call() throws IOException {
            return target.change(
                    context,
                    operations -> operations.submit(
                            new AutoidCommand.Revoke(operations.id().path())));
        }
    }

    /** Replaces the key, then signs every certificate for which this keystore has the issuer's key. */
    private static int replaceKey(
            CliContext context,
            IdTarget target,
            IdCertificateOptions certificate,
            String key,
            BiFunction<String, KeyConsent, AutoidCommand> command)
            throws IOException {
        return target.change(context, operations -> {
            AutoId id = operations.id();
            IdLineage before = operations.lineage();
            var unused = certificate.lifetime(before.row().kind());
            if (certificate.hosts.isEmpty()) {
                certificate.hosts = new ArrayList<>(IdOperations.hosts(before.row()));
            }
            KeyConsent consent = IdKeyArguments.consent(context, target.signer, key, id);
            Optional<IdOperations> successor = IdKeyArguments.isRequest(key)
                    ? Optional.empty()
                    : Optional.of(operations.signedBy(target.signer.keystore.signer(context.keyFiles(), key)));
            Optional<IdOperations> issuer = id.path().isEmpty()
                    ? successor
                    : Optional.of(operations)
                            .filter(own -> own.signer()
                                    .identity()
                                    .equals(before.issuer().row().holder()));
            if (issuer.isEmpty() && (certificate.out != null || certificate.time != null)) {
                throw CliException.users(
                        "FLAG_INVALID",
                        "only the issuer can sign the new certificate",
                        "leave --out and --time to its id renew");
            }
            operations.submit(command.apply(id.path(), consent));
            if (issuer.isPresent()) {
                issuer.get().certify(consent.identity(), certificate);
            }
            if (before.row().issuer()) {
                successor.ifPresent(IdOperations::recertifyChildren);
            }
        });
    }
}
