package computer.autonet.protocol.program;

import computer.autonet.base.Hash;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.market.MarketCommand;
import computer.autonet.protocol.market.MarketRequest;
import computer.autonet.protocol.message.Tag;
import computer.autonet.protocol.process.Code;
import computer.autonet.protocol.process.Command;
import computer.autonet.protocol.process.Refusal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** What the network tells a program of what became of its messages, as tags. */
final class News {
    private static final String REFERENCE = "Reference";

    private News() {}

    /** PROG-06: of a program that it has founded. */
    static List<Tag> founded(Hash program, Command ours) {
        List<Tag> tags = new ArrayList<>();
        tags.add(new Tag("Action", "Spawned"));
        tags.add(new Tag("Process", ProgramState.text(program)));
        reference(ours).ifPresent(tags::add);
        return tags;
    }

    /** PROG-05, PROG-14: of a message or a payment that was not taken. */
    static List<Tag> returned(Refusal refusal, Command ours) {
        List<Tag> tags = new ArrayList<>();
        tags.add(new Tag("Action", "Returned"));
        tags.add(new Tag("Code", refusal.code().name()));
        tags.add(new Tag("Detail", refusal.detail()));
        tags.add(new Tag("Remedy", refusal.remedy()));
        reference(ours).ifPresent(tags::add);
        return tags;
    }

    /** PROG-14: of a payment with a message at which the other program has failed. */
    static List<Tag> failed(Answer answer, Letter ours) {
        List<Tag> tags = new ArrayList<>();
        tags.add(new Tag("Action", "Returned"));
        tags.add(new Tag("Code", answer.fault().isEmpty() ? "ERROR" : answer.fault()));
        tags.add(new Tag("Detail", "the program failed at the message"));
        tags.add(new Tag("Remedy", "see its answer"));
        reference(ours.tags()).ifPresent(tags::add);
        return tags;
    }

    /** MARKET-10: of an answer that it has bought. */
    static List<Tag> answered(long request, MarketRequest answer, Command ours) {
        List<Tag> tags = new ArrayList<>(List.of(
                new Tag("Action", "Answer"),
                new Tag("Request", Long.toString(request)),
                new Tag("Provider", answer.provider().toHex()),
                new Tag("Round", Integer.toString(answer.round())),
                new Tag("Cost", answer.cost().toString())));
        reference(ours).ifPresent(tags::add);
        return tags;
    }

    /** PROG-10: of its clock, for which it has no gas. */
    static List<Tag> stopped() {
        return List.of(
                new Tag("Action", "Cron-Stopped"),
                new Tag("Code", Code.INSUFFICIENT_FUNDS.name()),
                new Tag("Detail", "the program has used its gas, and its clock stands still"),
                new Tag("Remedy", "buy gas for it with 'autonet program fuel', or wait for that of the next hour"));
    }

    private static Optional<Tag> reference(Command ours) {
        return reference(tags(ours));
    }

    /** The program's own name for the message. */
    static Optional<Tag> reference(List<Tag> ours) {
        return Letter.value(ours, REFERENCE).map(value -> new Tag(REFERENCE, value));
    }

    private static List<Tag> tags(Command ours) {
        if (ours instanceof ProgramRequest.Deliver deliver) {
            return deliver.post().tags();
        } else if (ours instanceof ProgramRequest.Found found) {
            return found.birth().tags();
        } else if (ours instanceof ProgramRequest.Receive paid) {
            return paid.post().tags();
        } else if (ours instanceof ProgramRequest.Purchased purchase) {
            return purchase.tags();
        } else if (ours instanceof MarketCommand.Buy buy) {
            return tags(buy.reply());
        } else if (ours instanceof AccountCommand.Transfer transfer) {
            return transfer.act().map(News::tags).orElse(List.of());
        }
        return ours instanceof AccountCommand.TransferUnder transfer
                ? transfer.act().map(News::tags).orElse(List.of())
                : List.of();
    }
}
