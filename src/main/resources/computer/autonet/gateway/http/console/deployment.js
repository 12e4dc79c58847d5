// The page of a deployment.

import { atn, hex, process, processId, size } from './api.js';
import { el, facts, link, person, section, table } from './view.js';

const MAX_ROWS = 1000;

const money = units => `${atn(units, 6)} ATN`;

function version({ terms, target, remaining }, ready) {
  return [['remaining', money(remaining)], ['manifest', hex(terms.manifest)],
    ['replicas', `${ready} of ${target} ready; approved ${terms.minReplicas}..${terms.maxReplicas}`],
    ['price', `${money(terms.price)} per ${Number(terms.periodMillis) / 1000} s`],
    ['watcher', terms.watcher ? person(terms.watcher) : 'none']];
}

export async function deployment(id) {
  const { state } = await process(id, MAX_ROWS);
  const leases = new Map(state.leases.map(({ key, value }) => [key, Number(value.readyPeriod) > 0 ? 'ready' : 'starting']));
  const ready = [...leases.values()].filter(status => status === 'ready').length;
  return [
    facts([['circle', link(processId(state.circle))], ['version', String(state.version)],
      ['status', state.active ? 'active' : state.lastEnd || 'awaiting approval'],
      ['paid', money(state.paid)], ['returned', money(state.returned)], ...state.active ? version(state.active, ready) : []]),
    section('Providers', table('Providers', ['provider', 'replica', 'address', 'periods', 'earned', 'requests', 'traffic', 'CPU'],
      state.bills.map(({ key, value }) => [person(key), leases.get(key) ?? value.lastEnd, value.endpoint.address, String(value.periods),
        money(value.earned), String(value.usage.requests), size(value.usage.bytes), `${Number(value.usage.cpuMillis) / 1000} s`])),
    el('p', {}, "Usage is the provider's word, and is not priced.")),
  ];
}
