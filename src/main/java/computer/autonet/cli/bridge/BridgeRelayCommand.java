package computer.autonet.cli.bridge;

import computer.autonet.adapter.chain.AnchorClient;
import computer.autonet.adapter.chain.BridgeConnection;
import computer.autonet.audit.bridge.BridgeLog;
import computer.autonet.client.Freshness;
import computer.autonet.engine.bridge.BridgeLoop;
import computer.autonet.engine.bridge.BridgeRelayer;
import computer.autonet.protocol.bridge.EvmWords;
import computer.autonet.service.bridge.BridgeService;
import computer.autonet.terminal.CliContext;
import computer.autonet.terminal.Session;
import computer.autonet.terminal.output.Report;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code autonet bridge relay}. */
@Command(
        name = "relay",
        mixinStandardHelpOptions = true,
        description = "Submit signed checkpoints to the chain and finalize them, until Ctrl-C. "
                + "Any wallet with gas money can do this.",
        footer = "Example: autonet bridge relay --wallet w.json --rpc URL")
final class BridgeRelayCommand implements Callable<Integer> {
    private final CliContext context;

    @Mixin
    BridgeOptions common = new BridgeOptions();

    @Mixin
    ChainOptions chain = new ChainOptions();

    BridgeRelayCommand(CliContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws InterruptedException {
        try (Session session = common.gateway.open(context.connector()).at(Freshness.FIXED)) {
            BridgeLog log = common.bridge.find(session);
            try (BridgeConnection link = chain.connect(log);
                    var loop = new BridgeLoop(common.output::progress)) {
                var contract =
                        new AnchorClient(link, log.last().terms().orElseThrow().confirmations());
                var relayer = new BridgeRelayer(log, contract, 0);
                common.output.progress(EvmWords.hex(link.address()) + " relays for " + log.id());
                loop.repeat(BridgeService.pause(log.last()), () -> {
                    long gasBefore = link.gasUsed();
                    link.finishPending();
                    relayer.turn();
                    if (link.gasUsed() > gasBefore) {
                        report(contract);
                    }
                });
                new CountDownLatch(1).await();
                return 0;
            }
        }
    }

    private void report(AnchorClient contract) {
        String news =
                "the chain is at checkpoint " + contract.lastEpoch() + ", final up to " + contract.lastFinalEpoch();
        common.output.line(news, new Report().with("event", "bridge").with("what", news));
    }
}
