package computer.autonet.testkit;

import computer.autonet.base.Bytes;
import computer.autonet.base.ProcessId;
import computer.autonet.codec.Ids;
import computer.autonet.codec.SealedEntry;
import computer.autonet.protocol.process.Input;
import computer.autonet.protocol.program.Answer;
import computer.autonet.protocol.program.ProgramEvent;
import computer.autonet.protocol.program.ProgramRequest;
import computer.autonet.protocol.program.Results;
import computer.autonet.v1.GetAnswerRequest;
import computer.autonet.v1.GetAnswerResponse;
import computer.autonet.v1.ListAnswersRequest;
import computer.autonet.v1.ListAnswersResponse;
import computer.autonet.v1.NumberedAnswer;
import computer.autonet.v1.ProgramAnswer;
import computer.autonet.v1.TryMessageRequest;
import computer.autonet.v1.TryMessageResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** A gateway's calls about programs, answered from a ledger. The caller holds the ledger's monitor. */
public record MemoryPrograms(ManualLedger ledger) {
    /** All that a program has answered. */
    private List<NumberedAnswer> answers(ProcessId program) {
        List<NumberedAnswer> answers = new ArrayList<>();
        var results = new Results();
        for (SealedEntry entry : ledger.log(program)) {
            Optional<ProgramRequest.Computed> result = results.with(entry.draft());
            if (result.isPresent()) {
                for (Answer answer : result.get().answers()) {
                    answers.add(NumberedAnswer.newBuilder()
                            .setNumber(answers.size())
                            .setSlot(entry.draft().slot())
                            .setTimestampMillis(entry.draft().timestampMillis())
                            .setAnswer(ProgramAnswer.newBuilder()
                                    .setGas(answer.gas())
                                    .setFault(answer.fault())
                                    .setUndone(answer.undone())
                                    .setReply(Ids.bytes(answer.reply())))
                            .build());
                }
            }
        }
        return answers;
    }

    public CompletionStage<GetAnswerResponse> getAnswer(GetAnswerRequest in) {
        ProcessId program = Ids.fromProto(in.getProgram());
        long number = in.getMessage().isEmpty()
                ? in.getNumber()
                : ledger.log(program).stream()
                        .filter(entry -> entry.draft().input() instanceof Input.Signed signed
                                && signed.id().equals(Ids.hash(in.getMessage())))
                        .flatMap(entry -> entry.draft().events().stream())
                        .mapToLong(event -> event instanceof ProgramEvent.Assigned assigned ? assigned.number() : 0)
                        .max()
                        .orElseThrow();
        return CompletableFuture.completedFuture(GetAnswerResponse.newBuilder()
                .setAnswer(answers(program).get((int) number))
                .build());
    }

    public CompletionStage<ListAnswersResponse> listAnswers(ListAnswersRequest in) {
        List<NumberedAnswer> all = answers(Ids.fromProto(in.getProgram()));
        int from = (int) (in.getNewest() ? Math.max(in.getFrom(), all.size() - in.getLimit()) : in.getFrom());
        return CompletableFuture.completedFuture(ListAnswersResponse.newBuilder()
                .addAllAnswers(all.subList(from, Math.min(all.size(), from + in.getLimit())))
                .setAnswered(all.size())
                .build());
    }

    public CompletionStage<TryMessageResponse> tryMessage(TryMessageRequest in) {
        Bytes reply = ledger.consult(Ids.fromProto(in.getProgram()), Ids.bytes(in.getMessageBytes()));
        return CompletableFuture.completedFuture(
                TryMessageResponse.newBuilder().setReplyBytes(Ids.bytes(reply)).build());
    }
}
