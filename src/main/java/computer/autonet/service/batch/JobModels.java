package computer.autonet.service.batch;

import computer.autonet.base.BlobId;
import computer.autonet.base.Hash;
import computer.autonet.base.Kind;
import computer.autonet.client.Freshness;
import computer.autonet.client.market.MarketClient;
import computer.autonet.client.market.MarketMembers;
import computer.autonet.codec.Ids;
import computer.autonet.engine.market.PublishedModels;
import computer.autonet.ml.inference.BaseFunctions;
import computer.autonet.ml.inference.EncoderUse;
import computer.autonet.ml.inference.HeadlessEncoder;
import computer.autonet.ml.inference.MarketModelLoader;
import computer.autonet.ml.inference.ModelLoader;
import computer.autonet.ml.inference.PackedFunctions;
import computer.autonet.ml.inference.TrainedFunctions;
import computer.autonet.port.file.PathNames;
import computer.autonet.port.market.LocalFunction;
import computer.autonet.port.market.MarketFunction;
import computer.autonet.port.market.MarketModel;
import computer.autonet.port.training.BlobSource;
import computer.autonet.port.training.ModelDefinition;
import computer.autonet.port.training.ModelManifest;
import computer.autonet.port.training.ModelPredictor;
import computer.autonet.port.training.PackedForm;
import computer.autonet.port.training.Quantization;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.learning.Parameters;
import computer.autonet.protocol.market.MarketTerms;
import computer.autonet.protocol.project.ProjectState;
import computer.autonet.service.predict.RemoteModel;
import computer.autonet.service.predict.SharedModel;
import computer.autonet.terminal.CliException;
import computer.autonet.terminal.Session;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** Finds the model of a purchase. {@code builtIn} gives the engine of built-in networks, if their answers are checked. */
public record JobModels(BatchPurchase purchase, int threads, Supplier<? extends ModelPredictor> builtIn) {
    /**
     * The named model, or else that of the order's market.
     *
     * @param name a project, a trained model's folder or archive, a Hugging Face name or folder, or the id of a published model
     * @param round 0 for the best
     * @param quantization must be that of a market or a description that has one (LLAMA-10)
     */
    public JobModel find(Optional<String> name, int round, Quantization quantization) {
        return find(name, round, quantization, EncoderUse.OWN_JOB);
    }

    /** The same, with the function that {@code use} selects if it names a pretrained encoder. */
    public JobModel find(Optional<String> name, int round, Quantization quantization, EncoderUse use) {
        JobModel model = name.map(text -> named(text, round, quantization, use))
                .orElseGet(() -> soldAt(
                        JobMarkets.find(session(), purchase.order().market().orElseThrow()), round));
        FileRequest.refuseIf(round != 0 && model.round() == 0, "--round needs a project", "leave it out");
        if (model.definition() instanceof ModelManifest manifest) {
            var unused = quantization.apply(manifest);
        } else {
            quantization.requireSupport(false);
        }
        FileRequest.refuseIf(
                model.quantization() != quantization,
                "this model is sold with --quantize " + model.quantization(),
                "give that, or choose the model with --model");
        return packed(model);
    }

    /** FUNC-08: checks still open the given model, whose cached weights are the packed ones. */
    private JobModel packed(JobModel given) {
        Optional<LocalFunction> sold = given.function().map(local -> PackedFunctions.sold(local, threads));
        if (sold.equals(given.function())) {
            return given;
        }
        JobModel packed = JobModel.of(sold.orElseThrow(), false, given.round(), ModelLoader.cpu(threads));
        return new JobModel(
                packed.definition(),
                packed.id(),
                packed.round(),
                sold,
                false,
                true,
                given.preprocessing(),
                given.local());
    }

    private Session session() {
        return purchase.session();
    }

