package computer.autonet.cli.program;

import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.codec.SealedEntry;
import computer.autonet.protocol.process.Event;
import computer.autonet.protocol.process.Input;
import computer.autonet.protocol.process.Parcel;
import computer.autonet.protocol.process.Payload;
import computer.autonet.protocol.program.Answer;
import computer.autonet.protocol.program.Letter;
import computer.autonet.protocol.program.Post;
import computer.autonet.protocol.program.ProgramCommand;
import computer.autonet.protocol.program.ProgramEvent;
import computer.autonet.protocol.program.ProgramRequest;
import computer.autonet.protocol.program.ProgramRules;
import computer.autonet.protocol.program.ProgramState;
import computer.autonet.protocol.program.Results;
import computer.autonet.terminal.Session;
import computer.autonet.terminal.output.Report;
import computer.autonet.v1.NumberedAnswer;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Traces a message's origin and the messages that it caused, across the logs of programs. */
final class MessageTrace {
    /** Two programs may answer one another for ever. */
    private static final int MOST = 100;

    private final Session session;
    private final Map<ProcessId, Log> logs = new HashMap<>();

    MessageTrace(Session session) {
        this.session = session;
    }

    /** @param messages the entries by which a program got its messages, by their numbers */
    private record Log(List<SealedEntry> entries, Map<Long, SealedEntry> messages) {
        static Log of(List<SealedEntry> entries) {
            Map<Long, SealedEntry> messages = new HashMap<>();
            entries.stream()
                    .filter(entry -> entry.process().kind() == ProgramRules.KIND)
                    .forEach(entry ->
                            ProgramReport.got(entry).forEach(message -> messages.put(message.number(), entry)));
            return new Log(entries, messages);
        }

        SealedEntry message(long number) {
            return Tables.at(messages, number);
        }
    }

    private Log log(ProcessId process) {
        return logs.computeIfAbsent(process, id -> Log.of(session.entries(id, 0)));
    }

    /**
     * The messages whose answers an entry of a program sends, one for each of the last places in its outbox. What stands before them
     * has to do with bonds.
     */
    private List<Long> answered(ProcessId program, long slot) {
        var results = new Results();
        Optional<ProgramRequest.Computed> computed = Optional.empty();
        for (SealedEntry entry : log(program).entries().subList(0, (int) slot + 1)) {
            computed = results.with(entry.draft());
        }
        List<Long> messages = new ArrayList<>();
        long number = computed.map(ProgramRequest.Computed::from).orElse(0L);
        for (Answer answer : computed.map(ProgramRequest.Computed::answers).orElse(List.of())) {
            long posts = answer.posts().stream().filter(Post::leaves).count();
            // Money that came with a message is freed, or returns.
            int paid = isPaid(log(program).message(number)) ? 1 : 0;
            messages.addAll(
                    Collections.nCopies(paid + (int) posts + answer.births().size(), number));
            number++;
        }
        return messages;
    }

    private static boolean isPaid(SealedEntry message) {
        return message.draft().input() instanceof Input.FromProcess from
                && from.payload() instanceof Payload.Ask
                && from.payload().command() instanceof ProgramRequest.Receive;
    }

    // Back

    /** @param number of the message that it gave a program */
    private record Cause(SealedEntry entry, Optional<Long> number) {}

    /** A message, the one for which it was sent, and so on, up to what somebody has signed. */
    List<Report> causes(ProcessId program, long number) {
        List<Report> causes = new ArrayList<>();
        Optional<Cause> next = Optional.of(new Cause(log(program).message(number), Optional.of(number)));
        while (next.isPresent() && causes.size() < MOST) {
            SealedEntry entry = next.get().entry();
            Input input = entry.draft().input();
            Report cause = new Report()
                    .with("process", name(entry.process()))
                    .with("message", next.get().number())
                    .with("slot", entry.draft().slot())
                    .with("at", Instant.ofEpochMilli(entry.draft().timestampMillis()));
            if (input instanceof Input.FromProcess from) {
                cause.with("from", name(from.source()));
                next = Optional.of(sender(from));
            } else if (input instanceof Input.Signed signed) {
                signed(cause, entry, signed);
                next = Optional.empty();
            } else {
                // Whoever founds a program sets its clock.
                cause.with("from", "the clock");
                next = Optional.ofNullable(log(entry.process()).messages().get(0L))
                        .map(founding -> new Cause(founding, Optional.of(0L)));
            }
            causes.add(cause);
        }
        return causes;
    }

