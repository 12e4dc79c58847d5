package computer.autonet.protocol.process;

/** A vote or approval, whose message can name the digest of the content that its signer saw (MSG-30). */
public interface BindableAct extends Act {}
