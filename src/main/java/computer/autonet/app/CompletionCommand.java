package computer.autonet.app;

import computer.autonet.terminal.output.OutputOptions;
import computer.autonet.terminal.output.Report;
import java.util.concurrent.Callable;
import picocli.AutoComplete;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code ./autonet completion}: what a shell needs to complete commands and flags. */
@Command(
        name = "completion",
        mixinStandardHelpOptions = true,
        description = "Print the completion script for bash and zsh.",
        footer = {
            "Example: source <(autonet completion)",
            "         autonet completion > ~/.local/share/bash-completion/completions/autonet"
        })
final class CompletionCommand implements Callable<Integer> {
    @Mixin
    private final OutputOptions output = new OutputOptions();

    @Override
    public Integer call() {
        String script = AutoComplete.bash("autonet", Main.line()) + "\n";
        if (output.json()) {
            output.print(new Report().with("script", script));
        } else {
            output.raw(script);
        }
        return 0;
    }
}
