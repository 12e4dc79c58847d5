package computer.autonet.protocol.sim;

import static computer.autonet.protocol.sim.OwnerDataWorkshop.identity;
import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.Amount;
import computer.autonet.base.BlobId;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.client.NetworkClient;
import computer.autonet.client.market.LoggedRequest;
import computer.autonet.client.market.MarketBuyer;
import computer.autonet.client.market.MarketClient;
import computer.autonet.client.market.MarketDirectory;
import computer.autonet.client.market.MarketMembers;
import computer.autonet.client.market.RequestOutcome;
import computer.autonet.engine.challenge.ChallengeFiler;
import computer.autonet.engine.challenge.ComputingJuror;
import computer.autonet.engine.market.AnswerExaminer;
import computer.autonet.engine.market.InferenceProvider;
import computer.autonet.engine.market.PublishedModels;
import computer.autonet.port.market.MarketFunction;
import computer.autonet.port.market.MarketModel;
import computer.autonet.port.training.BlobRef;
import computer.autonet.port.training.ExampleSchema;
import computer.autonet.port.training.ModelManifest;
import computer.autonet.protocol.account.AccountState;
import computer.autonet.protocol.challenge.Challenge;
import computer.autonet.protocol.court.CourtCommand;
import computer.autonet.protocol.crypto.HybridKey;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.market.MarketCommand;
import computer.autonet.protocol.market.MarketEvent;
import computer.autonet.protocol.market.MarketOffer;
import computer.autonet.protocol.market.MarketProvider;
import computer.autonet.protocol.market.MarketState;
import computer.autonet.protocol.market.MarketTerms;
import computer.autonet.protocol.market.MarketTrial;
import computer.autonet.protocol.market.ProviderStatus;
import computer.autonet.protocol.market.RequestSecret;
import computer.autonet.protocol.market.SoldFunction;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;

/** A market on virtual time with the real buyer, providers and jurors. Its model hashes the request, and a unit is one byte. */
final class SimulatedMarket {
    static final int BUYER = 11;
    static final int CHEAP = 1;
    static final int DEAR = 2;
    static final Hash BENEFICIARY = Hash.digest("beneficiary");
    static final MarketModel HONEST = (request, maxUnits, cancelled) -> {
        if (request.isEmpty()) {
            throw new MarketModel.InvalidRequestException("INPUT_INVALID", "empty", "send more");
        }
        return new MarketModel.Output(Bytes.of(Hash.digest(request.toArray()).toArray()), request.size());
    };

    /** Its answers are as large as the requests. */
    static final MarketModel ECHO = (request, maxUnits, cancelled) -> new MarketModel.Output(request, request.size());

    final ChallengeCourt court;
    final OwnerDataWorkshop workshop;
    final MarketClient market;

    /** The providers that the test makes miss a deadline or lie. Nobody else may lose stake. */
    final List<Integer> atFault = new ArrayList<>();

    private final Map<Hash, Amount> before = new HashMap<>();

    SimulatedMarket(long seed, World.Faults faults) {
        this(new ChallengeCourt(seed), faults);
    }

    /** Runs the court's project, and sells its models. */
    SimulatedMarket(ChallengeCourt court, World.Faults faults) {
        this(court, faults, trained(court));
    }

    private static MarketTerms trained(ChallengeCourt court) {
        court.start().finish();
        return new MarketTerms(
                        court.workshop.project(),
                        court.court,
                        200_000,
                        BENEFICIARY,
                        Optional.empty(),
                        Amount.ZERO,
                        60_000,
                        60_000,
                        Optional.empty(),
                        false,
                        List.of(),
                        Optional.empty())
                .withMembers(MarketMembers.of(court.workshop.state()));
    }

    /** Sells a project's models with blob payloads. */
    static SimulatedMarket withBlobs(long seed) {
        var court = new ChallengeCourt(seed);
        return new SimulatedMarket(
                court, World.Faults.NONE, trained(court).withBlobsIfEnacted(court.workshop.world.genesis.law()));
    }

