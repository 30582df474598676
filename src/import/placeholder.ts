/** The services and clients that stand in for the system if there are no traces. */
import { Commented, type Draft } from './draft.js';
import type { Found } from './found.js';
import { placeholderNameOf } from './manifests/match.js';
import { workloadsOf } from './manifests/read.js';

export const hasTraces = ({ spans }: Found): boolean => spans.count > 0;

/**
 * The name of the service that receives the load. It is taken from the first workload in the manifests, if there is
 * one.
 */
export const entryName = (found: Found): string =>
  placeholderNameOf(workloadsOf(found)[0] ?? {}, workloadsOf(found));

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

/** Adds a service unless it exists. The first service also gets clients. */
export function addPlaceholder(draft: Draft, name: string): void {
  if (draft.get(['nodes', name]) !== undefined) return;
  draft.set(['nodes', name], { model: 'service', params: { operations: WORK } });
  guessWork(draft, name);
  if (draft.keys(['clients']).length > 0) return;
  draft.set(['clients', 'users'], {
    target: name,
    arrivals: ARRIVALS,
    operations: { request: '100%' },
    history: false,
  });
  draft.guess(['clients', 'users', 'arrivals'], 'The files hold no rate.');
}

const guessWork = (draft: Draft, name: string): void =>
  draft.guess(
    ['nodes', name, 'params', 'operations'],
    'The files hold no traces, so the work is a placeholder.',
  );
