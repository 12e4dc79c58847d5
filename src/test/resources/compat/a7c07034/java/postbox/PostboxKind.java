package computer.autonet.toy.postbox;

import computer.autonet.base.Bytes;
import computer.autonet.base.Kind;
import computer.autonet.codec.KindDefinition;
import computer.autonet.codec.StateForm;
import computer.autonet.codec.Vocabulary;
import computer.autonet.protocol.process.Admission;
import computer.autonet.protocol.process.ByVersion;
import computer.autonet.protocol.process.Existence;
import computer.autonet.protocol.process.Rules;

/** All that a postbox says of itself. */
public final class PostboxKind implements KindDefinition<Bytes, Post, Posted> {
    public static final Kind POSTBOX = Kind.of(900_003, "postbox");

    /** What senders put into the tag {@code Data-Protocol}. */
    public static final String PROTOCOL = "toy-post";

    public static final int CAPACITY = 300;

    @Override
    public Kind kind() {
        return POSTBOX;
    }

    @Override
    public Existence existence() {
        return new Existence.PerNetwork();
    }

    @Override
    public Admission admission() {
        return new Admission.ByItem(PROTOCOL, "Post", CAPACITY);
    }

    @Override
    public ByVersion<Rules<Bytes, Post, Posted>> rules() {
        return ByVersion.of(new PostboxRules());
    }

    @Override
    public StateForm<Bytes> states() {
        return StateForm.ofBytes(letters -> letters, letters -> letters);
    }

    @Override
    public Vocabulary<Post> commands() {
        return Vocabulary.ofBytes("Post", Post.class, post -> post.item().raw(), Post::read);
    }

    @Override
    public Vocabulary<Posted> events() {
        return Vocabulary.ofBytes("Posted", Posted.class, Posted::letter, Posted::new);
    }
}
