package computer.autonet.engine.market;

import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.client.market.LoggedAnswer;
import computer.autonet.client.market.MarketClient;
import computer.autonet.engine.challenge.Examination;
import computer.autonet.port.market.AnswerRows;
import computer.autonet.port.market.AnswerUnits;
import computer.autonet.port.market.MarketFunction;
import computer.autonet.port.market.MarketModel;
import computer.autonet.port.market.Pieces;
import computer.autonet.port.market.RowEvidence;
import computer.autonet.port.market.RowLeaf;
import computer.autonet.protocol.challenge.ChallengeOutcome;
import computer.autonet.protocol.crypto.Salt;
import computer.autonet.protocol.market.MarketRequest;
import computer.autonet.protocol.market.RequestSecret;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** Judges one row of an answer, or all of it. Evidence counts only if it matches the log, so jurors that have any agree. */
record AnswerHearing(LoggedAnswer answer, PublishedModels models, BooleanSupplier late) {
    /** Enough rows for a CPU's full speed. */
    private static final int MAX_GROUP = 32;

    /** MARKET-35: reads no payload, and computes only this row, counted from 0. */
    Examination judgeRow(int row, List<Bytes> evidence) {
        Hash subject = answer.subject();
        return answer.rows().stream()
                .flatMap(root -> evidence.stream()
                        .flatMap(shown -> RowEvidence.open(shown, subject, root, row).stream())
                        .map(leaf -> verdict(recompute(leaf.request(), leaf.answer(), root.count() == 1))))
                .findFirst()
                .orElse(Examination.NO_EVIDENCE);
    }

    /** MARKET-36: hashes and counts first, and needs the model only if that finds nothing. */
    Examination judgeWhole(List<Bytes> salts) {
        Optional<RequestSecret> secret = request()
                .saltHash()
                .flatMap(hash -> salts.stream()
                        .filter(salt -> salt.size() == Salt.SIZE && hash.equals(Hash.digest(salt.toArray())))
                        .map(salt -> new RequestSecret(Salt.of(salt.toArray())))
                        .findFirst());
        if (secret.isEmpty() && request().saltHash().isPresent()) {
            return Examination.NO_EVIDENCE;
        }
        // MARKET-20: a missing input never counts against the provider, and the next juror may find it.
        Optional<Bytes> sent = answer.input();
        if (sent.isEmpty()) {
            return Examination.missing(ChallengeOutcome.UNDECIDED, "the buyer's input is missing");
        }
        Optional<Bytes> returned = answer.output();
        if (returned.isEmpty()) {
            return Examination.missing(ChallengeOutcome.UNAVAILABLE, "the answer is missing");
        }
        Optional<Bytes> input = secret.isEmpty() ? sent : secret.get().open(RequestSecret.Part.INPUT, sent.get());
        Optional<Bytes> output =
                secret.isEmpty() ? returned : secret.get().open(RequestSecret.Part.OUTPUT, returned.get());
        if (input.isEmpty() || output.isEmpty()) {
            return verdict(Optional.of("the request or its answer does not decrypt"));
        }
        return verdict(
                secret.isPresent()
                        ? inspect(secret.get(), input.get(), output.get())
                        : recompute(input.get(), output.get(), true));
    }

    private Optional<String> inspect(RequestSecret secret, Bytes input, Bytes output) {
        List<RowLeaf> leaves = AnswerRows.of(answer.subject(), secret.rowSeed(), input, output);
        if (answer.rows().isPresent() && !answer.rows().get().equals(AnswerRows.root(AnswerRows.tree(leaves)))) {
            return Optional.of("the answer does not match its root");
        }
        if (Pieces.isPiece(input) && !leaves.get(0).inPiece()) {
            return Optional.of("the piece or its answer is malformed");
        }
        if (!Pieces.isPiece(input) || !sellsModel()) {
            return recompute(input, output, true);
        }
        return overcharge(AnswerUnits.count(leaves.stream().map(RowLeaf::result).toList()))
                .or(() -> answer.rows().isPresent() ? findFalseRow(leaves) : recompute(input, output, true));
    }

    /** In growing groups of a secret order, or a provider could escape with a false piece that takes a juror too long. */
    private Optional<String> findFalseRow(List<RowLeaf> leaves) {
        List<RowLeaf> order = new ArrayList<>(leaves);
        Collections.shuffle(order, new SecureRandom());
        Optional<String> fault = Optional.empty();
        int from = 0;
        while (fault.isEmpty() && from < order.size()) {
            List<RowLeaf> group = order.subList(from, Math.min(order.size(), from + Math.min(from + 1, MAX_GROUP)));
            fault = recompute(
                    Pieces.request(group.stream().map(RowLeaf::input).toList()),
                    Pieces.answer(group.stream().map(RowLeaf::result).toList()),
                    false);
            from += group.size();
        }
        return fault;
    }

    private boolean sellsModel() {
        MarketClient market = answer.market();
        return market.terms()
                .function()
                .map(sold -> market.await(market.client().getBlob(sold.description(), MarketFunction.MAX_BYTES)))
                .map(description -> MarketFunction.parse(description) instanceof MarketFunction.Model)
                .orElse(true);
    }

    /** @param whole whether these are all the rows that were charged */
    private Optional<String> recompute(Bytes input, Bytes output, boolean whole) {
        try {
            PublishedModels.requireKnownFormat(request(), input);
            MarketModel.Output expected = models.use(
                    answer.market(),
                    request().round(),
                    late,
                    model -> model.recompute(input, request().units(), output, late));
            if (!expected.bytes().equals(output)) {
                return Optional.of("the model gives another answer");
            }
            return whole ? overcharge(expected.units()) : Optional.empty();
        } catch (MarketModel.InvalidRequestException e) {
            if (!AnswerExaminer.REQUEST_FAULTS.contains(e.code())) {
                throw e;
            }
            return Optional.of("the request had to be declined (" + e.getMessage() + ")");
        }
    }

    private Optional<String> overcharge(long due) {
        int charged = answer.event().units();
        return charged > due ? Optional.of("it charges " + charged + " units for " + due) : Optional.empty();
    }

    private MarketRequest request() {
        return answer.request().state();
    }

    private static Examination verdict(Optional<String> fault) {
        return fault.map(reason -> Examination.of(ChallengeOutcome.FALSE, reason))
                .orElseGet(() -> Examination.of(ChallengeOutcome.STANDS, "the model gives the same answer"));
    }
}
