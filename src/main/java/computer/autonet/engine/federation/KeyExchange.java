package computer.autonet.engine.federation;

import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.Tables;
import computer.autonet.protocol.crypto.HybridKey;
import computer.autonet.protocol.crypto.Salt;
import computer.autonet.protocol.federation.FederationCommand;
import computer.autonet.protocol.federation.FederationTerms;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;

/** Joins a federation, compares the members' studies (FED-03), and exchanges keys. */
final class KeyExchange implements MemberPhase<SessionKeys> {
    private final MemberContext member;
    private final HybridKey ownKey;
    private final Optional<Salt> secret;
    private final FederationCommand.Join join;
    private boolean joinSent;
    private boolean keysSent;

    KeyExchange(MemberContext member, HybridKey ownKey) {
        this.member = member;
        this.ownKey = ownKey;
        this.secret = member.records().secret();
        this.join = new FederationCommand.Join(
                member.study().nameHash(),
                member.terms(),
                ownKey.publicKey(),
                member.records().nonce());
    }

    @Override
    public Optional<SessionKeys> advance() throws InterruptedException {
        FederationLog log = member.log();
        boolean joined = join.equals(log.joins.get(member.self()));
        if (log.session().isEmpty()) {
            if (joined) {
                compareStudies();
            } else if (!joinSent && !member.records().readsOnly()) {
                joinSent = true;
                member.link().submit(join);
            }
            return Optional.empty();
        }
        Hash session = log.session().get();
        if (!joined) {
            member.records().restrictToReading(member.listener());
        }
        if (!member.records().pinSession(session)) {
            throw new FederationException(
                    "SESSION_DIFFERS",
                    "you have taken part in a study of this name with other keys, or on another network",
                    "use that network's gateway, or give this study a new name");
        }
        if (!log.keys.containsKey(member.self())
                && !keysSent
                && member.records().maySend()) {
            keysSent = true;
            member.link().submit(SessionKeys.offer(member, session, secret.orElseThrow()));
        }
        List<Identity> missing = member.missing(log.keys.keySet());
        if (!missing.isEmpty()) {
            member.listener().status("waiting for the keys of " + member.names(missing));
            return Optional.empty();
        }
        return Optional.of(SessionKeys.receive(member, session, secret, ownKey));
    }

    /** A member that is outvoted stops. The others keep waiting, so that it can correct its file and join again. */
    private void compareStudies() {
        SortedMap<Identity, FederationCommand.Join> joins = member.log().joins;
        Map<FederationTerms, List<Identity>> groups = new LinkedHashMap<>();
        joins.forEach((signer, signed) ->
                groups.computeIfAbsent(signed.terms(), any -> new ArrayList<>()).add(signer));
        List<Identity> agreeing = Tables.at(groups, member.terms());
        groups.remove(member.terms());
        int size = member.terms().members().size();
        List<String> differences = new ArrayList<>();
        groups.forEach((terms, group) -> {
            String difference = "differs from that of " + member.names(group) + " in "
                    + String.join(", ", member.study().differences(terms));
            Optional<String> advice = member.study().protocolAdvice(terms);
            if (2 * group.size() > size || (joins.size() == size && group.size() >= agreeing.size())) {
                throw new FederationException(
                        "STUDY_DIFFERS",
                        "your study file " + difference,
                        advice.orElse("get the file that the members agreed on, and run the same command again"));
            }
            differences.add("; your study file " + difference
                    + advice.map(text -> "; " + text).orElse(""));
        });
        String waiting = agreeing.size() + " of " + size + " members have joined; waiting for "
                + member.names(member.missing(agreeing)) + String.join("", differences);
        member.listener().note(waiting);
        member.listener().status(waiting);
    }
}
