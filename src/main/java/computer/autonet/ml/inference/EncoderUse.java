package computer.autonet.ml.inference;

/**
 * What a user wants of a pretrained encoder, which decides the function that is run or bought.
 *
 * @param embed vectors, also if the model has a task head
 * @param normalize whether the vectors of texts are scaled to length 1
 * @param prefixed whether the user has chosen a prefix, and so need not be told of the model's
 */
public record EncoderUse(boolean embed, boolean normalize, boolean prefixed) {
    /** The job that the model's files declare. */
    public static final EncoderUse OWN_JOB = new EncoderUse(false, true, false);
}
