package computer.autonet.ml.data.dataset.split;

import computer.autonet.ml.data.DataException;
import computer.autonet.ml.data.ScratchFolder;
import computer.autonet.ml.data.dataset.DataAnalysis;
import computer.autonet.ml.data.dataset.encode.RawExample;
import java.util.Locale;
import java.util.function.Consumer;

/** The default split: stratified, with equal inputs on one side. */
public final class RandomSplit implements SplitRule {
    private static final int MIN_GROUPS = 10;

    private final String name;
    private final long seed;
    private final InputGrid grid;
    private final Consumer<String> notes;
    private boolean chats;

    public RandomSplit(DataAnalysis data, long seed, Consumer<String> notes) {
        this.name = ScratchFolder.nameOf(data.path);
        this.seed = seed;
        this.grid = new InputGrid(data.preprocessing().input());
        this.notes = notes;
    }

    @Override
    public long group(RawExample example) {
        grid.add(example.input());
        chats |= example.passage.isPresent();
        return SeededShuffle.key(seed, example.identity());
    }

    @Override
    public Holdout choose(GroupIndex index, long target, long limit) {
        var groups = new StratifiedGroups(index);
        Holdout whole = groups.choose(target, limit);
        long count = index.size();
        long distinct = groups.groups();
        boolean fewInputs =
                !chats && ((distinct < MIN_GROUPS && count >= 2 * distinct) || grid.isCovered(distinct, count));
        if (whole.size() > 0 && !fewInputs) {
            if (distinct < count) {
                notes.accept(String.format(
                        Locale.ROOT,
                        "note: %s: %,d of %,d examples %s, and stay on its side of the split",
                        name,
                        count - distinct,
                        count,
                        chats ? "share the chat or the prompts of another" : "repeat the input of another"));
            }
            return whole;
        }
        var single = new Holdout(StratifiedGroups.shares(index.classSizes(), target), group -> true);
        if (single.size() == 0) {
            throw new DataException(
                    DataException.Reason.DATASET_TOO_SMALL,
                    name + " has only one example of each class, so none can be held out for validation",
                    "check the label, add examples, or give --validation");
        }
        notes.accept(String.format(
                Locale.ROOT,
                "warning: %s has only %,d distinct %s in %,d examples, and training needs them all; they repeat in the validation set, which says nothing about new ones",
                name,
                distinct,
                chats ? "chats" : "inputs",
                count));
        return single;
    }
}
