package computer.autonet.engine.federation;

import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.ProcessId;
import computer.autonet.client.NetworkClient;
import computer.autonet.client.RefusedException;
import computer.autonet.client.Risk;
import computer.autonet.port.federation.SecureSums;
import computer.autonet.port.training.WorkStore;
import computer.autonet.process.host.Request;
import computer.autonet.protocol.crypto.HybridKey;
import computer.autonet.protocol.crypto.MersenneField;
import computer.autonet.protocol.crypto.NativeBulk;
import computer.autonet.protocol.crypto.SignatureScheme;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.federation.FederationCommand;
import computer.autonet.protocol.federation.FederationRules;
import computer.autonet.protocol.federation.FederationTerms;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.process.RulesFeature;
import computer.autonet.protocol.task.Quorum;
import computer.autonet.support.DaemonThreads;
import java.security.SecureRandom;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Supplier;

/**
 * One member's connection to a federation: {@link #join} once, then ask for the sums in order. The calls block, and are for one thread.
 * A member that is opened again with the same store continues where it stopped. Failures are {@link FederationException}s.
 */
public final class FederationMember implements SecureSums, AutoCloseable {
    private final MemberContext member;
    private final SigningKey key;
    private final ProcessId federation;
    private Optional<SessionKeys> keys = Optional.empty();
    private Hash data = Hash.digest("");
    private Hash previous = data;
    private int nextSum;
    private int lastMissed = -1;
    private List<Identity> absent = List.of();

    FederationMember(
            Hash network,
            FederationLink link,
            SigningKey key,
            Study study,
            WorkStore store,
            FederationListener listener) {
        this.key = key;
        this.federation = FederationRules.id(network, study.nameHash());
        this.member = new MemberContext(
                key.identity(),
                study,
                study.terms(),
                link,
                new FederationLog(network, study),
                new MemberRecords(store, key, study),
                withoutRepeats(listener),
                new SecureRandom());
    }

    /**
     * Prepares a member, and sends nothing yet.
     *
     * @param store for this member and study alone; it holds secrets
     * @throws RefusedException if the network's rules have no federations
     */
    public static FederationMember open(
            NetworkClient client, SigningKey key, Study study, WorkStore store, FederationListener listener) {
        requireMember(study, key.identity());
        Law law = client.timer()
                .await(client.live().accept(Risk.ROUND_PHASE).law().toCompletableFuture());
        RulesFeature.FEDERATIONS.unlessEnacted(law).ifPresent(refusal -> {
            throw new RefusedException(refusal.code().name(), refusal.detail(), refusal.remedy());
        });
        Hash network =
                client.timer().await(client.network().toCompletableFuture()).id();
        var link = new GatewayLink(client, key, FederationRules.id(network, study.nameHash()), listener);
        return new FederationMember(network, link, key, study, store, listener);
    }

    /** Loads native encryption and signature checks on another thread. A member checks three signatures per member and sum. */
    public static void preload() {
        DaemonThreads.start("autonet-cipher", () -> {
            NativeBulk.useForSealing();
            SignatureScheme.hasten();
        });
    }

    /** Fails unless the study lists this identity. */
    public static void requireMember(Study study, Identity identity) {
        if (!study.members().contains(identity)) {
            throw new FederationException(
                    "NOT_A_MEMBER",
                    "the study does not list your address " + identity,
                    "name the listed key with --as, or add the address to members in every copy of the file");
        }
    }

    private static FederationListener withoutRepeats(FederationListener listener) {
        return new FederationListener() {
            private String last = "";

            @Override
            public void note(String line) {
                if (!line.equals(last)) {
                    last = line;
                    listener.note(line);
                }
            }

            @Override
            public void status(String line) {
                listener.status(line);
            }
        };
    }

    public ProcessId process() {
        return federation;
    }

    /** Whether this member has lost its records, and so contributes nothing more. */
    public boolean readsOnly() {
        return member.records().readsOnly();
    }

