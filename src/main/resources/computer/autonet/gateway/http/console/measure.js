// Has published models answer examples whose labels are public, and says how often each is right.

import { all, hex, post, processId } from './api.js';
import { ROUNDS, lineChart } from './chart.js';
import { el, section } from './view.js';

/** As many inputs, and values of them, as a node takes at a time. */
const BATCH = 1000;
const BATCH_VALUES = 1e6;

const known = new Map();

const chart = (caption, values, format) =>
  lineChart({ caption, points: values.map((y, at) => ({ x: at + 1, y })), x: ROUNDS, y: { label: caption.split(' ')[0], format } });

/** docs/models/data.md: magic, count, rows, columns; then the pixels and the label of each image. */
async function images() {
  const packed = (await fetch('digits.gz')).body.pipeThrough(new DecompressionStream('gzip'));
  const bytes = new Uint8Array(await new Response(packed).arrayBuffer());
  const size = bytes[8] * bytes[9];
  return Array.from({ length: new DataView(bytes.buffer).getInt32(4) }, (_, at) => {
    const from = 10 + at * (size + 1);
    return { values: Array.from(bytes.subarray(from, from + size), pixel => pixel / 16), label: bytes[from + size] };
  });
}

const bytesOf = base64 => Uint8Array.from(atob(base64), byte => byte.charCodeAt(0));

/** What a proposer has sealed, opened with the salt that it has revealed since (Sealing.java). */
async function opened({ ciphertext, salt }) {
  const sealed = await (await fetch(`/v1/blobs/${hex(ciphertext)}`)).arrayBuffer();
  const secret = await crypto.subtle.importKey('raw', bytesOf(salt), 'HKDF', false, ['deriveKey']);
  const purpose = { name: 'HKDF', hash: 'SHA-256', salt: new Uint8Array(), info: new TextEncoder().encode('autonet/seal/1') };
  const key = await crypto.subtle.deriveKey(purpose, secret, { name: 'AES-GCM', length: 256 }, false, ['decrypt']);
  return crypto.subtle.decrypt({ name: 'AES-GCM', iv: new Uint8Array(12) }, key, sealed);
}

/** TRAIN-03: a header of 15 bytes, the labels, the pixels. */
function examples(buffer, { rows, cols }) {
  const [header, bytes, size] = [new DataView(buffer), new Uint8Array(buffer), rows * cols];
  const count = header.getUint32(4);
  if (header.getUint16(8) !== rows || header.getUint16(10) !== cols || bytes.length !== 15 + count * (1 + size)) return [];
  return Array.from({ length: count }, (_, at) => {
    const from = 15 + count + at * size;
    return { values: Array.from(bytes.subarray(from, from + size), pixel => Number((pixel / bytes[14]).toFixed(4))), label: bytes[15 + at] };
  });
}

/** All that proposers held out of a round; what cannot be read is left out, as coordinators do. */
async function heldOut(task, recipe) {
  if (!crypto.subtle) throw new Error('Browsers can decrypt held-out data only over HTTPS or on localhost.');
  const revealed = (await all('ReadEntries', { process: task })).flatMap(({ decoded }) => decoded?.events?.events ?? [])
    .filter(({ name }) => name === 'TruthRevealed');
  const read = await Promise.allSettled(revealed.map(async ({ body }) => examples(await opened(body.truth), recipe)));
  const found = read.flatMap(({ value }) => value ?? []);
  if (!found.length) throw new Error('The data that proposers held out cannot be read any more.');
  return found;
}

async function measure(project, round, data) {
  const hash = btoa(String.fromCharCode(...project.split(':')[1].match(/../g).map(byte => parseInt(byte, 16))));
  const predictions = [];
  const batch = Math.min(BATCH, Math.floor(BATCH_VALUES / data[0].values.length));
  while (predictions.length < data.length) {
    const inputs = data.slice(predictions.length, predictions.length + batch).map(({ values }) => ({ values }));
    predictions.push(...(await post('Infer', { project: { kind: 3, hash }, round, inputs })).predictions);
  }
  const right = predictions.filter(({ label }, at) => (label ?? 0) === data[at].label).length;
  const loss = predictions.reduce((sum, { probabilities }, at) => sum - Math.log(Math.max(1e-9, probabilities[data[at].label])), 0);
  return { accuracy: right / data.length, loss: loss / data.length };
}

/** Measures the models that are still to be measured, and tells the page of each. */
async function measureAll(project, found) {
  found.busy = true;
  while (found.busy && found.rounds.length < found.published) {
    try {
      found.data ??= await found.read();
      found.rounds.push(await measure(project, found.rounds.length + 1, found.data));
    } catch (failure) {
      found.failure = failure.message;
      found.busy = false;
    }
    document.dispatchEvent(new Event('measured'));
  }
  found.busy = false;
}

/** Curves over the published rounds, as far as they are measured: all on the same examples. */
export function measured(project, { terms, models, summaries }) {
  const { rows, cols, classes } = terms.recipe;
  const first = summaries?.find(({ model }) => model);
  if (!models.length || !first) return undefined;
  const digits = rows === 8 && cols === 8 && classes === 10;
  if (!known.has(project)) known.set(project, { rounds: [], read: () => digits ? images() : heldOut(processId(first.task), terms.recipe) });
  const found = known.get(project);
  found.published = models.length;
  // A failure is shown once; what comes next in the project's log has it tried again.
  const { failure } = found;
  found.failure = undefined;
  if (!found.busy && !failure) measureAll(project, found);
  const left = models.length - found.rounds.length;
  return section('Learning curve',
    found.rounds.length ? el('div', { class: 'charts' },
      chart('accuracy by round', found.rounds.map(each => 100 * each.accuracy), value => `${value.toFixed(1)}%`),
      chart('loss by round', found.rounds.map(each => each.loss), value => value.toFixed(3))) : undefined,
    failure ? el('p', { class: 'error' }, failure) : el('p', { role: 'status' }, left
      ? `Measuring ${left} of ${models.length} published models…`
      : digits ? `On all ${found.data.length} digits that come with Autonet, including those that solvers have trained on.`
        : `On the ${found.data.length} examples that proposers held out of the first published round.`));
}