    private JobModel named(String name, int round, Quantization quantization, EncoderUse use) {
        Optional<Path> trained = TrainedFunctions.source(name);
        if (trained.isPresent()) {
            try (SharedModel model = SharedModel.read(trained.get())) {
                return JobModel.forSale(model, quantization, ModelLoader.cpu(threads));
            }
        }
        if (!name.matches("project:.*|[0-9a-f]{4,64}")
                || PathNames.existing(name).isPresent()) {
            return JobModel.of(
                    BaseFunctions.of(name, quantization, use, purchase.progress()), false, 0, ModelLoader.cpu(threads));
        }
        if (name.matches("[0-9a-f]{64}")
                && session()
                        .await(session().client().processes(Kind.PROJECT, name))
                        .isEmpty()) {
            return described(new BlobId(Hash.ofHex(name)), quantization, use);
        }
        var published = RemoteModel.find(session(), name, round).model();
        if (!(RemoteModel.definition(published) instanceof ModelManifest manifest)) {
            throw CliException.users(
                    "MODEL_UNSUPPORTED",
                    "a built-in network is sold only at its project's market",
                    "use --market or --project");
        }
        return onNetwork(
                new MarketFunction.Model(
                        quantization.apply(manifest), Optional.of(new BlobId(Ids.hash(published.getId())))),
                published.getRound());
    }

    private JobModel described(BlobId description, Quantization added, EncoderUse use) {
        MarketFunction function = HeadlessEncoder.select(
                MarketFunction.parse(
                        session().await(session().client().getBlob(description, MarketFunction.MAX_BYTES))),
                use);
        if (added != Quantization.NONE
                && function instanceof MarketFunction.Model model
                && !PackedForm.isPacked(model.manifest())) {
            function = new MarketFunction.Model(added.apply(model.manifest()), model.trained());
        }
        return onNetwork(function, 0);
    }

    private JobModel onNetwork(MarketFunction function, int round) {
        BlobSource files = blob -> CompletableFuture.completedFuture(
                session().awaitTransfer(session().client().getBlob(blob.id(), blob.size())));
        return JobModel.of(new LocalFunction(function, function.cached(files)), true, round, ModelLoader.cpu(threads));
    }

    private JobModel soldAt(MarketClient market, int wanted) {
        MarketTerms terms = market.terms();
        if (terms.function().isPresent()) {
            return described(terms.function().get().description(), Quantization.NONE, EncoderUse.OWN_JOB);
        }
        int round = wanted == 0 ? market.expectedRound(purchase.order().providers()) : wanted;
        ProjectState.Founded project = session().at(Freshness.FIXED).project(terms.project());
        MarketMembers.requireSame(terms, project);
        if (purchase.order().check().orElse(0) > 0) {
            requireReader(terms);
        }
        Optional<SigningKey> buyer = Optional.of(purchase.order().payer().key());
        var published = RemoteModel.published(session(), terms.project(), round);
        ModelDefinition definition = RemoteModel.definition(published);
        return new JobModel(
                definition,
                Ids.hash(published.getId()),
                round,
                Optional.empty(),
                true,
                terms.blobPayloads(),
                () -> {
                    requireReader(terms);
                    return new RemoteModel(session(), published, MarketMembers.cipher(market, project, buyer))
                            .preprocessing((ModelManifest) definition);
                },
                () -> {
                    if (purchase.order().check().isEmpty()) {
                        JobModel.requireHeap(definition);
                    }
                    return PublishedModels.download(this::load, market, round, buyer);
                });
    }

    private void requireReader(MarketTerms terms) {
        if (!terms.admits(purchase.order().payer().key().identity())) {
            throw CliException.users(
                    "MODEL_CONFIDENTIAL",
                    "--input and --check need the model's files, which only the project's members can read",
                    "send --request FILE or --prompt TEXT without --check; market challenge has members recompute an answer");
        }
    }

    private MarketModel load(ModelDefinition definition, Parameters parameters, BlobSource blobs) {
        return definition instanceof ModelManifest manifest
                ? ModelLoader.cpu(threads).sold(manifest, parameters, blobs)
                : new MarketModelLoader(builtIn.get(), threads).load(definition, parameters, blobs);
    }
}
