// Keeps one nonce for one intent, so that a gateway's false refusal cannot repeat a payment (WORK-01).
import { fromBinary } from "@bufbuild/protobuf";
import { itemId } from "./ans104.js";
import type { Gateway } from "./gateway.js";
import { EntryInputSchema, EntrySchema } from "./generated/autonet/v1/journal_pb.js";
import type { ProcessId } from "./generated/autonet/v1/process_id_pb.js";
import { toHex } from "./ids.js";
import { signedBy } from "./signed-items.js";

/** How far a cluster's clocks may be behind the gateway's. */
const CLOCK_SLACK_MILLIS = 60_000;
const PAGE_ENTRIES = 32n;
/** The other message arrived between two calls, so it is near the log's end. */
const MAX_ENTRIES = 8_192n;

/** Alternative commands for one process. They share a nonce until one of them gets a receipt. */
export class Intent {
  nonce = 0n;
  readonly ids = new Set<string>();
  /** By this machine's clock. */
  beganMillis = 0;
  /** The latest signing, by the node's clock. */
  signedMillis = 0;

  /** Whether the log shows another recent message of the sender with this nonce, and not a `failed` one. */
  async isOvertaken(gateway: Gateway, process: ProcessId, sender: Uint8Array, failed: string[]): Promise<boolean> {
    const required = { "Data-Protocol": "autonet", Nonce: String(this.nonce), Network: toHex(gateway.network.networkId) };
    for await (const raw of newestMessages(gateway, process)) {
      const item = signedBy(sender, raw);
      const tags = new Map(item?.tags);
      if (item?.target.equals(process.hash) && Object.entries(required).every(([name, value]) => tags.get(name) === value)) {
        const id = toHex(itemId(raw));
        const own = this.ids.has(id) || failed.includes(id);
        return !own && Number(tags.get("Expires")) > this.signedMillis - CLOCK_SLACK_MILLIS;
      }
    }
    return false;
  }
}

async function* newestMessages(gateway: Gateway, process: ProcessId): AsyncGenerator<Uint8Array, void> {
  const head = (await gateway.call((api) => api.getProcess({ process, maxRows: 1 }))).head?.nextSlot ?? 0n;
  for (let end = head; end > 0n && end > head - MAX_ENTRIES; end -= PAGE_ENTRIES) {
    const maxEntries = end < PAGE_ENTRIES ? end : PAGE_ENTRIES;
    for (const entry of (await gateway.readEntries({ process, fromSlot: end - maxEntries, maxEntries })).reverse()) {
      const { variant } = fromBinary(EntryInputSchema, fromBinary(EntrySchema, entry).input);
      if (variant.case === "signed") yield variant.value;
    }
  }
}
