package computer.autonet.service.train.run;

import computer.autonet.base.Amount;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.law.Law;
import computer.autonet.service.batch.BatchOrder;
import computer.autonet.service.train.OptionRules;
import computer.autonet.service.train.TrainOption;
import computer.autonet.service.train.TrainSettings;
import computer.autonet.support.UserError;
import computer.autonet.terminal.Parse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Splits the options of {@code train --buy-features} into those of a purchase and those of a local training. */
public record FeatureOptions(TrainSettings settings) {
    /** The options of the training that follows the purchase. */
    TrainSettings local() {
        return settings.without(
                TrainOption.BUY_FEATURES,
                TrainOption.CHECK,
                TrainOption.MAX_PRICE,
                TrainOption.PIECE_TIME,
                TrainOption.GATEWAY,
                TrainOption.AS,
                TrainOption.BUDGET,
                TrainOption.PUBLISH_DATA,
                TrainOption.PUBLISH_MODEL,
                TrainOption.COURT);
    }

    /** Checks all options of any training, before its data is read. */
    public void check() {
        if (!settings.has(TrainOption.BUY_FEATURES)) {
            refuse(
                    settings,
                    Stream.of(TrainOption.CHECK, TrainOption.MAX_PRICE, TrainOption.PIECE_TIME),
                    "applies only to --buy-features");
            new OptionRules(settings).check();
            return;
        }
        refuse(
                local(),
                Stream.concat(
                        TrainSettings.NETWORK_ONLY.stream(),
                        Stream.of(
                                TrainOption.FEDERATION,
                                TrainOption.ESTIMATE,
                                TrainOption.ENVIRONMENT,
                                TrainOption.REWARD)),
                "does not apply to --buy-features, which trains a head on this machine");
        new OptionRules(local()).check();
        if (!settings.has(TrainOption.GATEWAY) || !settings.has(TrainOption.AS) || !settings.has(TrainOption.BUDGET)) {
            throw new UserError(
                    "FLAG_MISSING",
                    "--buy-features pays the providers of a network",
                    "give --budget, and --profile or --gateway and --as");
        }
        if (!settings.has(TrainOption.PUBLISH_DATA)) {
            throw new UserError(
                    "CONSENT_MISSING",
                    "providers must read your texts or images, including the test set, to compute their features",
                    "add --publish-data to allow that, or leave out --buy-features");
        }
        new OptionRules(settings).requireConsentForWeights();
        if (settings.budget().isZero() || maxPrice().filter(Amount::isZero).isPresent()) {
            throw new UserError(
                    "FLAG_INVALID", "a --budget or --max-price of 0 pays nobody", "give a positive amount of ATN");
        }
        double check = settings.find(TrainOption.CHECK).orElse(0.0);
        if (!(check >= 0 && check <= 1)) {
            throw new UserError("FLAG_INVALID", "--check is out of range", "give 0% to 100%");
        }
    }

    private static void refuse(TrainSettings given, Stream<TrainOption<?>> options, String problem) {
        options.filter(given::has).findFirst().ifPresent(option -> {
            throw new UserError("FLAG_INVALID", option.flag() + " " + problem, "leave it out");
        });
    }

    private Optional<Amount> maxPrice() {
        return settings.find(TrainOption.MAX_PRICE).map(Parse::amount);
    }

    /** The folder of the features and of both journals. */
    Path folder() {
        return settings.find(TrainOption.DATA_DIR).orElse(TrainWorkflow.Locations.DEFAULT_FOLDER);
    }

    public BatchOrder order(SigningKey buyer) {
        return new BatchOrder(
                BatchOrder.Payer.of(buyer),
                Optional.of(settings.budget()),
                maxPrice(),
                Set.of(),
                settings.find(TrainOption.CHECK).stream()
                        .mapToLong(share -> Math.round(share * Law.WHOLE))
                        .findFirst(),
                Optional.empty(),
                settings.find(TrainOption.COURT),
                false,
                settings.find(TrainOption.PIECE_TIME).map(Duration::toMillis).orElse(BatchOrder.DEFAULT_PIECE_MILLIS),
                Optional.of(folder()),
                BatchOrder.Consent.DEFAULT);
    }
}
