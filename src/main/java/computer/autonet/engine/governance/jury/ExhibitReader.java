package computer.autonet.engine.governance.jury;

import computer.autonet.base.BlobId;
import computer.autonet.base.Hash;
import computer.autonet.client.NetworkClient;
import computer.autonet.client.court.PrivateEvidence;
import computer.autonet.port.file.FileFormat;
import computer.autonet.port.file.UnusableFileException;
import computer.autonet.port.llm.Briefs;
import computer.autonet.port.llm.EvidenceImage;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.trial.Exhibit;
import computer.autonet.protocol.trial.Matter;
import computer.autonet.protocol.trial.TrialState;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;

/**
 * Fetches the exhibits of one trial, one at a time, and turns them into texts and images for a judge's model. A file that cannot be
 * shown becomes a note, so that no party can silence the judges with it (TRIAL-15).
 */
final class ExhibitReader {
    /** Of a text among the evidence that a model is given. */
    private static final int MOST_BYTES = 20_000;

    private static final String UNREAD = "(a file that cannot be read, or has more than " + MOST_BYTES + " bytes)";
    private static final String DAMAGED = "(an image that is damaged, too large or of another format)";
    private static final String NOT_ADMITTED =
            "(an image that is not shown: the court admits none, or no more of this party)";

    private final NetworkClient client;
    private final Optional<SigningKey> key;
    private final TrialState.Opened trial;
    private final List<String> texts = new ArrayList<>();
    private final List<Integer> authors = new ArrayList<>();
    private final List<EvidenceImage> images = new ArrayList<>();
    private final Map<Hash, Integer> imageCounts = new HashMap<>();
    private int unread;

    ExhibitReader(NetworkClient client, SigningKey key, TrialState.Opened trial) {
        this(client, Optional.of(key), trial);
    }

    /** @param key needed for private evidence */
    ExhibitReader(NetworkClient client, Optional<SigningKey> key, TrialState.Opened trial) {
        this.client = client;
        this.key = key;
        this.trial = trial;
    }

    /** @param share the most images of one party that the model gets */
    Briefing.Ready read(int share) {
        return read(share, List.of());
    }

    /** @param skipped the indices of exhibits whose files count as missing without being fetched */
    Briefing.Ready read(int share, List<Integer> skipped) {
        Matter matter = trial.matter();
        List<Integer> missing = new ArrayList<>();
        for (int index = 0; index < trial.evidence().size(); index++) {
            Exhibit exhibit = trial.evidence().get(index);
            if (!matter.confidential()) {
                add(exhibit, exhibit.party().brief() + ": " + exhibit.text());
            }
            if (exhibit.blob().isPresent()) {
                Optional<PrivateEvidence.Shown> file = skipped.contains(index) ? Optional.empty() : fetch(index);
                add(exhibit, file.map(shown -> text(exhibit, shown, share)).orElseGet(() -> leftOut(UNREAD)));
                if (file.isEmpty()) {
                    missing.add(index);
                }
            }
        }
        List<String> principles = await(client.genesis()).principles();
        return new Briefing.Ready(Briefs.of(matter, principles, texts, authors), images, unread, missing);
    }

    /** Whether an exhibit's file cannot be fetched now. */
    boolean lacks(int index) {
        return fetch(index).isEmpty();
    }

    private void add(Exhibit exhibit, String text) {
        texts.add(text);
        authors.add(trial.matter().parties().indexOf(exhibit.party()));
    }

    /** What stands for a file in the brief. */
    private String text(Exhibit exhibit, PrivateEvidence.Shown file, int share) {
        String source = trial.matter().confidential()
                ? exhibit.party().brief() + (file.toAll() ? ": " : ", what another party cannot read: ")
                : "";
        byte[] content = file.content();
        if (!exhibit.image() && !EvidenceImage.isImage(FileFormat.of(content))) {
            return content.length > MOST_BYTES ? leftOut(UNREAD) : source + new String(content, StandardCharsets.UTF_8);
        }
        if (imageCounts.merge(exhibit.party(), 1, Integer::sum) > share) {
            return source + leftOut(NOT_ADMITTED);
        }
        try {
            images.add(EvidenceImage.decode("an exhibit", content));
            return source + "(image " + images.size() + ")";
        } catch (UnusableFileException e) {
            return source + leftOut(DAMAGED);
        }
    }

    private String leftOut(String note) {
        unread++;
        return note;
    }

    private Optional<PrivateEvidence.Shown> fetch(int index) {
        int most = trial.matter().admitsImages() ? EvidenceImage.MAX_FILE_BYTES : MOST_BYTES;
        if (trial.matter().confidential()) {
            return key.flatMap(reader -> await(PrivateEvidence.read(client, reader, trial, most, each -> each == index))
                    .exhibits()
                    .get(index));
        }
        BlobId blob = trial.evidence().get(index).blob().orElseThrow();
        try {
            return Optional.of(new PrivateEvidence.Shown(await(client.getBlob(blob, most)), true));
        } catch (CompletionException e) {
            return Optional.empty();
        }
    }

    private <T> T await(CompletionStage<T> answer) {
        return client.timer().await(answer.toCompletableFuture());
    }
}
