package computer.autonet.cli.identity;

import computer.autonet.protocol.autoid.AutoId;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.terminal.CliContext;
import computer.autonet.terminal.GatewayOptions;
import computer.autonet.terminal.IdLookup;
import computer.autonet.terminal.Session;
import computer.autonet.terminal.SignerOptions;
import computer.autonet.terminal.output.OutputOptions;
import java.io.IOException;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** The arguments of a signed command about one id. */
final class IdTarget {
    static final String DESCRIPTION = "An Auto ID, such as autoid:1234abcd/buyer or acme/buyer.";

    @Mixin
    OutputOptions output = new OutputOptions();

    @Mixin
    GatewayOptions gateway = new GatewayOptions();

    @Mixin
    SignerOptions signer = new SignerOptions();

    @Parameters(index = "0", paramLabel = "ID", description = DESCRIPTION)
    String id = "";

    interface Change {
        void apply(IdOperations operations) throws IOException;
    }

    /** Applies the change, prints the id as it is afterwards, and returns the exit status. */
    int change(CliContext context, Change change) throws IOException {
        SigningKey key = signer.key(context.keyFiles());
        try (Session session = gateway.open(context.connector())) {
            var ids = new IdLookup(session);
            AutoId resolved = ids.own(id, key.identity());
            change.apply(new IdOperations(session, ids, resolved, key));
            output.print(IdReport.of(session, resolved));
        }
        return 0;
    }
}