    /** Sells a base model on the default terms. */
    static SimulatedMarket ofFunction(long seed) {
        byte[] weights = {1, 2, 3};
        var schema = new ExampleSchema(new ExampleSchema.Tokens(4, 32), new ExampleSchema.Classes(2));
        var manifest =
                new ModelManifest("hash", schema, Map.of(), Map.of("weights", BlobRef.of(weights)), Map.of(), 1, 1);
        return ofFunction(seed, new MarketFunction.Model(manifest), List.of(weights));
    }

    static SimulatedMarket ofFunction(long seed, MarketFunction function, List<byte[]> files) {
        var court = new ChallengeCourt(seed);
        // The project's coordinators make the beacons that draw jurors.
        court.start().finish();
        NetworkClient client = court.workshop.client();
        var sold = SoldFunction.of(
                court.workshop.await(client.putBlob(key(0), function.toBytes())),
                files.stream()
                        .map(file -> court.workshop.await(client.putBlob(key(0), file)))
                        .toList());
        return new SimulatedMarket(
                court, World.Faults.NONE, new MarketDirectory(client, court.court).defaultTerms(sold, address(0)));
    }

    private SimulatedMarket(ChallengeCourt court, World.Faults faults, MarketTerms terms) {
        this.court = court;
        workshop = court.workshop;
        market = MarketClient.create(workshop.client(), key(0), terms);
        IntStream.rangeClosed(0, BUYER).forEach(person -> before.put(address(person), total(address(person))));
        workshop.world.disturb(faults);
    }

    static SigningKey key(int person) {
        return Workshop.key(person);
    }

    static Hash address(int person) {
        return identity(person).address();
    }

    private static PublishedModels models(int person, MarketModel model) {
        return new PublishedModels((definition, parameters, blobs) -> model, Optional.of(key(person)));
    }

    InferenceProvider serve(int person, String price, MarketModel model) {
        return serve(person, price, model, 10);
    }

    InferenceProvider serve(int person, String price, MarketModel model, long computeMillis) {
        return serve(workshop.machine(person).client(), person, price, model, computeMillis);
    }

    InferenceProvider serve(NetworkClient client, int person, String price, MarketModel model, long computeMillis) {
        return new InferenceProvider(
                        new MarketClient(client, market.id()),
                        key(person),
                        new InferenceProvider.Listing(Amount.parseTokens(price), Amount.ofTokens(200), 2, 0),
                        models(person, model),
                        client.timer().after(computeMillis),
                        court.log::add)
                .start();
    }

    MarketBuyer buyer(String budget) {
        return MarketBuyer.open(market, key(BUYER), Amount.parseTokens(budget));
    }

    /** A request of ten units that is built by hand. */
    MarketCommand.Ask ask(long tab, int provider) {
        MarketOffer offer = provider(provider).offer();
        byte[] entropy = new byte[HybridKey.ENTROPY_SIZE];
        workshop.world.random.nextBytes(entropy);
        var envelope = HybridKey.encapsulate(offer.key(), entropy).orElseThrow();
        var secret = RequestSecret.of(envelope.secret(), tab);
        return new MarketCommand.Ask(
                tab,
                address(provider),
                1,
                offer.price(),
                10,
                envelope.ciphertext(),
                Bytes.EMPTY,
                secret.salt().hash(),
                secret.seal(RequestSecret.Part.INPUT, Bytes.of(new byte[10])),
                Optional.empty(),
                false);
    }

    /** Sends a piece of so many units. */
    CompletionStage<RequestOutcome> send(MarketBuyer buyer, int provider, int units) {
        return buyer.send(address(provider), provider(provider).offer(), Bytes.of(new byte[units]), units, hash -> {});
    }

