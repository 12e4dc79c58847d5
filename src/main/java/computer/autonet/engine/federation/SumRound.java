package computer.autonet.engine.federation;

import computer.autonet.base.BlobId;
import computer.autonet.base.Commitment;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.Tables;
import computer.autonet.port.federation.SecureSums;
import computer.autonet.protocol.crypto.MersenneField;
import computer.autonet.protocol.crypto.Salt;
import computer.autonet.protocol.crypto.Sealing;
import computer.autonet.protocol.crypto.ShamirSharing;
import computer.autonet.protocol.federation.FederationCommand;
import computer.autonet.protocol.federation.StopCause;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * One member's part in one sum: it deals, confirms the dealers, opens the total of its shares, and reads the result.
 *
 * <p>Totals over two sets of dealers would reveal their difference. So a member signs one set per sum, and opens only after a quorum
 * has signed the same set. This is the consistency check of Bonawitz et al., "Practical Secure Aggregation for Privacy-Preserving
 * Machine Learning", 2017.
 */
final class SumRound implements MemberPhase<long[]> {
    private final MemberContext member;
    private final SessionKeys keys;
    private final SecureSums.Request request;
    private final Supplier<long[]> contribution;
    private final Hash step;
    private final FederationLog.SumMessages messages;
    private final ShamirSharing sharing;
    private final int self;
    private final boolean wasRead;
    private Optional<OwnDeal> ownDeal;
    private Optional<long[]> ownOpening = Optional.empty();
    private boolean dealSent;
    private boolean confirmed;

    /** @param previous a hash of what the member has learned so far, which must be the same for all dealers */
    SumRound(
            MemberContext member,
            SessionKeys keys,
            SecureSums.Request request,
            Hash previous,
            Supplier<long[]> contribution) {
        this.member = member;
        this.keys = keys;
        this.request = request;
        this.contribution = contribution;
        this.step = keys.keyedHash(Commitment.tagged("autonet/federation/step/1")
                .with(request.number())
                .with(request.length())
                .with(request.needsEveryone() ? 1 : 0)
                .with(previous)
                .hash());
        this.messages = member.log().sum(request.number());
        this.sharing = member.terms().sharing();
        this.self = member.position(member.self());
        this.wasRead = member.records().hasRead(request.number());
        this.ownDeal = member.records()
                .deal(request.number())
                .map(saved -> OwnDeal.fromBytes(saved, step, request.length(), sharing.sentShares())
                        .orElseThrow(() -> diverged(List.of(member.self()))));
    }

    @Override
    public Optional<long[]> advance() throws InterruptedException {
        FederationCommand.Deal logged = messages.deals.get(member.self());
        if (logged != null && !wasRead && !ownDeal.map(OwnDeal::nonce).equals(Optional.of(logged.nonce()))) {
            member.records().restrictToReading(member.listener());
        }
        if (messages.isSummed) {
            return Optional.of(read());
        }
        member.log().requireRunning();
        boolean acts = !wasRead && member.records().maySend();
        if (messages.dealers.isEmpty()) {
            if (acts && logged == null && !dealSent) {
                deal();
            }
            reportWaiting(messages.deals.keySet(), requiredDealers(), "dealt");
            return Optional.empty();
        }
        if (acts && ownOpening.isEmpty()) {
            confirmAndOpen();
        }
        if (messages.confirmations.size() < sharing.threshold()) {
            reportWaiting(messages.confirmations.keySet(), sharing.threshold(), "confirmed");
        } else {
            reportWaiting(messages.openings.keySet(), sharing.threshold(), "opened");
        }
        return Optional.empty();
    }

    private int requiredDealers() {
        return request.needsEveryone() ? sharing.holders() : sharing.threshold();
    }

    private void reportWaiting(Set<Identity> done, int required, String verb) {
        member.listener()
                .status(request.name() + ": waiting for " + member.names(member.missing(done)) + " (" + done.size()
                        + " have " + verb + ", " + required + " must)");
    }

    /** FED-14: after a crash the saved deal is sent again, never a new one. */
    private void deal() throws InterruptedException {
        if (ownDeal.isEmpty()) {
            member.listener().status(request.name() + ": computing");
            long[] values = contribution.get();
            if (values.length != request.length()) {
                throw new IllegalArgumentException(
                        "sum " + request.number() + " has " + request.length() + " values, not " + values.length);
            }
            OwnDeal fresh = OwnDeal.of(values, member, keys, step);
            member.records().saveDeal(request.number(), fresh.toBytes());
            ownDeal = Optional.of(fresh);
        }
        dealSent = true;
        member.link().upload(ownDeal.get().sentShares());
        member.link().submit(ownDeal.get().command(keys.session(), request));
    }

    /** FED-13: the node proposes the dealers, and the member checks their number, signatures and step. */
    private SortedMap<Identity, FederationCommand.Deal> checkedDeals() {
        SortedMap<Identity, FederationCommand.Deal> deals = new TreeMap<>(messages.deals);
        List<Identity> dealers = messages.dealers.orElse(List.of());
        deals.keySet().retainAll(dealers);
        if (deals.size() != dealers.size()
                || deals.size() < requiredDealers()
                || deals.values().stream().anyMatch(deal -> deal.shares().size() != sharing.sentShares())) {
            throw FederationException.invalidLog(
                    "sum " + request.number() + " was closed without " + requiredDealers() + " signed deals");
        }
        List<Identity> deviating = dealers.stream()
                .filter(dealer -> !Tables.at(deals, dealer).step().equals(step))
                .toList();
        if (!deviating.isEmpty()) {
            throw diverged(deviating);
        }
        return deals;
    }

