// The list of deployments, and the page of one.

import { atn, brief, hex, process, processId, processes, size } from './api.js';
import { records } from './records.js';
import { el, facts, link, person, section } from './view.js';

const MAX_ROWS = 1000;
const MAX_DEPLOYMENTS = 50;

const money = units => `${atn(units, 6)} ATN`;

const status = state => state.active ? 'active' : state.lastEnd || 'awaiting approval';

const isReady = lease => Number(lease.readyPeriod) > 0;

const replicas = ({ active, leases }) => `${leases.filter(({ value }) => isReady(value)).length} of ${active.target} ready`;

const price = ({ terms }) => `${money(terms.price)} per ${Number(terms.periodMillis) / 1000} s`;

function version(state) {
  const { terms, remaining } = state.active;
  return [['remaining', money(remaining)], ['manifest', el('code', {}, hex(terms.manifest))],
    ['replicas', `${replicas(state)}; ${terms.minReplicas} to ${terms.maxReplicas} approved`], ['price', price(state.active)],
    ['watcher', terms.watcher ? person(terms.watcher) : 'none']];
}

export async function deployment(id) {
  const { state } = await process(id, MAX_ROWS);
  const leases = new Map(state.leases.map(({ key, value }) => [key, isReady(value) ? 'ready' : 'starting']));
  return {
    title: `Deployment ${brief(id).split(':')[1]}`,
    body: [
      facts([['circle', link(processId(state.circle))], ['version', String(state.version)], ['status', status(state)],
        ['paid', money(state.paid)], ['returned', money(state.returned)], ...state.active ? version(state) : []]),
      section('Providers', records('Providers', ['provider', 'replica', '#earned', '#periods', 'address', '#requests', '#traffic', '#CPU'],
        state.bills.map(({ key, value }) => [person(key), leases.get(key) ?? value.lastEnd, money(value.earned), String(value.periods),
          value.endpoint.address, String(value.usage.requests), size(value.usage.bytes), `${Number(value.usage.cpuMillis) / 1000}\u00a0s`])),
      el('p', {}, "Usage is the provider's word, and is not priced.")),
    ],
  };
}

export async function cloud() {
  const ids = await processes('deployment');
  const read = await Promise.all(ids.slice(0, MAX_DEPLOYMENTS).map(async id => ({ id, ...await process(id, MAX_ROWS) })));
  const founded = read.filter(({ state }) => state.circle);
  return {
    title: 'Cloud',
    body: [
      founded.length ? records('Deployments', ['deployment', 'status', 'replicas', 'price', '#paid', 'circle'], founded.map(({ id, state }) =>
        [link(id), status(state), ...state.active ? [replicas(state), price(state.active)] : ['', ''], money(state.paid), link(processId(state.circle))]))
        : el('p', {}, 'There is no deployment yet. A member of a circle proposes one with ', el('code', {}, 'autonet cloud propose'), '.'),
      ids.length > MAX_DEPLOYMENTS
        ? el('p', {}, `The first ${MAX_DEPLOYMENTS} of ${ids.length}. `, el('a', { href: '#/processes/deployment' }, 'Show more')) : undefined,
    ],
  };
}
