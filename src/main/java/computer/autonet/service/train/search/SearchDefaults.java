package computer.autonet.service.train.search;

import computer.autonet.service.train.TrainOption;
import computer.autonet.service.train.TrainSettings;

/** On a network a search's trials run side by side, so averaging several solvers in each would only add work. */
public final class SearchDefaults {
    private SearchDefaults() {}

    /** One solver for each trial, unless an option decides or needs another number. */
    public static TrainSettings onNetwork(TrainSettings settings) {
        return applies(settings) ? settings.with(TrainOption.SOLVERS, 1) : settings;
    }

    private static boolean applies(TrainSettings settings) {
        return settings.isSearch() && !settings.has(TrainOption.SOLVERS) && !settings.has(TrainOption.AGGREGATION);
    }
}
