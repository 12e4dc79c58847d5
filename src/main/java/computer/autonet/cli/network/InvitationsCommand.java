package computer.autonet.cli.network;

import computer.autonet.base.Identity;
import computer.autonet.cli.pipe.StandardContext;
import computer.autonet.terminal.CliContext;
import computer.autonet.terminal.GatewayOptions;
import computer.autonet.terminal.SignerOptions;
import computer.autonet.terminal.output.OutputOptions;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code autonet network invitations}: what became of an identity's invitations. */
@Command(
        name = "invitations",
        mixinStandardHelpOptions = true,
        description = "List your invitations, and who has claimed them.",
        footer = {
            "Example: autonet network invitations --as owner",
            "To withdraw one, or remove its claimant: autonet network strike NUMBER"
        })
public final class InvitationsCommand implements Callable<Integer> {
    @Mixin
    OutputOptions output = new OutputOptions();

    @Mixin
    GatewayOptions gateway = new GatewayOptions();

    @Mixin
    SignerOptions signer = new SignerOptions();

    @Option(names = "--out", paramLabel = "FILE", description = "Also write the claimants' addresses, for --member.")
    @Nullable
    Path out;

    private final CliContext context;

    public InvitationsCommand() {
        this(StandardContext.create());
    }

    public InvitationsCommand(CliContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws IOException {
        Identity inviter = signer.key(context.keyFiles()).identity();
        output.print(new InvitationList(gateway).report(context.connector(), inviter, Optional.ofNullable(out)));
        return 0;
    }
}
