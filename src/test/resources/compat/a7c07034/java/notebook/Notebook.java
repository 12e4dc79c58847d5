package computer.autonet.toy.notebook;

import computer.autonet.base.Identity;
import computer.autonet.base.Tables;
import java.util.Optional;
import java.util.SortedMap;

/**
 * What a notebook holds: its pages by their numbers.
 *
 * @param owner absent until it is founded
 */
record Notebook(Optional<Identity> owner, SortedMap<Long, String> pages) {
    Notebook {
        pages = Tables.copyOf(pages);
    }
}
