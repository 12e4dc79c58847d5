package computer.autonet.cli.console;

import com.fasterxml.jackson.databind.JsonNode;
import computer.autonet.base.Kind;
import computer.autonet.base.LruMap;
import computer.autonet.base.ProcessId;
import computer.autonet.cli.governance.GuardianView;
import computer.autonet.cli.governance.Inbox;
import computer.autonet.cli.governance.JurorView;
import computer.autonet.cli.governance.MemberView;
import computer.autonet.cli.governance.PersonalView;
import computer.autonet.cli.governance.ProposalAssistant;
import computer.autonet.cli.governance.SigningRequest;
import computer.autonet.client.Freshness;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.proposal.ProposalRules;
import computer.autonet.protocol.trial.TrialRules;
import computer.autonet.terminal.CliException;
import computer.autonet.terminal.Parse;
import computer.autonet.terminal.Session;
import computer.autonet.terminal.output.Report;
import java.time.Duration;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Answers the personal calls of the console's pages. Signing takes two calls (HTTP-32): {@code Prepare} describes an action and keeps
 * it, and {@code Confirm} takes only its id, so nothing can change in between. Thread-safe.
 */
public final class ConsoleActions {
    private static final int MAX_PREPARED = 16;
    private static final Duration LIFETIME = Duration.ofMinutes(10);

    private record Prepared(SigningRequest request, long expiresMillis) {}

    private final Supplier<Session> sessions;
    private final String name;
    private final SigningKey key;
    private final Optional<ProposalAssistant> assistant;
    private final Inbox inbox;
    private final Map<String, Prepared> prepared = Collections.synchronizedMap(new LruMap<>(MAX_PREPARED));
    private final Queue<SigningRequest> confirmed = new ConcurrentLinkedQueue<>();

    /** @param name of the key in its keystore */
    public ConsoleActions(
            Supplier<Session> sessions, String name, SigningKey key, Optional<ProposalAssistant> assistant) {
        this.sessions = sessions;
        this.name = name;
        this.key = key;
        this.assistant = assistant;
        this.inbox = new Inbox(key.identity());
    }

    public Report answer(String call, JsonNode fields) {
        Session session = sessions.get();
        return switch (call) {
            case "Session" ->
                new Report()
                        .with("name", name)
                        .with("address", key.identity().address())
                        .with("gateway", session.address())
                        .with("verified", session.client().verifies());
            case "Waiting" -> new Report().with("items", inbox.read(session.at(Freshness.RECENT)));
            case "View" -> open(session.at(Freshness.RECENT), process(fields)).view();
            case "Ask" ->
                assistant
                        .orElseThrow(PersonalView::unavailable)
                        .ask(
                                session.at(Freshness.RECENT),
                                process(fields),
                                fields.path("text").asText());
            case "Answer" ->
                assistant
                        .orElseThrow(PersonalView::unavailable)
                        .answer(fields.path("id").asText());
            case "Prepare" -> prepare(session, fields);
            case "Confirm" -> confirm(session, fields.path("id").asText());
            default -> throw PersonalView.unavailable();
        };
    }

    private static ProcessId process(JsonNode fields) {
        return Parse.process(fields.path("process").asText());
    }

    private PersonalView open(Session session, ProcessId id) {
        if (id.kind() == ProposalRules.KIND) {
            return new MemberView(session, key, id, assistant);
        } else if (id.kind() == TrialRules.KIND) {
            return new JurorView(session, key, id);
        } else if (id.kind() == Kind.PROJECT) {
            return new OwnerView(session, key, id, session.project(id));
        } else if (id.kind() == Kind.CONSTITUTION) {
            return new GuardianView(session, key);
        }
        throw PersonalView.unavailable();
    }

    private Report prepare(Session session, JsonNode fields) {
        ProcessId process = process(fields);
        SigningRequest request = open(session, process)
                .prepare(fields.path("action").asText(), fields.path("text").asText());
        String id = UUID.randomUUID().toString();
        prepared.put(id, new Prepared(request, session.client().timer().millis() + LIFETIME.toMillis()));
        return new Report()
                .with("id", id)
                .with("title", request.title())
                .with("subject", request.subject())
                .with("text", request.text())
                .with("facts", (Object) request.facts())
                .with("process", process)
                .with("signer", name)
                .with("verified", session.client().verifies());
    }

    private Report confirm(Session session, String id) {
        Prepared found = prepared.remove(id);
        if (found == null || session.client().timer().millis() > found.expiresMillis()) {
            throw CliException.users(
                    "CONFIRMATION_EXPIRED",
                    "this confirmation has been used or has expired",
                    "check the page, and choose the action again if it is still open");
        }
        // Before signing, because a command that got no answer may still have been applied.
        confirmed.add(found.request());
        found.request().sign().run();
        return new Report().with("signed", found.request().title());
    }

    /** Takes the follow-up steps that are due. A failed one is reported, and stays for the next call. */
    public void followUp(Consumer<RuntimeException> failed) {
        confirmed.removeIf(request -> {
            try {
                return request.followUp().test(sessions.get().at(Freshness.RECENT));
            } catch (RuntimeException e) {
                failed.accept(e);
                return false;
            }
        });
    }
}
