package computer.autonet.cli.market;

import computer.autonet.terminal.CliContext;

/** Replaced by the package {@code cli.infer}. */
public record MarketInferOptions(CliContext context) {}
