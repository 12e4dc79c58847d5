package computer.autonet.engine.batch;

import java.util.Optional;

/** Finds the proof of a result's piece, whether this run, an earlier run or an earlier job has bought it. */
public record JobProofs(BatchJournal journal, AnswerCache cache, RowPlan plan) {
    Optional<PieceProof> at(ProofPlace place) {
        if (place.reused()) {
            return Optional.of(PieceProof.parse(cache.proof(place.piece())));
        }
        BatchJournal.Bought piece = journal.bought(place.piece());
        return journal.proof(piece)
                .map(proof -> proof.withSeeds(
                        cache.identity(), plan.wanted(), piece.sent().rows()));
    }
}
