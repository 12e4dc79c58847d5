// Accepts an encryption key from a gateway only with its owner's signature (MARKET-17).
import { type DescMessage, fromBinary, type MessageShape } from "@bufbuild/protobuf";
import type { Client } from "./client.js";
import { AccountCommand_LockSchema } from "./generated/autonet/v1/account_pb.js";
import { EntryInputSchema, EntrySchema } from "./generated/autonet/v1/journal_pb.js";
import { MarketCommand_JoinSchema, MarketCommand_OfferSchema, type MarketOffer } from "./generated/autonet/v1/market_pb.js";
import { toHex } from "./ids.js";
import { signedBy } from "./signed-items.js";

const FIRST_ENTRIES = 8n;
const END_OF_LOG = (1n << 63n) - 1n;
const PAGE_ENTRIES = 256n;
const PAGE_BYTES = 1n << 20n;

type Slots = readonly [from: bigint, until: bigint];

const min = (a: bigint, b: bigint): bigint => (a < b ? a : b);
const max = (a: bigint, b: bigint): bigint => (a > b ? a : b);

/** Searches the provider's account for its stake, and the market's log only if it has changed its key since. */
export async function isSignedKey(client: Client, market: string, provider: Uint8Array, key: Uint8Array): Promise<boolean> {
  const hasKey = ({ offer }: { offer?: MarketOffer }): boolean => offer !== undefined && toHex(offer.key) === toHex(key);
  const account = client.accountId(toHex(provider));
  const process = client.gateway.parseProcess(account);
  const head = (await client.gateway.call((api) => api.getProcess({ process, maxRows: 1 }))).head?.nextSlot ?? 0n;
  for await (const { holder, act } of signedCommands(client, account, fromBothEnds(head), provider, AccountCommand_LockSchema)) {
    const joins = holder && `market:${toHex(holder.hash)}` === market && act?.action === "Join";
    if (joins && hasKey(fromBinary(MarketCommand_JoinSchema, act.body))) return true;
  }
  for await (const change of signedCommands(client, market, [[0n, END_OF_LOG]], provider, MarketCommand_OfferSchema)) {
    if (hasKey(change)) return true;
  }
  return false;
}

/** All slots of a log. A worker's stake is among its newest entries, and a long-standing provider's among its oldest. */
function* fromBothEnds(head: bigint): Generator<Slots, void> {
  let [low, high] = [0n, max(0n, head - FIRST_ENTRIES)];
  yield [high, END_OF_LOG];
  for (let width = FIRST_ENTRIES; low < high; width *= 2n) {
    const tail = max(low, high - width);
    const front = min(low + width, tail);
    yield [tail, high];
    yield [low, front];
    [low, high] = [front, tail];
  }
}

/** A log's commands of one type that the signer signed for this process and network. */
async function* signedCommands<D extends DescMessage>(
  { gateway, networkId }: Client,
  log: string,
  ranges: Iterable<Slots>,
  signer: Uint8Array,
  schema: D,
): AsyncGenerator<MessageShape<D>, void> {
  const process = gateway.parseProcess(log);
  const required = Object.entries({ "Data-Protocol": "autonet", Action: schema.name, Network: networkId });
  for (const [from, until] of ranges) {
    for (let fromSlot = from; fromSlot < until; ) {
      const maxEntries = min(PAGE_ENTRIES, until - fromSlot);
      const page = await gateway.readEntries({ process, fromSlot, maxEntries, maxBytes: PAGE_BYTES });
      if (page.length === 0) break;
      for (const entry of page) {
        const { variant } = fromBinary(EntryInputSchema, fromBinary(EntrySchema, entry).input);
        const item = variant.case === "signed" ? signedBy(signer, variant.value) : undefined;
        const tags = new Map(item?.tags);
        if (item?.target.equals(process.hash) && required.every(([name, value]) => tags.get(name) === value)) {
          yield fromBinary(schema, item.data);
        }
      }
      fromSlot += BigInt(page.length);
    }
  }
}
