import type { Client } from "./client.js";
import { AutonetError } from "./errors.js";
import type { Model } from "./generated/autonet/v1/gateway_pb.js";
import { toHex } from "./ids.js";

const PARAMETERS_HEADER = Buffer.from("ATNP\x01\0\0\0");

/** The sizes of a schema's parts by their tag. A table's categories follow its part. */
const SCHEMA_BYTES: Record<string, number> = { F: 4, P: 12, T: 8, C: 4, R: 16, N: 0, U: 0 };

export interface DownloadedModel {
  info: Model;
  /** The trained parameters as one vector. */
  parameters: Float32Array;
  /** The frozen weights and preprocessing files by name. */
  files: Map<string, Buffer>;
}

interface NamedBlob {
  name: string;
  id: string;
  size: number;
}

export async function download(client: Client, info: Model): Promise<DownloadedModel> {
  const encoded = await client.getBlob(toHex(info.id));
  const count = (encoded.length - 12) / 4;
  if (count < 0 || !encoded.subarray(0, 8).equals(PARAMETERS_HEADER) || encoded.readUInt32LE(8) !== count) {
    throw unusable();
  }
  const parameters = new Float32Array(count).map((_, i) => encoded.readFloatLE(12 + 4 * i));
  const files = new Map<string, Buffer>();
  for (const blob of info.recipe?.manifest ? manifestBlobs(Buffer.from(info.recipe.manifest.content)) : []) {
    files.set(blob.name, await client.getBlob(blob.id, blob.size));
  }
  return { info, parameters, files };
}

/** A manifest holds a magic number, family, input and target schema, settings, and two lists of blobs. */
function manifestBlobs(manifest: Buffer): NamedBlob[] {
  let position = 0;
  function take(size: number): Buffer {
    position += size;
    if (position > manifest.length) throw unusable();
    return manifest.subarray(position - size, position);
  }
  const text = (): string => take(take(2).readUInt16BE()).toString();
  const list = <T>(item: () => T): T[] => Array.from({ length: take(2).readUInt16BE() }, item);
  const blob = (): NamedBlob => ({ name: text(), id: toHex(take(32)), size: take(4).readUInt32BE() });

  take(4);
  text();
  for (let part = 0; part < 2; part++) {
    const tag = take(1).toString();
    if (!(tag in SCHEMA_BYTES)) throw unusable();
    take(SCHEMA_BYTES[tag]);
    if (tag === "F") list(() => take(4));
  }
  list(() => [text(), text()]);
  return [...list(blob), ...list(blob)];
}

function unusable(): AutonetError {
  return new AutonetError("MODEL_UNUSABLE", "the model has an unknown format; upgrade the SDK");
}
