package computer.autonet.protocol.project;

/** The validation losses that a round's committee reported, in millionths: of the round's model, and of its base (BEST-02). */
public record RoundLoss(long lossMicros, long baseLossMicros) {}
