// Accepts an encryption key from a gateway only with its owner's signature (MARKET-17).
import { type DescMessage, fromBinary, type MessageShape } from "@bufbuild/protobuf";
import type { Client } from "./client.js";
import { AccountCommand_LockSchema } from "./generated/autonet/v1/account_pb.js";
import { EntryInputSchema, EntrySchema } from "./generated/autonet/v1/journal_pb.js";
import { MarketCommand_JoinSchema, MarketCommand_OfferSchema, type MarketOffer } from "./generated/autonet/v1/market_pb.js";
import { toHex } from "./ids.js";
import { signedBy } from "./signed-items.js";

const PAGE = { maxEntries: 256n, maxBytes: 1n << 20n };

/** Reads the provider's account up to its stake, and the market's log only if it has changed its key since. */
export async function isSignedKey(client: Client, market: string, provider: Uint8Array, key: Uint8Array): Promise<boolean> {
  const hasKey = ({ offer }: { offer?: MarketOffer }): boolean => offer !== undefined && toHex(offer.key) === toHex(key);
  const account = client.accountId(toHex(provider));
  for await (const { holder, act } of signedCommands(client, account, provider, AccountCommand_LockSchema)) {
    const joins = holder && `market:${toHex(holder.hash)}` === market && act?.action === "Join";
    if (joins && hasKey(fromBinary(MarketCommand_JoinSchema, act.body))) return true;
  }
  for await (const change of signedCommands(client, market, provider, MarketCommand_OfferSchema)) {
    if (hasKey(change)) return true;
  }
  return false;
}

/** A log's commands of one type that the signer signed for this process and network. */
async function* signedCommands<D extends DescMessage>(
  { gateway, networkId }: Client,
  log: string,
  signer: Uint8Array,
  schema: D,
): AsyncGenerator<MessageShape<D>, void> {
  const process = gateway.parseProcess(log);
  const required = Object.entries({ "Data-Protocol": "autonet", Action: schema.name, Network: networkId });
  for (let fromSlot = 0n; ; ) {
    const page = await gateway.readEntries({ process, fromSlot, ...PAGE });
    if (page.length === 0) return;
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
