package computer.autonet.protocol.autoid;

import computer.autonet.base.Amount;
import computer.autonet.base.Hash;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.protocol.process.Acts;
import computer.autonet.protocol.process.Code;
import computer.autonet.protocol.process.Command;
import computer.autonet.protocol.process.Context;
import computer.autonet.protocol.process.Decision;
import computer.autonet.protocol.process.Event;
import computer.autonet.protocol.process.Outgoing;
import computer.autonet.protocol.process.Payload;
import computer.autonet.protocol.process.Refusal;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Takes a payment through the peer's confirmation and the payer's account (AUTOID-07, AUTOID-08). */
record IdPaymentHandler(AutoidState state, Context context) {
    Decision<AutoidEvent> pay(IdLineage payer, AutoidCommand.Pay command) {
        Optional<Refusal> refusal = againstSpending(payer, "");
        return refusal.isPresent()
                ? new Decision.Refused<>(refusal.get())
                : transfer(context.slot(), request(payer, command.amount()), command.to());
    }

    Decision<AutoidEvent> payPeer(IdLineage payer, AutoidCommand.PayPeer command) {
        Optional<Refusal> refusal = againstSpending(payer, command.scope());
        if (refusal.isPresent()) {
            return new Decision.Refused<>(refusal.get());
        }
        AutoId peer = command.peer();
        if (!payer.authorizes(peer, command.scope(), context.timestampMillis())) {
            return new Decision.Refused<>(unauthorized("payer"));
        }
        IdPayment payment = request(payer, command.amount());
        if (peer.tree().equals(context.self())) {
            return state.lineage(peer.path())
                    .filter(payee -> payee.authorizes(
                            new AutoId(context.self(), command.path()), command.scope(), context.timestampMillis()))
                    .<Decision<AutoidEvent>>map(payee -> transfer(
                            context.slot(), payment, payee.row().holder().address()))
                    .orElseGet(() -> new Decision.Refused<>(unauthorized("payee")));
        }
        return Acts.<AutoidEvent>in(context)
                .event(new AutoidEvent.PaymentPending(context.slot(), payment))
                .ask(
                        peer.tree(),
                        new AutoidCommand.Confirm(peer.path(), command.path(), command.scope(), context.slot()))
                .accept();
    }

    Decision<AutoidEvent> confirm(IdLineage payee, AutoidCommand.Confirm command) {
        return context.sentByKind(AutoidRules.KIND)
                        && payee.authorizes(
                                new AutoId(context.sender(), command.payerPath()),
                                command.scope(),
                                context.timestampMillis())
                ? recording(Optional.of(
                        new AutoidEvent.Confirmed(payee.row().holder().address())))
                : new Decision.Refused<>(unauthorized("payee"));
    }

    Decision.Accepted<AutoidEvent> done(Command ours, List<Event> events) {
        Optional<Long> number = answered(ours);
        if (number.isEmpty() || !(ours instanceof AutoidCommand.Confirm confirm)) {
            return recording(number.map(paid -> new AutoidEvent.PaymentEnded(paid, "", "", "")));
        }
        IdPayment payment = Tables.at(state.payments(), number.get());
        IdLineage payer = state.lineage(payment.path()).orElseThrow();
        // The payer may have lost its authority while the peer's answer was on its way.
        if (payer.row().holder().equals(payment.signer())
                && payer.row().allowance().equals(Optional.of(payment.allowance()))
                && payer.authorizes(
                        new AutoId(context.sender(), confirm.path()), confirm.scope(), context.timestampMillis())
                && events.size() == 1
                && events.get(0) instanceof AutoidEvent.Confirmed confirmed) {
            return transfer(number.get(), payment, confirmed.address());
        }
        return bounced(ours, unauthorized("payer"));
    }

    Decision.Accepted<AutoidEvent> bounced(Command ours, Refusal refusal) {
        return recording(answered(ours)
                .map(number -> new AutoidEvent.PaymentEnded(
                        number, refusal.code().name(), refusal.detail(), refusal.remedy())));
    }

    /** A transfer has no number. Equal transfers from one account are interchangeable, so the oldest gets the answer. */
    private Optional<Long> answered(Command ours) {
        return state.payments().entrySet().stream()
                .filter(entry -> {
                    IdPayment payment = entry.getValue();
                    return ours instanceof AutoidCommand.Confirm confirm
                            ? entry.getKey() == confirm.payment()
                                    && payment.to().isEmpty()
                            : payment.transfer().filter(ours::equals).isPresent() && context.sentBy(account(payment));
                })
                .map(Map.Entry::getKey)
                .findFirst();
    }

    private Optional<Refusal> againstSpending(IdLineage payer, String scope) {
        Optional<IdAllowance> allowance = payer.row().allowance();
        if (allowance.isEmpty()) {
            return Optional.of(
                    new Refusal(Code.NO_SUCH_MANDATE, "the id has no allowance", "have an ancestor run id allow"));
        }
        String required = allowance.get().scope();
        if (!required.isEmpty() && !required.equals(scope)) {
            return Optional.of(new Refusal(
                    Code.BEYOND_MANDATE,
                    "the allowance is only for the scope " + required,
                    "pay a peer in that scope"));
        }
        return state.payments().size() < AutoidRules.MAX_PAYMENTS
                ? Optional.empty()
                : Optional.of(
                        new Refusal(Code.FULL, "the tree has too many payments in progress", "retry in a moment"));
    }

    private IdPayment request(IdLineage payer, Amount amount) {
        return new IdPayment(
                payer.row().path(), context.signer(), payer.row().allowance().orElseThrow(), amount, Optional.empty());
    }

    private Decision.Accepted<AutoidEvent> transfer(long number, IdPayment request, Hash to) {
        var payment =
                new IdPayment(request.path(), request.signer(), request.allowance(), request.amount(), Optional.of(to));
        return new Decision.Accepted<>(
                List.of(new AutoidEvent.PaymentPending(number, payment)),
                List.of(new Outgoing(
                        account(payment), new Payload.Ask(payment.transfer().orElseThrow(), true))));
    }

    private ProcessId account(IdPayment payment) {
        return context.accountOf(payment.allowance().payer().address());
    }

    private static Refusal unauthorized(String side) {
        return new Refusal(
                Code.NOT_AUTHORISED,
                "the " + side + " has no authorisation in force for this peer and scope",
                "both sides must be active and run id authorize");
    }

    private static Decision.Accepted<AutoidEvent> recording(Optional<AutoidEvent> event) {
        return new Decision.Accepted<>(event.stream().toList(), List.of());
    }
}
