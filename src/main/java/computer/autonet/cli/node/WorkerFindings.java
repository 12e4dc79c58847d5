package computer.autonet.cli.node;

import computer.autonet.base.Hash;
import computer.autonet.engine.governance.checkpoint.CertifiedPast;
import computer.autonet.service.work.Console;
import computer.autonet.support.UserError;
import computer.autonet.terminal.GatewayAddress;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;

/** Saves a worker's checkpoints, and warns or stops it if its node's history may be false: work there earns nothing and risks the stake (CERT-12). */
final class WorkerFindings implements CertifiedPast.Findings {
    private static final String ASK_FOR_NEWER =
            "get a newer checkpoint from a trusted source (committee show) and pass --certificate";

    private final GatewayAddress gateway;
    private final KnownCertificate seen;
    private final ProfileCheckpoint profile;
    private final Console console;
    private final CompletableFuture<String> over;

    WorkerFindings(GatewayAddress gateway, KnownCertificate seen, Console console, CompletableFuture<String> over) {
        this.gateway = gateway;
        this.seen = seen;
        this.profile = new ProfileCheckpoint(gateway);
        this.console = console;
        this.over = over;
    }

    @Override
    public void certified(Hash id) {
        try {
            seen.write(id);
            profile.accept(id);
        } catch (UserError e) {
            over.completeExceptionally(e);
        }
    }

    @Override
    public void differs(String why) {
        over.completeExceptionally(new UserError(
                "NODE_UNRELIABLE",
                "the node at " + gateway.address() + " does not match the validators' checkpoint: " + why,
                "work through another node (--gateway HOST:PORT)"));
    }

    @Override
    public void lostTrack(String why) {
        over.completeExceptionally(new UserError(
                "NODE_UNRELIABLE",
                "the node at " + gateway.address() + " may be serving a forged network: " + why,
                ASK_FOR_NEWER));
    }

    /** CERT-16: a halt of the committee looks the same, and work has to go on after it. */
    @Override
    public void unconfirmed(long sinceMillis, String why) {
        Instant since = Instant.ofEpochSecond(sinceMillis / 1_000);
        console.say(
                "unchecked",
                "what the node at " + gateway.address() + " has shown since " + since + " may be forged: " + why
                        + "; if the network still produces checkpoints, " + ASK_FOR_NEWER
                        + ", or use another --gateway",
                event -> event.with("since", since.toString()).with("why", why));
    }

    @Override
    public void stale(String why, String remedy, boolean fatal) {
        if (fatal) {
            over.completeExceptionally(new UserError("CHECKPOINT_STALE", why, remedy));
        } else {
            console.say("stale", why + "; " + remedy, event -> event.with("why", why));
        }
    }

    @Override
    public void confirmed() {
        console.say("checked", "checkpoints confirm the node's data again", event -> event);
    }
}
