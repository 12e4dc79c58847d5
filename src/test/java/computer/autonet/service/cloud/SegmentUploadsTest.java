package computer.autonet.service.cloud;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class SegmentUploadsTest {
    private final List<CompletableFuture<Boolean>> started = new ArrayList<>();
    private final List<Long> progress = new ArrayList<>();
    private final SegmentUploads uploads = new SegmentUploads(
            blob -> {
                var upload = new CompletableFuture<Boolean>();
                started.add(upload);
                return upload;
            },
            progress::add);

    @Test
    void aFullWindowWaitsForItsOldestUploadAndStopsAtAFailure() {
        for (int i = 0; i < SegmentUploads.WINDOW; i++) {
            uploads.add(new byte[1]);
        }
        started.get(0).completeExceptionally(new IllegalStateException("over quota"));
        assertThatThrownBy(() -> uploads.add(new byte[1])).hasMessage("over quota");
        assertThat(started).hasSize(SegmentUploads.WINDOW);
    }

    @Test
    void finishingReportsAFailureOfTheLastUpload() {
        List.of(3, 4, 5).forEach(size -> uploads.add(new byte[size]));
        started.get(2).completeExceptionally(new IllegalStateException("disk full"));
        started.forEach(upload -> upload.complete(true));
        assertThatThrownBy(uploads::finish).hasMessage("disk full");
        assertThat(progress).containsExactly(3L, 7L);
    }
}
