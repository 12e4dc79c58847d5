package computer.autonet.protocol.learning;

/**
 * Encodes only the trees that a solver added (LEARN-13). Such an update is small, and cannot change a published tree.
 *
 * @param shape of the project's model
 * @param steps the most boosting steps in an update
 */
public record TreeUpdates(TreeEnsemble.Shape shape, int steps) implements UpdateFormat {
    private static final int STEPS_INDEX = TreeEnsemble.HEADER_SIZE - 1;

    @Override
    public long updateSize(int count) {
        return Parameters.size(
                shape.withCapacity(Math.min(steps, shape.capacity())).parameterCount());
    }

    @Override
    public byte[] encodeUpdate(Parameters start, Parameters trained) {
        int before = (int) start.at(STEPS_INDEX);
        int added = (int) Math.max(0, Math.min(shape.capacity(), trained.at(STEPS_INDEX)) - before);
        float[] update = new float[shape.withCapacity(added).parameterCount()];
        for (int i = 0; i < update.length; i++) {
            update[i] = trained.at(i < TreeEnsemble.HEADER_SIZE ? i : i + before * shape.stepSize());
        }
        update[STEPS_INDEX] = added;
        return Parameters.owning(update).encode();
    }

    @Override
    public Parameters decodeUpdate(Parameters start, byte[] update) {
        TreeEnsemble added = TreeEnsemble.parse(Parameters.decode(update).toArray());
        if (added.steps() > steps || !added.shape().equals(shape.withCapacity(added.steps()))) {
            throw TreeEnsemble.malformed("an update must hold at most " + steps + " steps of the model's shape");
        }
        return Parameters.owning(
                TreeEnsemble.parse(start.toArray()).append(added.trees()).toArray());
    }

    @Override
    public boolean acceptsStart(Parameters start) {
        try {
            return TreeEnsemble.parse(start.toArray()).shape().equals(shape);
        } catch (MalformedParameters e) {
            return false;
        }
    }
}
