package computer.autonet.engine.governance.jury;

import computer.autonet.base.BlobId;
import computer.autonet.base.Hash;
import computer.autonet.client.NetworkClient;
import computer.autonet.client.PrivateEvidence;
import computer.autonet.port.file.FileFormat;
import computer.autonet.port.file.UnusableFileException;
import computer.autonet.port.llm.EvidenceImage;
import computer.autonet.port.llm.Judge;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.process.Refusal;
import computer.autonet.protocol.process.RulesFeature;
import computer.autonet.protocol.trial.Exhibit;
import computer.autonet.protocol.trial.Matter;
import computer.autonet.protocol.trial.Ruling;
import computer.autonet.protocol.trial.TrialState;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;

/** Fetches the exhibits of one trial, one at a time, and turns them into texts and images for a judge's model. */
final class ExhibitReader {
    /** Of a text among the evidence that a model is given. */
    private static final int MOST_BYTES = 20_000;

    private static final String UNREAD = "(a file that cannot be read, or has more than " + MOST_BYTES + " bytes)";

    private final NetworkClient client;
    private final SigningKey key;
    private final TrialState.Opened trial;
    private final List<String> texts = new ArrayList<>();
    private final List<Integer> authors = new ArrayList<>();
    private final List<EvidenceImage> images = new ArrayList<>();
    private final Map<Hash, Integer> imageCounts = new HashMap<>();

    ExhibitReader(NetworkClient client, SigningKey key, TrialState.Opened trial) {
        this.client = client;
        this.key = key;
        this.trial = trial;
    }

    /** TRIAL-15: if any image cannot be shown to the model, there is no brief. */
    Briefing read() {
        Matter matter = trial.matter();
        for (int index = 0; index < trial.evidence().size(); index++) {
            Exhibit exhibit = trial.evidence().get(index);
            if (!matter.confidential()) {
                add(exhibit, exhibit.party().brief() + ": " + exhibit.text());
            }
            Optional<Briefing> obstacle = exhibit.blob().isPresent() ? addFile(index) : Optional.empty();
            if (obstacle.isPresent()) {
                return obstacle.get();
            }
        }
        List<String> rulings = matter.rulings().stream().map(Ruling::text).toList();
        return new Briefing.Ready(
                new Judge.Brief(matter.question(), matter.text(), texts, rulings, authors),
                images,
                Collections.frequency(texts, UNREAD));
    }

    private void add(Exhibit exhibit, String text) {
        texts.add(text);
        authors.add(trial.matter().parties().indexOf(exhibit.party()));
    }

    /** Returns why the judge must abstain, if it must. A file that is neither declared nor seen to be an image never stops it. */
    private Optional<Briefing> addFile(int index) {
        Exhibit exhibit = trial.evidence().get(index);
        String name = "exhibit " + (index + 1);
        PrivateEvidence.Shown file = fetch(index).orElse(null);
        if (file == null) {
            add(exhibit, UNREAD);
            return exhibit.image()
                    ? Optional.of(new Briefing.Abstention(
                            "the image of " + name + " is missing, undisclosed or too large", true))
                    : Optional.empty();
        }
        String source = trial.matter().confidential()
                ? exhibit.party().brief() + (file.toAll() ? ": " : ", what another party cannot read: ")
                : "";
        byte[] content = file.content();
        if (!exhibit.image() && !EvidenceImage.isImage(FileFormat.of(content))) {
            add(exhibit, content.length > MOST_BYTES ? UNREAD : source + new String(content, StandardCharsets.UTF_8));
            return Optional.empty();
        }
        // Before TRIAL-13 a ruling on images would cost blind judges their bonds, so nobody votes.
        Optional<Refusal> refusal = RulesFeature.JUDGED_IMAGES
                .unlessEnacted(await(client.law()))
                .or(() -> trial.matter().unlessRoomFor(imageCounts.merge(exhibit.party(), 1, Integer::sum)));
        if (refusal.isPresent()) {
            return Optional.of(new Briefing.Abstention(refusal.get().detail(), false));
        }
        try {
            images.add(EvidenceImage.decode(name, content));
        } catch (UnusableFileException e) {
            return Optional.of(new Briefing.Abstention(e.found(), false));
        }
        add(exhibit, source + "(image " + images.size() + ")");
        return Optional.empty();
    }

    private Optional<PrivateEvidence.Shown> fetch(int index) {
        if (trial.matter().confidential()) {
            return await(PrivateEvidence.read(client, key, trial, EvidenceImage.MAX_FILE_BYTES, each -> each == index))
                    .exhibits()
                    .get(index);
        }
        BlobId blob = trial.evidence().get(index).blob().orElseThrow();
        try {
            return Optional.of(
                    new PrivateEvidence.Shown(await(client.getBlob(blob, EvidenceImage.MAX_FILE_BYTES)), true));
        } catch (CompletionException e) {
            return Optional.empty();
        }
    }

    private <T> T await(CompletionStage<T> answer) {
        return client.timer().await(answer.toCompletableFuture());
    }
}