    /**
     * Returns once all members have joined with the same study and the same columns.
     *
     * @param fingerprint of the member's data, which must not change after its first deal (FED-14); it is never sent
     */
    public void join(List<String> columns, Hash fingerprint) throws InterruptedException {
        if (ColumnComparison.encode(columns).length > ColumnComparison.MAX_BYTES) {
            throw new FederationException(
                    "TOO_LARGE", "the column names have more than 1 MiB", "use fewer columns, or shorter names");
        }
        if (!member.records().acceptsData(fingerprint)) {
            throw new FederationException(
                    "DATA_CHANGED",
                    "the data differs from what you have contributed to this study so far",
                    "continue with the original data and options, or start a study with a new name");
        }
        if (readsOnly()) {
            member.listener().note("this work folder can only read the study");
        }
        data = fingerprint;
        // Derived from the signing key, so that a member without its records can still read.
        HybridKey ownKey =
                HybridKey.ofSeed(key.salt(federation, 0, "federation-key").toArray());
        SessionKeys exchanged = complete(new KeyExchange(member, ownKey));
        previous = complete(new ColumnComparison(member, exchanged, columns));
        keys = Optional.of(exchanged);
        member.listener().note("all " + quorum().members() + " members have joined, and their columns agree");
    }

    @Override
    public Quorum quorum() {
        return member.study().quorum();
    }

    @Override
    public int maxLength() {
        return member.study().maxLength();
    }

    @Override
    public byte[] localSecret() {
        return key.salt(federation, 0, "federation-local").toArray();
    }

    @Override
    public Hash runId() {
        return sessionKeys().session();
    }

    private SessionKeys sessionKeys() {
        return keys.orElseThrow(() -> new IllegalStateException("join before the first sum"));
    }

    @Override
    public long[] sum(Request request, Supplier<long[]> contribution) throws InterruptedException {
        SessionKeys session = sessionKeys();
        if (request.number() != nextSum) {
            throw new IllegalArgumentException("sum " + nextSum + " is next, not " + request.number());
        }
        if (request.length() > maxLength() || nextSum >= FederationTerms.MAX_SUMS) {
            throw new FederationException(
                    "TOO_LARGE",
                    "this study can have " + FederationTerms.MAX_SUMS + " sums of " + maxLength() + " values, and sum "
                            + nextSum + " has " + request.length(),
                    "choose a smaller model or fewer rounds");
        }
        var round = new SumRound(member, session, request, previous, () -> {
            member.records().pinData(data);
            return contribution.get();
        });
        long[] total;
        try {
            total = complete(() -> {
                attend(session);
                return round.advance();
            });
        } catch (SumRound.MemberFault fault) {
            if (!readsOnly()) {
                member.link().submit(fault.stop);
            }
            member.records().eraseSecret();
            throw FederationException.stopped(member.self(), fault.stop);
        }
        Hash read = Hash.digest(MersenneField.toBytes(total));
        if (!member.records().pinTotal(nextSum, read)) {
            throw FederationException.invalidLog("sum " + nextSum + " has another total than it had before");
        }
        if (request.last()) {
            member.records().eraseSecret();
        }
        reportAbsences(request);
        previous = read;
        nextSum++;
        return total;
    }

    /** FED-09. */
    private void attend(SessionKeys session) throws InterruptedException {
        OptionalInt missed = member.log().missedBy(member.self());
        if (missed.isPresent()
                && missed.getAsInt() != lastMissed
                && member.records().maySend()) {
            lastMissed = missed.getAsInt();
            member.link().submit(new FederationCommand.Attend(session.session()));
        }
    }

    @Override
    public List<String> absent(int number) {
        return absentFrom(number).stream().map(Identity::brief).toList();
    }

    private List<Identity> absentFrom(int sum) {
        return member.missing(member.log().sum(sum).dealers.orElseThrow());
    }

    private void reportAbsences(Request request) {
        List<Identity> now = absentFrom(nextSum);
        if (!now.equals(absent)) {
            absent = now;
            member.listener()
                    .note(request.name()
                            + (now.isEmpty() ? " has all members again" : " went ahead without " + member.names(now)));
        }
    }

    private <T> T complete(MemberPhase<T> phase) throws InterruptedException {
        while (true) {
            member.link().newEntries().forEach(member.log()::take);
            Optional<T> result;
            try {
                result = phase.advance();
            } catch (FederationException failure) {
                if (member.log().isStopped()) {
                    member.records().eraseSecret();
                }
                throw failure;
            }
            if (result.isPresent()) {
                return result.get();
            }
            member.link().awaitEntry();
        }
    }

    /** The bytes of this member's uploads and logged messages, without the transport's framing. */
    public long bytesSent() {
        return member.link().bytesSent();
    }

    /** The bytes of this member's downloads and of the log. */
    public long bytesReceived() {
        return member.link().bytesReceived();
    }

    @Override
    public void close() {
        member.link().close();
    }
}
