import { randomBytes } from "node:crypto";
import { create, type DescMessage, type MessageInitShape, toBinary } from "@bufbuild/protobuf";
import { signItem } from "./ans104.js";
import { AutonetError, hasCode, isTransient } from "./errors.js";
import type { Gateway } from "./gateway.js";
import type { Receipt } from "./generated/autonet/v1/gateway_pb.js";
import { parseHash, toHex } from "./ids.js";
import type { Key } from "./keys.js";

const LIFETIME_MILLIS = 300_000n;
const MAX_SIGNINGS = 10;
const STALE_CODES = ["NONCE_USED", "NONCE_GAP", "EXPIRED", "EXPIRES_TOO_LATE"];
const OVERLOAD_CODES = ["FULL", "TOO_MANY_REQUESTS"];

export interface Command {
  action: string;
  body: Uint8Array;
}

export function encodeCommand<D extends DescMessage>(schema: D, fields: MessageInitShape<D>): Command {
  return { action: schema.name, body: toBinary(schema, create(schema, fields)) };
}

/** Sends the commands of one key, one after another and each at most once. */
export class Signer {
  readonly key: Key;
  readonly #gateway: Gateway;
  #previous: Promise<unknown> = Promise.resolve();

  constructor(gateway: Gateway, key: Key) {
    this.#gateway = gateway;
    this.key = key;
  }

  sign(process: string, command: Command, nonce: bigint): Uint8Array {
    const [kind, digits] = process.split(":");
    const tags = {
      "Data-Protocol": "autonet",
      Variant: "1",
      Kind: kind,
      Action: command.action,
      Nonce: String(nonce),
      Expires: String(this.#gateway.nowMillis() + LIFETIME_MILLIS),
      Network: toHex(this.#gateway.network.networkId),
    };
    // The anchor keeps equal commands from two holders of the key from counting as one.
    return signItem(this.key, command.body, Object.entries(tags), parseHash(digits), randomBytes(32));
  }

  submit(process: string, command: Command): Promise<Receipt> {
    const receipt = this.#previous.then(() => this.#submitWithNextNonce(process, command));
    this.#previous = receipt.catch(() => undefined);
    return receipt;
  }

  async #submitWithNextNonce(process: string, command: Command): Promise<Receipt> {
    const request = { process: this.#gateway.parseProcess(process), sender: parseHash(this.key.address) };
    for (let signings = 1; ; signings++) {
      const { nextNonce } = await this.#gateway.call((api) => api.getNonce(request));
      try {
        return await this.submitItem(this.sign(process, command, nextNonce));
      } catch (error) {
        if (!hasCode(error, STALE_CODES) || signings === MAX_SIGNINGS) throw error;
        await this.#gateway.synchronize();
      }
    }
  }

  /** Retries with the same bytes, to which a node that has applied them returns the first receipt. */
  async submitItem(message: Uint8Array): Promise<Receipt> {
    let unanswered = false;
    try {
      const { receipt } = await this.#gateway.call(
        (api) => api.submit({ message }),
        (error) => (unanswered ||= isTransient(error) && !hasCode(error, OVERLOAD_CODES)),
      );
      return receipt!;
    } catch (cause) {
      if (!unanswered || !(isTransient(cause) || hasCode(cause, STALE_CODES))) throw cause;
      const detail = "the command may have been applied; read the log before sending it again";
      throw new AutonetError("OUTCOME_UNKNOWN", detail, { cause });
    }
  }
}
