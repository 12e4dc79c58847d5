// Paid inference (docs/spec/market.md).
import { fromBinary } from "@bufbuild/protobuf";
import type { Client } from "./client.js";
import { SealedRequest } from "./encryption.js";
import { AutonetError, hasCode, parseError } from "./errors.js";
import { eventsOf } from "./gateway.js";
import { AccountCommand_LockSchema } from "./generated/autonet/v1/account_pb.js";
import { type Entry, EntryEventsSchema, EntryInputSchema } from "./generated/autonet/v1/journal_pb.js";
import * as proto from "./generated/autonet/v1/market_pb.js";
import { parseHash, sha256, toHex, withKind } from "./ids.js";
import { Intent } from "./intent.js";
import { Project } from "./projects.js";
import { isSignedKey } from "./signed-keys.js";
import { encodeCommand } from "./signer.js";

const TAB_MILLIS = 30n * 24n * 3_600_000n;
const GRACE_MS = 600_000;
const FUNCTION_ROUND = 1;
const MAX_PROVIDERS = 50;
const DEFAULT_MAX_TOKENS = 128;
const CHAT_TEMPLATE_TOKENS = 256;
const AVOID_MS = 600_000;
const MARKET_REFUSALS = ["NO_CAPACITY", "INSUFFICIENT_FUNDS"];
// With other codes, a provider could pass its decline off as the market's refusal.
const DECLINE_CODES = [
  "INPUT_INVALID",
  "PROMPT_INVALID",
  "SETTINGS_INVALID",
  "CONTEXT_EXCEEDED",
  "MODEL_UNSUPPORTED",
  "NO_SUCH_MODEL",
  "TOO_LARGE",
  "TIMEOUT",
  "UNAVAILABLE",
];

/** One list of inputs, or a prompt or chat with its settings. */
export interface MarketRequest {
  rows?: Record<string, string | number | boolean | null>[];
  texts?: string[];
  images?: string[];
  samples?: { values?: number[]; codes?: number[]; pixels?: string }[];
  embed?: boolean;
  prompt?: string;
  messages?: { role: string; content: string }[];
  max_tokens?: number;
  temperature?: number;
  top_p?: number;
  seed?: number;
  stop?: string[];
  logprobs?: number;
}

export interface MarketOutput {
  predictions?: { class?: number; label?: string; tags?: string[]; probabilities?: number[]; value?: number; embedding?: number[] }[];
  text?: string;
  finish?: "end" | "stop" | "length";
  prompt_tokens?: number;
  completion_tokens?: number;
  tokens?: { id: number; text: string; logprob: number; top: { id: number; bytes: string; logprob: number }[] }[];
}

export interface PaidAnswer {
  output: MarketOutput;
  /** The number that `autonet market challenge` takes. */
  request: bigint;
  provider: string;
  round: number;
  cost: bigint;
}

type Offer = proto.MarketOffer & { provider: Uint8Array; unreliable: boolean };

/** A budget locked in a market. The constructor attaches to a tab that is already open. */
export class Tab {
  readonly market: string;
  readonly number: bigint;
  readonly #client: Client;
  readonly #avoidedUntil = new Map<string, number>();
  readonly #signedKeys = new Set<string>();

  constructor(client: Client, market: string, number: bigint) {
    this.market = withKind("market", market);
    this.number = number;
    this.#client = client;
  }

  static async open(client: Client, marketId: string, budget: bigint): Promise<Tab> {
    const market = withKind("market", marketId);
    const holder = client.gateway.parseProcess(market);
    const { nextSlot } = await readMarket(client, market);
    const open = encodeCommand(proto.MarketCommand_OpenTabSchema, { agent: parseHash(client.address) });
    const receipt = await client.submit(client.accountId(), AccountCommand_LockSchema, {
      holder,
      purpose: "tab",
      amount: String(budget),
      untilMillis: client.gateway.nowMillis() + TAB_MILLIS,
      act: { kind: holder.kind, ...open },
    });
    for await (const entry of follow(client, market, nextSlot, GRACE_MS)) {
      const { variant } = fromBinary(EntryInputSchema, entry.input);
      if (variant.case === "fromProcess" && toHex(variant.value.entryHash) === toHex(receipt.entryHash)) {
        const { bounced } = fromBinary(EntryEventsSchema, entry.events);
        if (bounced) throw new AutonetError(bounced.code, `${bounced.detail}; ${bounced.remedy}`);
        return new Tab(client, market, entry.slot);
      }
    }
    throw outcomeUnknown();
  }