    private static Object name(ProcessId process) {
        return process.kind() == ProgramRules.KIND ? ProgramState.text(process.hash()) : process;
    }

    private static void signed(Report cause, SealedEntry entry, Input.Signed signed) {
        if (signed.command() instanceof ProgramCommand.Take) {
            // Whoever assigns a message does not sign it.
            Letter letter = Letter.of(entry.process().hash(), entry.draft(), 0);
            cause.with("from", ProgramState.text(letter.from())).with("signed", ProgramState.text(letter.id()));
        } else {
            cause.with("from", ProgramState.text(signed.sender().address()))
                    .with("signed", ProgramState.text(signed.id()));
        }
    }

    /** What made a process send something: a program's message, or the entry's own input. */
    private Cause sender(Input.FromProcess sent) {
        Log log = log(sent.source());
        SealedEntry entry = log.entries().get((int) sent.slot());
        if (sent.source().kind() != ProgramRules.KIND) {
            return new Cause(entry, Optional.empty());
        }
        List<Long> answered = answered(sent.source(), sent.slot());
        int place = sent.index() - entry.draft().outbox().size() + answered.size();
        return place < 0
                ? new Cause(entry, Optional.empty())
                : new Cause(log.message(answered.get(place)), Optional.of(answered.get(place)));
    }

    // On

    /** @param after the hop from which it came; 0 for the first */
    private record Open(ProcessId program, long number, int after) {}

    List<Report> of(ProcessId program, long number) {
        List<Report> hops = new ArrayList<>();
        Deque<Open> open = new ArrayDeque<>(List.of(new Open(program, number, 0)));
        while (!open.isEmpty() && hops.size() < MOST) {
            Open next = open.removeFirst();
            NumberedAnswer answer = new RemoteProgram(session, next.program()).answer(next.number());
            hops.add(new Report()
                    .with("hop", hops.size() + 1)
                    .with("from hop", next.after())
                    .with("program", ProgramState.text(next.program().hash()))
                    .with("message", next.number())
                    .with("answered in slot", answer.getSlot())
                    .with("at", Instant.ofEpochMilli(answer.getTimestampMillis()))
                    .with("gas", answer.getAnswer().getGas())
                    .with("fault", answer.getAnswer().getFault()));
            int hop = hops.size();
            sent(next.program(), answer).forEach(sent -> open.add(new Open(sent.program(), sent.number(), hop)));
        }
        return hops;
    }

    /** The messages that other programs got by this answer. */
    private List<Open> sent(ProcessId program, NumberedAnswer answer) {
        List<Parcel> outbox =
                log(program).entries().get((int) answer.getSlot()).draft().outbox();
        List<Long> answered = answered(program, answer.getSlot());
        int first = outbox.size() - answered.size();
        List<Open> found = new ArrayList<>();
        for (int i = 0; i < answered.size(); i++) {
            if (answered.get(i) == answer.getNumber()) {
                received(
                        program,
                        answer.getSlot(),
                        first + i,
                        outbox.get(first + i).receiver(),
                        found);
            }
        }
        return found;
    }

    private void received(ProcessId source, long slot, int index, ProcessId receiver, List<Open> found) {
        for (SealedEntry entry : log(receiver).entries()) {
            if (entry.draft().input() instanceof Input.FromProcess from
                    && from.payload() instanceof Payload.Ask
                    && from.source().equals(source)
                    && from.slot() == slot
                    && from.index() == index) {
                followMoney(entry, found);
                for (Event event : entry.draft().events()) {
                    if (event instanceof ProgramEvent.Assigned assigned) {
                        found.add(new Open(receiver, assigned.number(), 0));
                    } else if (event instanceof ProgramEvent.Spawned) {
                        found.add(new Open(receiver, 0, 0));
                    }
                }
            }
        }
    }

    /** What goes with money comes through two accounts. */
    private void followMoney(SealedEntry entry, List<Open> found) {
        if (entry.process().kind() != Kind.ACCOUNT) {
            return;
        }
        List<Parcel> outbox = entry.draft().outbox();
        for (int i = 0; i < outbox.size(); i++) {
            received(entry.process(), entry.draft().slot(), i, outbox.get(i).receiver(), found);
        }
    }
}
