package computer.autonet.protocol.constitution;

import computer.autonet.base.Identity;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.account.Backing;
import computer.autonet.protocol.account.Payment;
import computer.autonet.protocol.constitution.ConstitutionState.Amendment;
import computer.autonet.protocol.constitution.ConstitutionState.Verdict;
import computer.autonet.protocol.genesis.Genesis;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.law.LawSchedule;
import computer.autonet.protocol.law.Parameter;
import computer.autonet.protocol.process.Acts;
import computer.autonet.protocol.process.Code;
import computer.autonet.protocol.process.Context;
import computer.autonet.protocol.process.Decision;
import computer.autonet.protocol.process.Origin;
import computer.autonet.protocol.process.Refusal;
import computer.autonet.protocol.process.Rules;
import computer.autonet.protocol.process.RulesFeature;
import computer.autonet.protocol.project.ProjectCommand;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Decides for the constitution: anyone proposes, the guardians named in genesis decide, judges look at their texts, and the
 * principles never change.
 */
public final class ConstitutionRules implements Rules<ConstitutionState, ConstitutionCommand, ConstitutionEvent> {
    /** CONST-05: bounds that keep the state small. */
    public static final int MAX_AMENDMENTS = 1_000;

    public static final int MAX_TEXT = 4_000;

    @Override
    public Kind kind() {
        return Kind.CONSTITUTION;
    }

    @Override
    public ConstitutionState initial(ProcessId id, Genesis genesis) {
        return new ConstitutionState(
                genesis.principles(),
                Tables.empty(),
                genesis.law(),
                Tables.empty(),
                Optional.empty(),
                false,
                genesis.judgesCourt(),
                0,
                List.of());
    }

    @Override
    public Decision<ConstitutionEvent> decide(ConstitutionState state, ConstitutionCommand command, Context context) {
        // CONST-06: every id of this kind exists implicitly, and only one is the network's.
        ProcessId one = context.owned(Kind.CONSTITUTION, context.genesis().networkId());
        if (!context.self().equals(one)) {
            return Decision.refuse(
                    Code.NO_SUCH_PROCESS, context.self() + " is no constitution", "send to the network's, " + one);
        }
        return command.accept(new Answer(state, context));
    }

    @Override
    public Optional<LawSchedule> laws(ConstitutionState state) {
        return Optional.of(state.laws());
    }

    @Override
    public ConstitutionState evolve(ConstitutionState state, ConstitutionEvent event) {
        return event.evolve(state);
    }

    @Override
    public OptionalLong deadlineMillis(ConstitutionState state) {
        return open(state).mapToLong(entry -> entry.getValue().untilMillis()).min();
    }

    /** Of so many days an outage takes nothing that matters. */
    @Override
    public boolean keepsSchedule(ConstitutionState state) {
        return true;
    }

    /** CONST-03: a guardian who says nothing does not keep an amendment, and its author's only place, open for ever. */
    @Override
    public Decision.Accepted<ConstitutionEvent> onDeadline(ConstitutionState state, Context context) {
        Acts<ConstitutionEvent> acts = Acts.in(context);
        open(state)
                .filter(entry -> entry.getValue().untilMillis() <= context.timestampMillis())
                .forEach(entry -> acts.event(new ConstitutionEvent.Judged(entry.getKey(), Verdict.REJECTED)));
        return (Decision.Accepted<ConstitutionEvent>) acts.accept();
    }

    private static Stream<Map.Entry<Long, Amendment>> open(ConstitutionState state) {
        return state.amendments().entrySet().stream()
                .filter(entry -> entry.getValue().verdict() == Verdict.OPEN);
    }

