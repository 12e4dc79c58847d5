import { randomBytes } from "node:crypto";
import { itemId, signItem } from "./ans104.js";
import type { Client } from "./client.js";
import { AutonetError } from "./errors.js";
import type { ProcessId } from "./generated/autonet/v1/process_id_pb.js";
import { ownedHash, parseHash, PROGRAM_KIND, toHex, withKind } from "./ids.js";

type TagMap = Record<string, string>;

/** A program's reply, in ao's format. */
export interface Reply {
  Output?: unknown;
  Messages?: { Target: string; Data?: string; Tags: { name: string; value: string }[] }[];
  Spawns?: unknown[];
}

/** A process that runs a user's Lua or WebAssembly code (docs/program.md). */
export class Program {
  readonly id: string;
  readonly #client: Client;
  readonly #process: ProcessId;

  constructor(client: Client, id: string) {
    this.id = withKind("program", /^[\w-]{43}$/.test(id) ? toHex(Buffer.from(id, "base64url")) : id);
    this.#client = client;
    this.#process = client.gateway.parseProcess(this.id);
  }

  /** Starts Lua source, or the WebAssembly module with the given blob id. */
  static async spawn(client: Client, source = "", options: { module?: string; tags?: TagMap } = {}): Promise<Program> {
    const module = options.module ? parseHash(options.module) : Buffer.from(client.gateway.network.luaModule);
    const tags = { Module: module.toString("base64url"), ...(source && { "On-Boot": "Data" }), ...options.tags };
    return new Program(client, (await deliver(client, tags, source.replace(/^\uFEFF/, ""))).id);
  }

  /** Sends a signed message and waits for the reply. */
  async send(tags: TagMap, data: string | Uint8Array = ""): Promise<Reply> {
    return (await deliver(this.#client, tags, data, this.#process.hash)).reply;
  }

  /** Returns what the program would reply, without changing it. */
  async dryRun(tags: TagMap, data = ""): Promise<Reply> {
    const { gateway } = this.#client;
    const listed = Object.entries(tags).map(([name, value]) => ({ name, value }));
    const message = JSON.stringify({ Tags: listed, Data: data, Timestamp: Number(gateway.nowMillis()) });
    return parseReply((await gateway.call((api) => api.tryMessage({ program: this.#process, message }))).reply);
  }
}

async function deliver(
  { gateway, signer, networkId }: Client,
  tags: TagMap,
  data: string | Uint8Array,
  target?: Uint8Array,
): Promise<{ id: string; reply: Reply }> {
  const protocol = Object.entries({ "Data-Protocol": "ao", Variant: "ao.TN.1", Type: target ? "Message" : "Process" });
  const item = signItem(signer.key, Buffer.from(data), [...protocol, ...Object.entries(tags)], target, randomBytes(32));
  const { process: program, slot } = await signer.submitItem(item);
  const spawned = ownedHash(PROGRAM_KIND, networkId, itemId(item));
  if (toHex(program!.hash) !== toHex(target ?? spawned)) {
    throw new AutonetError("OUTCOME_UNKNOWN", "the receipt names another program; check through another gateway");
  }
  const id = `program:${toHex(program!.hash)}`;
  const { answer } = await gateway
    .call((api) => api.getAnswer({ program, message: itemId(item) }))
    .catch((cause: unknown) => {
      const detail = `the message is recorded at slot ${slot} of ${id}; do not send it again`;
      throw new AutonetError("REPLY_MISSING", detail, { cause });
    });
  if (answer?.answer?.fault) throw new AutonetError("PROGRAM_FAILED", answer.answer.fault);
  return { id, reply: parseReply(new TextDecoder().decode(answer?.answer?.reply)) };
}

function parseReply(text: string): Reply {
  const reply: Reply & { Error?: unknown } = JSON.parse(text || "{}");
  if (reply.Error) throw new AutonetError("PROGRAM_FAILED", String(reply.Error));
  return reply;
}