  /** Returns the unspent budget to the account. */
  async close(): Promise<void> {
    try {
      await this.#client.submit(this.market, proto.MarketCommand_CloseTabSchema, { tab: this.number });
    } catch (error) {
      if (!hasCode(error, ["NO_SUCH_LOCK"])) throw error;
    }
  }

  /**
   * Tries the providers of the best model on offer, cheapest first, and pays at most one, per input or token.
   * `providers` are the only addresses that may read the request; by default, any that the gateway lists.
   */
  async ask(request: MarketRequest, maxPrice?: bigint, providers?: string[]): Promise<PaidAnswer> {
    const plaintext = Buffer.from(JSON.stringify(request));
    const inputs = request.rows ?? request.texts ?? request.images ?? request.samples;
    const units = inputs?.length ?? plaintext.length + CHAT_TEMPLATE_TOKENS + (request.max_tokens ?? DEFAULT_MAX_TOKENS);
    const { state } = await readMarket(this.#client, this.market);
    const failed: Uint8Array[] = [];
    const intent = new Intent();
    let failure: AutonetError | undefined;
    for (const offer of await this.#ranked(state, maxPrice, providers)) {
      const outcome = await this.#attempt(offer, plaintext, units, Number(state.terms!.answerMillis), intent);
      if (!(outcome instanceof AutonetError)) {
        // The request was valid, so those that failed it are unreliable.
        failed.forEach((provider) => this.#avoid(provider));
        return outcome;
      }
      if (!MARKET_REFUSALS.includes(outcome.code)) failed.push(offer.provider);
      failure ??= outcome;
    }
    throw failure ?? new AutonetError("NO_PROVIDER", "no offer fits; see autonet market show");
  }

  #avoid(provider: Uint8Array): void {
    this.#avoidedUntil.set(toHex(provider), Date.now() + AVOID_MS);
  }

  #isUnreliable(provider: Uint8Array, { history }: proto.MarketProvider): boolean {
    return Boolean(history?.convicted) || (this.#avoidedUntil.get(toHex(provider)) ?? 0) > Date.now();
  }

  async #ranked(state: proto.MarketState, maxPrice?: bigint, providers?: string[]): Promise<Offer[]> {
    const allowed = providers?.map(parseHash);
    const models: { round: number; rank: number; withdrawnBy?: unknown }[] = state.terms!.function
      ? [{ round: FUNCTION_ROUND, rank: 0 }]
      : await new Project(this.#client, toHex(state.terms!.project!.hash)).models();
    const offers = state.providers
      .filter(({ value }) => value?.status === proto.ProviderStatus.ACTIVE)
      .filter(({ key }) => allowed?.some((address) => address.equals(key)) ?? true)
      .map(({ key, value }) => ({ ...value!.offer!, provider: key, unreliable: this.#isUnreliable(key, value!) }))
      .filter(({ round }) => models.some((model) => model.round === round && !model.withdrawnBy))
      .filter(({ price }) => maxPrice === undefined || BigInt(price) <= maxPrice)
      .sort((a, b) => Number(a.unreliable) - Number(b.unreliable) || Number(BigInt(a.price) - BigInt(b.price)));
    const best = models
      .sort((a, b) => a.rank - b.rank)
      .find((model) => offers.some(({ round }) => round === model.round));
    return offers.filter(({ round }) => round === best?.round);
  }

  /** Returns the failures that cost nothing, and throws all others. */
  async #attempt(
    offer: Offer,
    plaintext: Buffer,
    units: number,
    answerMs: number,
    intent: Intent,
  ): Promise<PaidAnswer | AutonetError> {
    const { gateway, signer } = this.#client;
    const listing = `${toHex(offer.provider)}:${toHex(offer.key)}`;
    if (!this.#signedKeys.has(listing) && !(await isSignedKey(this.#client, this.market, offer.provider, offer.key))) {
      const detail = `the gateway shows an encryption key for ${toHex(offer.provider)} without its signature`;
      return new AutonetError("KEY_UNVERIFIED", `${detail}; use another gateway`);
    }
    this.#signedKeys.add(listing);
    const sealed = new SealedRequest(offer.key, this.number, plaintext);
    const { provider, round, price } = offer;
    const { envelope, input, salt } = sealed;
    const saltHash = sha256(salt);
    // The hint lets the holder of the key recover the salt from the log, to challenge the answer.
    const hint = signer.key.salt(gateway.parseProcess(this.market), toHex(saltHash)).map((pad, i) => pad ^ salt[i]);
    const ask = { tab: this.number, provider, round, price, units, envelope, hint, saltHash, input };
    let request: bigint;
    try {
      request = (await signer.submit(this.market, encodeCommand(proto.MarketCommand_AskSchema, ask), intent)).slot;
    } catch (error) {
      if (hasCode(error, MARKET_REFUSALS)) return error;
      throw error;
    }
    const isOurs = (event: { request: bigint }): boolean => event.request === request;
    let charged = price;
    for await (const entry of follow(this.#client, this.market, request, answerMs + GRACE_MS)) {
      // The price may have fallen since the offer was read.
      charged = eventsOf(entry, proto.MarketEvent_AskedSchema).find(isOurs)?.state?.price ?? charged;
      const answer = eventsOf(entry, proto.MarketEvent_AnsweredSchema).find(isOurs);
      if (answer) {
        const output = outputOf(sealed, answer);
        if (!output) {
          this.#avoid(provider);
          throw new AutonetError("ANSWER_INVALID", `the answer is malformed; challenge request ${request}`);
        }
        return { output, request, provider: toHex(provider), round, cost: BigInt(answer.units) * BigInt(charged) };
      }
      const declined = eventsOf(entry, proto.MarketEvent_DeclinedSchema).find(isOurs);
      if (declined) return reasonOf(sealed, declined);
      if (eventsOf(entry, proto.MarketEvent_MissedSchema).some(isOurs)) {
        return new AutonetError("TIMEOUT", "the provider did not answer in time; retry, nothing was charged");
      }
    }
    throw outcomeUnknown();
  }
}

async function readMarket({ gateway }: Client, market: string): Promise<{ state: proto.MarketState; nextSlot: bigint }> {
  const process = gateway.parseProcess(market);
  const response = await gateway.call((api) => api.getProcess({ process, maxRows: MAX_PROVIDERS }));
  const state = fromBinary(proto.MarketStateSchema, response.state);
  if (!state.terms) throw new AutonetError("NO_SUCH_PROCESS", `there is no ${market}; check the id`);
  return { state, nextSlot: response.head!.nextSlot };
}

/** The log after money was committed, when a lost connection must not look safe to retry. */
async function* follow({ gateway }: Client, market: string, fromSlot: bigint, ms: number): AsyncGenerator<Entry, void> {
  try {
    yield* gateway.watch(market, fromSlot, AbortSignal.timeout(ms));
  } catch (cause) {
    throw outcomeUnknown(cause);
  }
}

function outputOf(sealed: SealedRequest, answer: proto.MarketEvent_Answered): MarketOutput | undefined {
  try {
    const output: MarketOutput = JSON.parse(sealed.open("output", answer.output));
    return Array.isArray(output.predictions) || typeof output.text === "string" ? output : undefined;
  } catch {
    return undefined;
  }
}

function reasonOf(sealed: SealedRequest, declined: proto.MarketEvent_Declined): AutonetError {
  const unexplained = new AutonetError("UNAVAILABLE", "the provider declined without a reason; retry, nothing was charged");
  try {
    const error = parseError(sealed.open("reason", declined.reason), "UNAVAILABLE");
    return DECLINE_CODES.includes(error.code) ? error : unexplained;
  } catch {
    return unexplained;
  }
}

function outcomeUnknown(cause?: unknown): AutonetError {
  return new AutonetError("OUTCOME_UNKNOWN", "money may have been locked or spent; see autonet market show", { cause });
}