    /** Buys a piece whose answer the network then lacks. */
    RequestOutcome.Unreadable buyWithheld(MarketBuyer buyer, int provider, int units) {
        long request = ((RequestOutcome.Answered) market.await(send(buyer, provider, units)))
                .answer()
                .request();
        List<MarketEvent.Answered> answers = logged(MarketEvent.Answered.class);
        workshop.blobs.remove(
                answers.get(answers.size() - 1).outputBlob().orElseThrow().hash());
        return (RequestOutcome.Unreadable) LoggedRequest.read(market, request).outcome(market, key(BUYER));
    }

    BlobId inputBlob(long request) {
        return LoggedRequest.read(market, request).payload().blob().orElseThrow();
    }

    MarketCommand.ChallengeAnswer challenge(long request) {
        return LoggedRequest.read(market, request).challenge(market, key(BUYER));
    }

    ProcessId file(int person, Challenge challenge) {
        return new ChallengeFiler(workshop.client(), key(person))
                .file(court.court, market.id(), challenge)
                .trial();
    }

    void judge() {
        judge(HONEST);
    }

    /** Lets jurors who run this model end all trials. */
    void judge(MarketModel model) {
        runJurors(
                court.enlisted.size(),
                model,
                () -> state().trials().values().stream().allMatch(MarketTrial::isReopened));
    }

    /** Lets the first jurors commit their votes in the first trial. */
    void sealVotes(int count, MarketModel model) {
        runJurors(
                count,
                model,
                () -> court.log.stream()
                                .filter(line -> line.endsWith("vote sealed"))
                                .count()
                        == count);
    }

    void runJurors(int count, MarketModel model, BooleanSupplier done) {
        List<ComputingJuror> jurors = court.enlisted.stream()
                .limit(count)
                .map(juror -> new ComputingJuror(
                        workshop.client(),
                        key(juror),
                        court.court,
                        List.of(new AnswerExaminer(workshop.client(), models(juror, model), Duration.ofHours(1))),
                        court.log::add))
                .toList();
        for (int turn = 0; !done.getAsBoolean(); turn++) {
            assertThat(turn).as("%s", court.log).isLessThan(1_000);
            jurors.forEach(ComputingJuror::turn);
            workshop.pass(500);
        }
    }

    MarketState state() {
        return workshop.world.read(market.id(), MarketState.class).orElseThrow();
    }

    MarketProvider provider(int person) {
        return Tables.at(state().providers(), address(person));
    }

    <E> List<E> logged(Class<E> type) {
        return workshop.logged(market.id(), type);
    }

    /** Everybody leaves. Then no lock may remain, every log must replay, and the ledger must add up. */
    void finish() {
        for (int person = 0; person <= BUYER; person++) {
            if (state().providers().containsKey(address(person))
                    && provider(person).status() != ProviderStatus.LEAVING) {
                market.submit(key(person), new MarketCommand.Leave());
            }
        }
        state().tabs().forEach((number, tab) -> {
            if (!tab.closing()) {
                market.closeTab(key(BUYER), number);
            }
        });
        workshop.until(() -> state().providers().isEmpty() && state().tabs().isEmpty());
        workshop.finish();
        var invariants = new MoneyInvariants(workshop.world);
        invariants.assertReleasedBy(market.id());
        invariants.assertPaymentsCovered(market.id());
        invariants.assertNotSlashed(
                IntStream.rangeClosed(0, BUYER)
                        .filter(person -> !atFault.contains(person))
                        .mapToObj(OwnerDataWorkshop::identity)
                        .toList(),
                "inference",
                CourtCommand.Enlist.PURPOSE);
    }

    Amount total(Hash owner) {
        return workshop.world
                .read(workshop.world.account(new Identity(owner)), AccountState.class)
                .map(AccountState::total)
                .orElse(Amount.ZERO);
    }

    /** In ATN, since the market was created. */
    BigDecimal profit(int person) {
        return new BigDecimal(
                total(address(person))
                        .units()
                        .subtract(Tables.at(before, address(person)).units()),
                Amount.DECIMALS);
    }
}