    private FederationException diverged(List<Identity> dealers) {
        return new FederationException(
                "MEMBERS_DIVERGED",
                member.names(dealers) + " dealt sum " + request.number()
                        + " with another length, or after another result, than this program has",
                "check that all members run the same version of Autonet, then start a study with a new name");
    }

    /** FED-07, FED-08. The opening follows from the saved deal and the pinned dealers, so a restart sends the same bytes. */
    private void confirmAndOpen() throws InterruptedException {
        SortedMap<Identity, FederationCommand.Deal> deals = checkedDeals();
        Hash dealerSet = FederationCommand.Deal.dealerSet(deals);
        if (!confirmed) {
            if (!member.records().pinDealers(request.number(), dealerSet)) {
                throw FederationException.invalidLog(
                        "the node shows a second set of dealers for sum " + request.number());
            }
            confirmed = true;
            if (!messages.confirmations.containsKey(member.self())) {
                member.link().submit(new FederationCommand.Confirm(keys.session(), request.number(), dealerSet));
            }
        }
        long confirmations = messages.confirmations.values().stream()
                .filter(confirm -> confirm.dealerSet().equals(dealerSet))
                .count();
        if (confirmations >= sharing.threshold() && !messages.openings.containsKey(member.self())) {
            long[] total = addShares(deals);
            ownOpening = Optional.of(total);
            byte[] opening = Sealing.seal(keys.openingKey(dealerSet, self), MersenneField.toBytes(total));
            member.link().upload(List.of(opening));
            member.link()
                    .submit(new FederationCommand.Open(
                            keys.session(), request.number(), dealerSet, BlobId.of(opening)));
        }
    }

    private long[] addShares(SortedMap<Identity, FederationCommand.Deal> deals) throws InterruptedException {
        long[] total = new long[request.length()];
        List<Identity> senders = new ArrayList<>();
        List<BlobId> blobs = new ArrayList<>();
        deals.forEach((dealer, deal) -> {
            int index = sharing.computedFor(member.position(dealer)).indexOf(self);
            if (index < 0) {
                MersenneField.addTo(total, MersenneField.expand(shareKey(dealer, deal), total.length));
            } else if (index == 0) {
                MersenneField.addTo(total, ownDeal.flatMap(OwnDeal::ownShare).orElseThrow(() -> damagedShare(dealer)));
            } else {
                senders.add(dealer);
                blobs.add(deal.shares().get(index - 1));
            }
        });
        member.link().download(blobs, OwnDeal.encryptedSize(total.length), (blob, index) -> {
            Identity dealer = senders.get(index);
            Salt key = shareKey(dealer, Tables.at(deals, dealer));
            MersenneField.addTo(total, decrypt(key, blob).orElseThrow(() -> damagedShare(dealer)));
        });
        return total;
    }

    private Salt shareKey(Identity dealer, FederationCommand.Deal deal) {
        return keys.shareKey(member.position(dealer), self, step, deal.nonce());
    }

    private Optional<long[]> decrypt(Salt key, byte[] blob) {
        return SessionKeys.decrypt(key, blob).flatMap(plain -> MersenneField.fromBytes(plain, request.length()));
    }

    /** FED-10: interpolates the total from a quorum of openings, and checks it against all others. */
    private long[] read() throws InterruptedException {
        SortedMap<Identity, FederationCommand.Deal> deals = checkedDeals();
        Hash dealerSet = FederationCommand.Deal.dealerSet(deals);
        List<Identity> openers = messages.openings.keySet().stream()
                .filter(opener ->
                        Tables.at(messages.openings, opener).dealerSet().equals(dealerSet))
                .toList();
        if (openers.size() < sharing.threshold()) {
            throw FederationException.invalidLog(
                    "sum " + request.number() + " ends with only " + openers.size() + " signed openings");
        }
        ShamirSharing.Recovery recovery =
                sharing.recover(openers.stream().map(member::position).toList(), request.length(), member.freshSalt());
        List<Identity> remote = new ArrayList<>(openers);
        if (ownOpening.isPresent() && remote.remove(member.self())) {
            recovery.add(openers.indexOf(member.self()), ownOpening.get());
        }
        List<BlobId> blobs = remote.stream()
                .map(opener -> Tables.at(messages.openings, opener).opening())
                .toList();
        member.link().download(blobs, OwnDeal.encryptedSize(request.length()), (blob, index) -> {
            Identity opener = remote.get(index);
            long[] opening = decrypt(keys.openingKey(dealerSet, member.position(opener)), blob)
                    .orElseThrow(() -> fault(StopCause.DAMAGED_OPENING, Optional.of(opener)));
            recovery.add(openers.indexOf(opener), opening);
        });
        long[] total = recovery.secret().orElseThrow(() -> fault(StopCause.OPENINGS_DISAGREE, Optional.empty()));
        long bound = deals.size() * SecureSums.MAX_MAGNITUDE;
        for (int i = 0; i < total.length; i++) {
            total[i] = MersenneField.toSigned(total[i]);
            if (Math.abs(total[i]) > bound) {
                throw fault(StopCause.OPENINGS_DISAGREE, Optional.empty());
            }
        }
        return total;
    }

    private MemberFault damagedShare(Identity dealer) {
        return fault(StopCause.DAMAGED_SHARE, Optional.of(dealer));
    }

    private MemberFault fault(StopCause cause, Optional<Identity> suspect) {
        return new MemberFault(new FederationCommand.Stop(keys.session(), cause, suspect));
    }

    /** Content that a member signed is wrong. The study cannot go on. */
    static final class MemberFault extends RuntimeException {
        private static final long serialVersionUID = 1L;

        final transient FederationCommand.Stop stop;

        MemberFault(FederationCommand.Stop stop) {
            super(stop.cause().name());
            this.stop = stop;
        }
    }
}
