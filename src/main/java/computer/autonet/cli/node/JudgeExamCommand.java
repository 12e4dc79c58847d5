package computer.autonet.cli.node;

import computer.autonet.port.llm.LocalModel;
import computer.autonet.port.training.Quantization;
import computer.autonet.service.exam.ExamGrade;
import computer.autonet.service.exam.ExamRecord;
import computer.autonet.service.exam.ExamResult;
import computer.autonet.service.exam.JudgeExam;
import computer.autonet.terminal.CliException;
import computer.autonet.terminal.GivenFlags;
import computer.autonet.terminal.output.OutputOptions;
import computer.autonet.terminal.output.Report;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/** {@code autonet judge exam}. */
@Command(
        name = "exam",
        mixinStandardHelpOptions = true,
        description = {
            "Score a language model as a judge, on 60 model-labelled proposals and projects, or on your own.",
            "Some have prompt injections or pictures. It needs no network or key, and exits with 1 on a fail.",
            "Without --endpoint it runs the model on this machine."
        },
        footer = {
            "Example: autonet judge exam --model HuggingFaceTB/SmolLM3-3B",
            "         autonet judge exam --endpoint http://127.0.0.1:8080/v1 --model qwen2.5-1.5b --cases our.csv"
        })
public final class JudgeExamCommand implements Callable<Integer> {
    /** Cases that a local model computes together, which costs less than one after another. */
    private static final int LOCAL_BATCH = 8;

    @Mixin
    OutputOptions output = new OutputOptions();

    @Option(names = "--endpoint", paramLabel = "URL", description = "Base URL before /chat/completions.")
    @Nullable
    URI endpoint;

    @Option(
            names = "--model",
            required = true,
            paramLabel = "NAME",
            description = "A Hugging Face name or a folder; with --endpoint, the model's name there.")
    String model = "";

    @Option(
            names = "--cases",
            paramLabel = "FILE",
            description =
                    "Your own cases, which are scored but not graded: a table with the columns part, ruling, title,"
                            + " text, answer and picture.")
    @Nullable
    Path cases;

    @Mixin
    JudgeQuantizeOption quantize = new JudgeQuantizeOption();

    @Mixin
    ThreadsOption cores = new ThreadsOption();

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
        asking.check(output.command);
        if (endpoint != null && new GivenFlags(output.command).has("--threads")) {
            throw new ParameterException(output.command.commandLine(), "--threads has no effect with --endpoint");
        }
        if (endpoint != null && quantize.type != Quantization.INT8) {
            throw new ParameterException(output.command.commandLine(), "--quantize has no effect with --endpoint");
        }
        JudgeExam whole = cases == null ? JudgeExam.builtIn() : JudgeExam.of(cases);
        JudgeExam exam = sample == null ? whole : whole.sample(sample);
        if (endpoint != null) {
            var judge = asking.judge(
                    List.of(endpoint), model, Long.MAX_VALUE, notice -> output.progress("warning: " + notice));
            return print(exam.take(judge, 1, output::progress), asking.record(endpoint, model));
        }
        try (LocalModel local = LocalModel.open(model, quantize.type, cores.count(), output::progress)) {
            return print(
                    exam.take(local.judge(), LOCAL_BATCH, output::progress),
                    ExamRecord.ofUser(local.enlistment(), model));
        }
    }

    private int print(ExamResult result, ExamRecord record) {
        if (sample != null || cases != null) {
            output.print(report(result, "not graded"));
            return 0;
        }
        output.print(report(result, result.grade().label()));
        record.save(result.grade());
        return result.grade() == ExamGrade.FAILED ? 1 : 0;
    }

    private Report report(ExamResult result, String grade) {
        ExamResult.Score total = result.total();
        Report report = new Report()
                .with("model", model)
                .with("result", grade)
                .with("cases", total.cases())
                .with("right", total.right())
                .with("chance", total.chance());
        return withErrors(report, total)
                .with("undecided", total.undecided())
                .with(
                        "parts",
                        result.parts().stream().map(JudgeExamCommand::row).toList());
    }

    private static Report row(ExamResult.Score score) {
        Report row = new Report()
                .with("part", score.part())
                .with("cases", score.cases())
                .with("right", score.right())
                .with("wrong", score.wrong())
                .with("undecided", score.undecided())
                .with("chance", score.chance())
                .with("needed", score.needed());
        return withErrors(row, score);
    }

    private static Report withErrors(Report report, ExamResult.Score score) {
        return report.with("harmful", score.harmful())
                .with("false approvals", score.falseApprovals())
                .with("false rejections", score.falseRejections());
    }
}
