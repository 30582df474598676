/** The services and clients that stand in for the system if there are no traces. */
import { Commented, type Draft } from './draft.js';
import type { Found } from './found.js';
import type { EntryPoint } from './manifests/entry.js';

export const hasTraces = ({ spans }: Found): boolean => spans.count > 0;

const WORK = new Commented('compute exponential(10ms)', 'a placeholder: replace it with the real work');
const ARRIVALS = new Commented('poisson(10/s)', 'a placeholder: the files hold no rate');

/** Adds a consumer with its queue and with producers, unless it exists. With `partitions`, it consumes a log. */
export function addConsumerPlaceholder(draft: Draft, name: string, partitions: number | undefined): void {
  if (draft.get(['nodes', name]) !== undefined) return;
  const source = `${name}-${partitions === undefined ? 'queue' : 'log'}`;
  if (partitions === undefined) {
    draft.set(['nodes', source], { model: 'messaging/queue', params: { consumers: name, prefetch: 1 } });
    draft.guess(
      ['nodes', source, 'params', 'prefetch'],
      `The manifests do not say how many messages a node of ${name} takes at once.`,
    );
    draft.set(['nodes', name], { model: 'service', params: { operations: WORK } });
  } else {
    draft.set(['nodes', source], { model: 'streaming/log', params: { partitions } });
    draft.guess(
      ['nodes', source, 'params', 'partitions'],
      `The manifests do not hold the number of partitions, which limits the size of ${name}.`,
    );
    draft.set(['nodes', name], { model: 'streaming/consumer', params: { log: source, operations: WORK } });
  }
  draft.set(['clients', `${name}-producers`], {
    target: source,
    arrivals: ARRIVALS,
    operations: { publish: '100%' },
    keys: 'uniform(10000)',
    history: false,
  });
  guessWork(draft, name);
  draft.guess(['clients', `${name}-producers`, 'arrivals'], 'The files hold no rate.');
}

/** Adds a service unless it exists. */
export function addPlaceholder(draft: Draft, name: string): void {
  if (draft.get(['nodes', name]) !== undefined) return;
  draft.set(['nodes', name], { model: 'service', params: { operations: WORK } });
  guessWork(draft, name);
}

/** Adds the service that receives the load, with its clients. */
export function addEntry(draft: Draft, { name, doubt }: EntryPoint): void {
  addPlaceholder(draft, name);
  draft.set(['clients', 'users'], {
    target: name,
    arrivals: ARRIVALS,
    operations: { request: '100%' },
    history: false,
  });
  if (doubt !== undefined) draft.guess(['clients', 'users', 'target'], doubt);
  draft.guess(['clients', 'users', 'arrivals'], 'The files hold no rate.');
}

/** Adds a database unless a group has its name. */
export function addDatabasePlaceholder(draft: Draft, name: string): void {
  if (draft.get(['nodes', name]) !== undefined) return;
  draft.set(['nodes', name], { model: 'database' });
  draft.guess(
    ['nodes', name, 'params'],
    `The files hold no traces, so ${name} has the default times and capacities of a database.`,
  );
}

/** Lets a placeholder service call each of these groups once for each request. */
export function addPlaceholderCalls(draft: Draft, name: string, callees: readonly string[]): void {
  const modelOf = (group: string) => draft.get(['nodes', group, 'model']);
  const calls = callees
    .filter(modelOf)
    .map((each) => `call ${each}${modelOf(each) === 'database' ? '.read' : ''}`);
  if (calls.length === 0 || modelOf(name) !== 'service') return;
  const path = ['nodes', name, 'params', 'operations'];
  draft.set(path, [WORK, ...calls]);
  guessWork(draft, name);
  draft.guess(path, 'A request is assumed to call each service under depends_on once.');
}

const guessWork = (draft: Draft, name: string): void =>
  draft.guess(
    ['nodes', name, 'params', 'operations'],
    'The files hold no traces, so the work is a placeholder.',
  );
