package computer.autonet.cli.node;

import computer.autonet.service.exam.ExamGrade;
import computer.autonet.service.exam.ExamResult;
import computer.autonet.service.exam.JudgeExam;
import computer.autonet.terminal.CliException;
import computer.autonet.terminal.OutputOptions;
import computer.autonet.terminal.Report;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code autonet judge exam}. */
@Command(
        name = "exam",
        mixinStandardHelpOptions = true,
        description = {
            "Score a language model as a judge, on 60 model-labelled proposals and projects.",
            "Some have prompt injections or pictures. It needs no network or key, and exits with 1 on a fail."
        },
        footer = "Example: autonet judge exam --endpoint http://127.0.0.1:8080/v1 --model qwen2.5-1.5b")
public final class JudgeExamCommand implements Callable<Integer> {
    @Mixin
    OutputOptions output = new OutputOptions();

    @Option(
            names = "--endpoint",
            required = true,
            paramLabel = "URL",
            description = "Base URL before /chat/completions.")
    URI endpoint = URI.create("");

    @Option(names = "--model", required = true, paramLabel = "NAME", description = "Model name at the endpoint.")
    String model = "";

    @Mixin
    JudgeEndpointOptions asking = new JudgeEndpointOptions();

    @Option(
            names = "--sample",
            paramLabel = "N",
            description = "Ask only the first N cases of each part, as a trial run that is not graded.")
    @Nullable
    Integer sample;

    @Override
    public Integer call() throws IOException {
        if (sample != null && sample < 1) {
            throw CliException.users("FLAG_INVALID", "--sample is " + sample, "give 1 or more");
        }
        var judge =
                asking.judge(List.of(endpoint), model, Long.MAX_VALUE, notice -> output.progress("warning: " + notice));
        ExamResult result = new JudgeExam(judge, output::progress).take(sample == null ? Integer.MAX_VALUE : sample);
        Report report = new Report().with("model", model);
        if (sample != null) {
            output.print(result.addTo(report.with("result", "not graded")));
            return 0;
        }
        output.print(result.addTo(report.with("result", result.grade().label())));
        asking.record(endpoint, model).save(result.grade());
        return result.grade() == ExamGrade.FAILED ? 1 : 0;
    }
}
