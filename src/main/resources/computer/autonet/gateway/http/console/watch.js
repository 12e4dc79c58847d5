// @ts-check
// Follows a log. A browser opens only six connections to one port for all its tabs, so one tab streams and the other visible ones poll.

import { all, query } from './api.js';

const STREAM_LOCK = 'autonet-stream';
const POLL_MILLIS = 2000;
const POLLED_ENTRIES = 100;

/**
 * Calls back when the log grows, while the tab is visible. Returns what ends that.
 *
 * @param {string} process
 * @param {number} fromSlot
 * @param {() => void} told
 */
export function watch(process, fromSlot, told) {
  let next = fromSlot;
  let visit = new AbortController();

  /** @param {number} slot after the newest entry seen */
  function advance(slot) {
    if (slot <= next) return;
    next = slot;
    told();
  }

  /** @param {AbortSignal} signal */
  async function poll(signal) {
    for (;;) {
      await new Promise(resolve => { setTimeout(resolve, POLL_MILLIS); });
      if (signal.aborted) return;
      const from = next;
      // The next poll makes up for a failed one.
      const entries = await all('ReadEntries', { process, from_slot: from, max_entries: POLLED_ENTRIES }).catch(() => []);
      if (!signal.aborted) advance(from + entries.length);
    }
  }

  /** @type {(signal: AbortSignal) => Promise<void>} */
  const stream = signal => new Promise(resolve => {
    const events = new EventSource(`/v1/Watch?${query({ process, from_slot: next })}`);
    // An event without data says only that the node is still there.
    events.onmessage = event => event.data && advance(Number(event.lastEventId) + 1);
    signal.addEventListener('abort', () => resolve(events.close()));
  });

  function follow() {
    visit.abort();
    if (document.hidden) return;
    visit = new AbortController();
    const { signal } = visit;
    const polling = new AbortController();
    signal.addEventListener('abort', () => polling.abort());
    poll(polling.signal);
    // Only secure origins, such as HTTPS and loopback, have locks. The request is rejected when the visit ends first.
    navigator.locks?.request(STREAM_LOCK, { signal }, () => {
      polling.abort();
      return signal.aborted ? undefined : stream(signal);
    }).catch(() => {});
  }

  document.addEventListener('visibilitychange', follow);
  follow();
  return () => {
    document.removeEventListener('visibilitychange', follow);
    visit.abort();
  };
}
