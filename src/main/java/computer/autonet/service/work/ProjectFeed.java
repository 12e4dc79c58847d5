package computer.autonet.service.work;

import computer.autonet.base.Bytes;
import computer.autonet.base.Changes;
import computer.autonet.base.Identity;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.client.NetworkClient;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** Tells a worker which projects to read: the open ones at first, and then those that have changed (JOIN-14). Its methods block. */
final class ProjectFeed {
    /** Beyond this, ignored projects that are no longer listed are forgotten, and read once more if they change. */
    private static final int MAX_IGNORED = 1_024;

    private final NetworkClient client;
    private final List<Identity> members;
    private final Set<ProcessId> unread = new HashSet<>();
    private final Set<ProcessId> ignored = new HashSet<>();
    private @Nullable Bytes cursor;

    /** @param members whose stakes complete projects may still hold */
    ProjectFeed(NetworkClient client, List<Identity> members) {
        this.client = client;
        this.members = members;
    }

    /** The projects that have changed since {@link #markRead}. */
    Set<ProcessId> poll() {
        Changes changes = cursor == null ? null : await(client.changes(cursor, Kind.PROJECT));
        Bytes next = changes == null ? await(client.changeCursor()) : changes.cursor();
        Set<ProcessId> listed = changes == null || changes.everything()
                ? Set.copyOf(await(client.openProjects(members)))
                : changes.revisions().keySet();
        cursor = next;
        if (ignored.size() > MAX_IGNORED) {
            ignored.retainAll(listed);
        }
        listed.stream().filter(project -> !ignored.contains(project)).forEach(unread::add);
        return Set.copyOf(unread);
    }

    void markRead(ProcessId project) {
        unread.remove(project);
    }

    /** For a project that will never have work again. */
    void ignore(ProcessId project) {
        ignored.add(project);
    }

    private <T> T await(CompletionStage<T> answer) {
        return client.timer().await(answer.toCompletableFuture());
    }
}
