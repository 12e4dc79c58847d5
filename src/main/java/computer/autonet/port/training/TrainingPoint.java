package computer.autonet.port.training;

import computer.autonet.base.Hash;
import computer.autonet.base.MerkleTree;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.FloatBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * The parameters and optimiser state after a step. With the plan and the examples it is enough to resume training.
 *
 * @param step steps done
 * @param first moments of the optimiser, one per parameter
 * @param second moments, likewise
 */
@SuppressWarnings("ArrayRecordComponent") // One point has megabytes and is compared by its root.
public record TrainingPoint(int step, float[] parameters, float[] first, float[] second) {
    private static final int LEAF_SIZE = 4_096;

    /** Two thirds of the first point are such leaves, and every check of a training hashes that point. */
    private static final byte[] ZEROS = new byte[LEAF_SIZE];

    private static final Hash OF_ZEROS = MerkleTree.leaf(ZEROS);

    /** Of a gradient. One of a model that is of any use is smaller by orders of magnitude. */
    private static final float LARGEST_MOMENT = 1e4f;

    /** Before the first step. */
    public static TrainingPoint start(float[] base) {
        return new TrainingPoint(0, base, new float[base.length], new float[base.length]);
    }

    /** No training has a point of which this is false. */
    public boolean isFinite() {
        for (float parameter : parameters) {
            if (!Float.isFinite(parameter)) {
                return false;
            }
        }
        return true;
    }

    /** TRAIN-12: beside far larger moments a gradient is rounded away, and all later points follow without any training. */
    public boolean hasOrdinaryMoments() {
        for (int i = 0; i < first.length; i++) {
            // Also false of what is not a number.
            boolean ordinary = Math.abs(first[i]) <= LARGEST_MOMENT
                    && second[i] >= 0
                    && second[i] <= LARGEST_MOMENT * LARGEST_MOMENT;
            if (!ordinary) {
                return false;
            }
        }
        return true;
    }

    /** With arrays of its own. */
    public TrainingPoint copy() {
        return new TrainingPoint(step, parameters.clone(), first.clone(), second.clone());
    }

    /** How many bytes a point of a model with so many parameters has. */
    public static int size(int parameters) {
        return (3 * parameters + 1) * Float.BYTES;
    }

    /** TRAIN-06: parameters, first and second moments and the step, each number in 4 bytes, little-endian. */
    public byte[] toBytes() {
        ByteBuffer state = ByteBuffer.allocate(size(parameters.length)).order(ByteOrder.LITTLE_ENDIAN);
        for (float[] part : List.of(parameters, first, second)) {
            state.asFloatBuffer().put(part);
            state.position(state.position() + part.length * Float.BYTES);
        }
        return state.putInt(step).array();
    }

    /** What {@link #toBytes} wrote, from a buffer that has so many bytes left. */
    public static TrainingPoint read(ByteBuffer buffer, int parameters) {
        ByteBuffer state = buffer.slice().order(ByteOrder.LITTLE_ENDIAN);
        float[][] parts = new float[3][parameters];
        for (float[] part : parts) {
            state.asFloatBuffer().get(part);
            state.position(state.position() + parameters * Float.BYTES);
        }
        buffer.position(buffer.position() + size(parameters));
        return new TrainingPoint(state.getInt(), parts[0], parts[1], parts[2]);
    }

    /** TRAIN-06: the Merkle root over its bytes, in leaves of 4 KiB. */
    public Hash root() {
        ByteBuffer leaf = ByteBuffer.allocate(LEAF_SIZE).order(ByteOrder.LITTLE_ENDIAN);
        FloatBuffer numbers = leaf.asFloatBuffer();
        var leaves = new ArrayList<Hash>();
        for (float[] part : List.of(parameters, first, second)) {
            for (int from = 0; from < part.length; ) {
                int count = Math.min(numbers.remaining(), part.length - from);
                numbers.put(part, from, count);
                from += count;
                if (!numbers.hasRemaining()) {
                    leaves.add(Arrays.equals(leaf.array(), ZEROS) ? OF_ZEROS : MerkleTree.leaf(leaf.array()));
                    numbers.clear();
                }
            }
        }
        leaf.position(Float.BYTES * numbers.position()).putInt(step);
        leaves.add(MerkleTree.leaf(leaf.array(), 0, leaf.position()));
        return MerkleTree.of(leaves).root();
    }
}
