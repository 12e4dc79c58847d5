package computer.autonet.cli.project;

import computer.autonet.cli.market.MarketInferOptions;
import computer.autonet.terminal.CliContext;

/** Replaced by its superclass. */
public final class InferCommand extends computer.autonet.cli.infer.InferCommand {
    public InferCommand(CliContext context) {
        super(context);
    }

    public InferCommand(CliContext context, MarketInferOptions options) {
        this(context);
    }
}