    private record Answer(ConstitutionState state, Context context)
            implements ConstitutionCommand.Visitor<Decision<ConstitutionEvent>> {
        /** CONST-09. */
        private Decision<ConstitutionEvent> membersDecide() {
            return Decision.refuse(
                    Code.NOT_AUTHORISED,
                    "members have taken the guardians' place",
                    "propose it to " + state.governor().map(ProcessId::toString).orElse("them"));
        }

        /** CONST-01. */
        @Override
        public Decision<ConstitutionEvent> on(ConstitutionCommand.ProposeAmendment command) {
            if (state.membersDecide()) {
                return membersDecide();
            }
            Optional<Refusal> unpaid = unpaid(command);
            if (unpaid.isPresent()) {
                return new Decision.Refused<>(unpaid.get());
            }
            Identity author =
                    command.backing().map(Backing::owner).map(Identity::new).orElseGet(context::signer);
            if (command.title().isBlank()
                    || command.text().isBlank()
                    || command.title().length() + command.text().length() > MAX_TEXT) {
                return Decision.refuse(
                        Code.INVALID_ARGUMENT,
                        "title and text are empty or too long",
                        "write both, with at most " + MAX_TEXT + " characters together");
            }
            if (!command.amends().isBlank()) {
                return Decision.refuse(
                        Code.INVALID_ARGUMENT,
                        "the constitution has no text of that name that could be amended",
                        "leave 'amends' empty and propose a text in addition to the principles");
            }
            if (state.amendments().values().stream()
                    .anyMatch(a -> a.author().equals(author) && a.verdict() == Verdict.OPEN)) {
                return Decision.refuse(
                        Code.FULL,
                        author.brief() + " has an amendment that is not decided yet",
                        "wait for its verdict: each author has one open amendment");
            }
            // An attacker with a thousand fees must not block the guardians.
            if (state.amendments().size() >= MAX_AMENDMENTS
                    && !context.genesis().guardians().contains(author)) {
                return Decision.refuse(
                        Code.FULL, MAX_AMENDMENTS + " amendments were proposed", "ask a guardian to propose yours");
            }
            Optional<String> unfit = unfit(command.changes());
            if (unfit.isPresent()) {
                return Decision.refuse(
                        Code.INVALID_ARGUMENT,
                        unfit.get(),
                        "propose values within the bounds that docs/spec/law.md lists");
            }
            long number = state.amendments().size() + 1L;
            // CONST-03: as long as the longest notice of a law, so that every guardian has heard of it.
            long until = context.timestampMillis() + Parameter.ENACTMENT_NOTICE.most();
            Acts<ConstitutionEvent> acts = Acts.in(context);
            command.backing().ifPresent(fee -> {
                var payment = new Payment(
                        context.genesis().treasury().address(), context.law().amount(Parameter.AMENDMENT_FEE));
                acts.send(context.sender(), new AccountCommand.Pay(fee.lock(), List.of(payment)));
                acts.send(context.sender(), new AccountCommand.Release(fee.lock(), 0));
            });
            return acts.event(new ConstitutionEvent.AmendmentProposed(
                            number,
                            author,
                            command.title(),
                            command.text(),
                            command.changes(),
                            command.governor(),
                            command.court(),
                            until,
                            context.timestampMillis()))
                    .accept();
        }

        /** CONST-11: keys cost nothing, and what somebody proposes is kept for good. */
        private Optional<Refusal> unpaid(ConstitutionCommand.ProposeAmendment command) {
            Optional<Backing> fee = command.backing();
            if (fee.isPresent() && context.sentBy(context.accountOf(fee.get().owner()))) {
                return command.unfit(fee.get(), context);
            }
            return fee.isEmpty()
                            && context.origin() instanceof Origin.Signer signer
                            && context.genesis().guardians().contains(signer.identity())
                    ? Optional.empty()
                    : Optional.of(new Refusal(
                            Code.NOT_AUTHORISED,
                            "only guardians of this network propose for nothing",
                            "send it from your account with a lock of "
                                    + context.law().amount(Parameter.AMENDMENT_FEE) + " ATN as "
                                    + ConstitutionCommand.ProposeAmendment.PURPOSE));
        }

        /** CONST-02, CONST-03: an opinion cannot be taken back; the verdict falls as soon as it is certain. */
        @Override
        public Decision<ConstitutionEvent> on(ConstitutionCommand.GiveOpinion command) {
            if (state.membersDecide()) {
                return membersDecide();
            }
            var guardians = context.genesis().guardians();
            if (!guardians.contains(context.signer())) {
                return Decision.refuse(
                        Code.NOT_AUTHORISED,
                        context.signer().brief() + " is no guardian of this network",
                        "guardians are named in genesis");
            }
            Amendment amendment = state.amendments().get(command.amendment());
            if (amendment == null) {
                return Decision.refuse(
                        Code.NO_SUCH_AMENDMENT,
                        "there is no amendment " + command.amendment(),
                        "query the constitution for their numbers");
            }
            if (amendment.verdict() != Verdict.OPEN || amendment.opinions().containsKey(context.signer())) {
                return Decision.refuse(Code.ALREADY_DONE, "it is decided already", "nothing is left to do");
            }
            if (command.reason().length() > MAX_TEXT) {
                return Decision.refuse(
                        Code.INVALID_ARGUMENT, "the reason is too long", "use at most " + MAX_TEXT + " characters");
            }
            Acts<ConstitutionEvent> acts = Acts.in(context);
            acts.event(new ConstitutionEvent.OpinionGiven(
                    command.amendment(), context.signer(), command.support(), command.reason()));
            long supporting = amendment.opinions().values().stream()
                            .filter(o -> o.support())
                            .count()
                    + (command.support() ? 1 : 0);
            long given = amendment.opinions().size() + 1L;
            long all = guardians.size();
            long needed = context.law().get(Parameter.ADOPTION);
            if (supporting * Law.WHOLE >= all * needed) {
                adopt(acts, command.amendment(), amendment);
            } else if ((supporting + all - given) * Law.WHOLE < all * needed) {
                acts.event(new ConstitutionEvent.Judged(command.amendment(), Verdict.REJECTED));
            }
            return acts.accept();
        }

        private void adopt(Acts<ConstitutionEvent> acts, long number, Amendment amendment) {
            if (amendment.isText()) {
                acts.event(new ConstitutionEvent.Judged(number, Verdict.WAITING));
                return;
            }
            boolean fits = unfit(amendment.changes()).isEmpty();
            acts.event(new ConstitutionEvent.Judged(number, fits ? Verdict.ADOPTED : Verdict.OUTDATED));
            if (fits) {
                bringAbout(acts, amendment.changes(), amendment.governor(), amendment.court());
            }
        }

        private void bringAbout(
                Acts<ConstitutionEvent> acts,
                SortedMap<String, Long> changes,
                Optional<ProcessId> governor,
                Optional<ProcessId> court) {
            if (!changes.isEmpty()) {
                enact(acts, changes);
            }
            governor.ifPresent(named -> acts.event(new ConstitutionEvent.Appointed(unlessNobody(named))));
            court.ifPresent(named ->
                    acts.event(new ConstitutionEvent.CourtNamed(unlessNobody(named), context.timestampMillis())));
        }

        /** The constitution's own id stands for nobody. */
        private Optional<ProcessId> unlessNobody(ProcessId named) {
            return Optional.of(named).filter(other -> !other.equals(context.self()));
        }

        /** LAW-03: in force when every host has read it, and after all that was enacted before. */
        private void enact(Acts<ConstitutionEvent> acts, SortedMap<String, Long> changes) {
            long from = context.timestampMillis() + context.law().get(Parameter.ENACTMENT_NOTICE);
            if (!state.enacted().isEmpty()) {
                from = Math.max(from, state.enacted().lastKey() + 1);
            }
            acts.event(new ConstitutionEvent.Enacted(from, state.laws().latest().with(changes)));
        }

        /** CONST-07. */
        @Override
        public Decision<ConstitutionEvent> on(ConstitutionCommand.Enact command) {
            if (state.governor().filter(context::sentBy).isEmpty()) {
                return Decision.refuse(
                        Code.NOT_AUTHORISED,
                        context.sender() + " may not change the law",
                        "ask the guardians to adopt an amendment that names it as governor");
            }
            Optional<String> unfit =
                    command.changes().isEmpty() ? Optional.of("there is nothing to change") : unfit(command.changes());
            if (unfit.isPresent()) {
                return Decision.refuse(
                        Code.INVALID_ARGUMENT,
                        unfit.get(),
                        "propose values within the bounds that docs/spec/law.md lists");
            }
            Acts<ConstitutionEvent> acts = Acts.in(context);
            enact(acts, command.changes());
            return acts.accept();
        }

        /** CONST-09. */
        @Override
        public Decision<ConstitutionEvent> on(ConstitutionCommand.Ratify command) {
            if (state.governor().filter(context::sentBy).isEmpty()) {
                return Decision.refuse(
                        Code.NOT_AUTHORISED,
                        context.sender() + " does not govern the network",
                        "ask the guardians to adopt an amendment that names it as governor");
            }
            Optional<Refusal> few = command.tooFew(context);
            if (few.isPresent()) {
                return new Decision.Refused<>(few.get());
            }
            Optional<String> unfit = command.title().isBlank()
                            || command.title().length() + command.text().length() > MAX_TEXT
                    ? Optional.of("the title is empty, or title and text have more than " + MAX_TEXT + " characters")
                    : unfit(command.changes());
            if (unfit.isPresent()) {
                return Decision.refuse(
                        Code.INVALID_ARGUMENT,
                        unfit.get(),
                        "propose a title, and values within the bounds that docs/spec/law.md lists");
            }
            Acts<ConstitutionEvent> acts = Acts.in(context);
            acts.event(new ConstitutionEvent.Ratified(
                    state.amendments().size() + 1L,
                    context.sender(),
                    command.title(),
                    command.text(),
                    command.changes(),
                    command.governor(),
                    command.court(),
                    command.proposedMillis()));
            bringAbout(acts, command.changes(), command.governor(), command.court());
            return acts.accept();
        }

        /** CONST-10: of this court, and of exactly this text. */
        @Override
        public Decision<ConstitutionEvent> on(ConstitutionCommand.Pronounce command) {
            return waiting(
                    text -> text.hash().equals(command.text()),
                    (number, amendment) ->
                            new ConstitutionEvent.Judged(number, command.fits() ? Verdict.ADOPTED : Verdict.REJECTED));
        }

        /** CONST-10: a court that was named later had its jurors when it was. */
        @Override
        public Decision<ConstitutionEvent> on(ConstitutionCommand.Refer command) {
            String adopted = RulesFeature.CITED_AMENDMENTS.isEnacted(context.law()) ? Citation.amendments(state) : "";
            return waiting(
                    command.text()::equals,
                    (number, amendment) -> new ConstitutionEvent.Referred(
                            Math.max(amendment.proposedMillis(), state.courtMillis()), adopted));
        }

        /** CONST-12. */
        @Override
        public Decision<ConstitutionEvent> on(ConstitutionCommand.Cite command) {
            if (!context.sentByKind(Kind.COURT) || !(command.answer() instanceof Citing answer)) {
                return Decision.refuse(
                        Code.NOT_AUTHORISED, "only a court asks for the amendments", "read them with law show");
            }
            Citation citation = Citation.of(state, context.genesis());
            Optional<Refusal> unfit = answer.unfit(citation);
            return unfit.isPresent()
                    ? new Decision.Refused<>(unfit.get())
                    : Acts.<ConstitutionEvent>in(context)
                            .send(context.sender(), answer.with(citation))
                            .accept();
        }

        /** REPORT-06: a court that was replaced during the trial bans nothing. */
        @Override
        public Decision<ConstitutionEvent> on(ConstitutionCommand.Ban command) {
            if (state.reportCourt(context.genesis()).filter(context::sentBy).isEmpty()) {
                return Decision.refuse(
                        Code.NOT_AUTHORISED,
                        context.origin() + " is not the constitution's court",
                        "report the project again");
            }
            if (state.banned().contains(command.project())) {
                return Decision.refuse(Code.ALREADY_DONE, "the project is banned", "nothing is left to do");
            }
            return Acts.<ConstitutionEvent>in(context)
                    .event(new ConstitutionEvent.Banned(command.project()))
                    .send(command.project(), new ProjectCommand.Ban(command.trial(), command.fees()))
                    .accept();
        }

        private Decision<ConstitutionEvent> waiting(
                Predicate<ConstitutionalText> asked, BiFunction<Long, Amendment, ConstitutionEvent> answer) {
            if (state.court().filter(context::sentBy).isEmpty()) {
                return Decision.refuse(
                        Code.NOT_AUTHORISED,
                        context.sender() + " does not judge the constitution's texts",
                        state.court()
                                .map(court -> "have " + court + " judge it")
                                .orElse("adopt an amendment that names a court first"));
            }
            return state.amendments().entrySet().stream()
                    .filter(entry -> entry.getValue().verdict() == Verdict.WAITING)
                    .filter(entry -> asked.test(ConstitutionalText.of(entry.getKey(), entry.getValue())))
                    .findFirst()
                    .map(entry -> Acts.<ConstitutionEvent>in(context)
                            .event(answer.apply(entry.getKey(), entry.getValue()))
                            .accept())
                    .orElseGet(() -> Decision.refuse(
                            Code.NO_SUCH_AMENDMENT,
                            "this text does not wait for a verdict",
                            "have a text judged when enough people support it, and word for word"));
        }

        /** Why the latest law cannot be changed so: versions rise by one, and nothing leaves its bounds. */
        private Optional<String> unfit(SortedMap<String, Long> changes) {
            // LAW-08: a program that has the rules in force and no later ones decides here, too, and does not know
            // them.
            Optional<Parameter> later = changes.keySet().stream()
                    .flatMap(label -> Parameter.ofLabel(label).stream())
                    .filter(parameter -> parameter.since() > context.law().rulesVersion())
                    .findFirst();
            if (later.isPresent()) {
                return Optional.of(later.get().label() + " comes with version "
                        + later.get().since() + " of the rules, which is not in force yet");
            }
            Law latest = state.laws().latest();
            try {
                Law next = latest.with(changes);
                return rises(latest.rulesVersion(), next.rulesVersion())
                                && rises(latest.constitutionVersion(), next.constitutionVersion())
                        ? Optional.empty()
                        : Optional.of("a version is followed by the next one, and " + latest + " is the latest");
            } catch (IllegalArgumentException e) {
                return Optional.of(String.valueOf(e.getMessage()));
            }
        }

        private static boolean rises(int from, int to) {
            return to == from || to == from + 1;
        }
    }
}
