package computer.autonet.cli.serve;

import computer.autonet.port.keys.KeyFiles;
import computer.autonet.port.training.Quantization;
import computer.autonet.service.serve.ServedModel;
import computer.autonet.service.serve.ServedTexts;
import computer.autonet.terminal.GatewayOptions;
import computer.autonet.terminal.Session;
import java.util.List;
import java.util.function.Consumer;
import picocli.CommandLine;

/** Lets simulations in other packages run {@code serve --market} without its HTTP server. */
public final class ServeSteps {
    private ServeSteps() {}

    public static void serve(KeyFiles keys, Session session, Consumer<ServedModel> requests, String... flags) {
        ServeMarketOptions market = CommandLine.populateCommand(new ServeMarketOptions(), flags);
        try {
            requests.accept(market.open(new GatewayOptions(), keys, () -> session, 1, line -> {})
                    .open(List.of(market.wanted("model", "", 0, Quantization.NONE)), ServedTexts.DEFAULTS)
                    .get(0));
        } finally {
            market.close();
        }
    }
}
