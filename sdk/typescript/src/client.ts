import type { DescMessage, MessageInitShape } from "@bufbuild/protobuf";
import { AutonetError } from "./errors.js";
import { Gateway, type GatewayOptions } from "./gateway.js";
import { AccountCommand_TransferSchema } from "./generated/autonet/v1/account_pb.js";
import type { GetAccountResponse, Receipt } from "./generated/autonet/v1/gateway_pb.js";
import { KeepBlobSchema } from "./generated/autonet/v1/storage_pb.js";
import { accountHash, parseHash, sha256, toHex } from "./ids.js";
import type { Key } from "./keys.js";
import { encodeCommand, Signer } from "./signer.js";

const CHUNK_BYTES = 64 << 10;
const MAX_BLOB_BYTES = 256 << 20;
const SLOWEST_BYTES_PER_MS = 500;

/** The entry point: accounts, blobs and commands. */
export class Client {
  readonly gateway: Gateway;
  readonly networkId: string;
  readonly #signer?: Signer;

  private constructor(gateway: Gateway, key?: Key) {
    this.gateway = gateway;
    this.networkId = toHex(gateway.network.networkId);
    this.#signer = key && new Signer(gateway, key);
  }

  /** Connects to the gateway at HOST:PORT. Reading needs no key. */
  static async connect(address: string, key?: Key, options: GatewayOptions = {}): Promise<Client> {
    const gateway = new Gateway(address, options);
    try {
      await gateway.synchronize();
    } catch (error) {
      gateway.close();
      throw error;
    }
    return new Client(gateway, key);
  }

  close(): void {
    this.gateway.close();
  }

  get signer(): Signer {
    if (!this.#signer) throw new AutonetError("KEY_MISSING", "this call needs a key; give one to Client.connect");
    return this.#signer;
  }

  get address(): string {
    return this.signer.key.address;
  }

  /** Signs and sends any command, such as AccountCommand_TransferSchema. Resolves once it is on disk. */
  async submit<D extends DescMessage>(process: string, schema: D, fields: MessageInitShape<D>): Promise<Receipt> {
    return this.signer.submit(process, encodeCommand(schema, fields));
  }

  accountId(owner = this.address): string {
    return `account:${toHex(accountHash(this.networkId, owner))}`;
  }

  async account(owner = this.address): Promise<GetAccountResponse> {
    return this.gateway.call((api) => api.getAccount({ owner: parseHash(owner) }));
  }

  /** The ATN that are not locked. */
  async balance(owner = this.address): Promise<bigint> {
    return BigInt((await this.account(owner)).account?.balance ?? 0);
  }

  /** A proof of the account's current state, for verifyBalance. */
  async balanceProof(owner = this.address): Promise<Uint8Array> {
    const process = this.gateway.parseProcess(this.accountId(owner));
    return (await this.gateway.call((api) => api.getProof({ process }))).proof;
  }

  async transfer(to: string, amount: bigint): Promise<Receipt> {
    return this.submit(this.accountId(), AccountCommand_TransferSchema, { to: parseHash(to), amount: String(amount) });
  }

  /** Stores public bytes and returns their id. */
  async putBlob(content: Uint8Array): Promise<string> {
    const blob = sha256(content);
    const keep = encodeCommand(KeepBlobSchema, { blob, size: BigInt(content.length) });
    async function* chunks(claim: Uint8Array): AsyncGenerator<{ chunk: Uint8Array; keep?: Uint8Array }> {
      for (let start = 0; start < (content.length || 1); start += CHUNK_BYTES) {
        yield { chunk: content.subarray(start, start + CHUNK_BYTES), keep: start ? undefined : claim };
      }
    }
    const timeoutMs = this.#transferTimeout(content.length);
    await this.gateway.call((api) => api.putBlob(chunks(this.signer.sign(this.accountId(), keep, 0n)), { timeoutMs }));
    return toHex(blob);
  }

  /** Downloads a blob into memory and checks its hash. */
  async getBlob(blobId: string, maxBytes = MAX_BLOB_BYTES): Promise<Buffer> {
    const id = parseHash(blobId);
    const content = await this.gateway.call(async (api, signal) => {
      const chunks: Uint8Array[] = [];
      let received = 0;
      for await (const { chunk, size } of api.getBlob({ id }, { signal, timeoutMs: this.#transferTimeout(maxBytes) })) {
        chunks.push(chunk);
        received += chunk.length;
        if (size > maxBytes || received > maxBytes) {
          throw new AutonetError("TOO_LARGE", `the blob has more than ${maxBytes} bytes; raise maxBytes`);
        }
      }
      return Buffer.concat(chunks);
    });
    if (!sha256(content).equals(id)) {
      throw new AutonetError("DAMAGED", `the bytes do not match blob ${blobId}; ask another node`);
    }
    return content;
  }

  #transferTimeout(size: number): number {
    return this.gateway.timeoutMs + Math.ceil(Math.min(size, 2 ** 32) / SLOWEST_BYTES_PER_MS);
  }
}
