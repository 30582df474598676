/** The services and clients that stand in for the system if there are no traces. */
import { Commented, type Draft, toScenarioName } from './draft.js';
import type { Found } from './found.js';
import { workloadsOf } from './manifests/read.js';

export const hasTraces = ({ spans }: Found): boolean => spans.count > 0;

/**
 * The name of the service that receives the load. It is taken from the first workload in the manifests, if there is
 * one.
 */
export const entryName = (found: Found): string =>
  toScenarioName(workloadsOf(found)[0]?.metadata?.name ?? 'service');

/** Adds a service unless it exists. The first service also gets clients. */
export function addPlaceholder(draft: Draft, name: string): void {
  if (draft.get(['nodes', name]) !== undefined) return;
  const operations = new Commented(
    'compute exponential(10ms)',
    'a placeholder: replace it with the real work',
  );
  draft.set(['nodes', name], { model: 'service', params: { operations } });
  draft.guess(
    ['nodes', name, 'params', 'operations'],
    'The files hold no traces, so the work is a placeholder.',
  );
  if (draft.keys(['clients']).length > 0) return;
  draft.set(['clients', 'users'], {
    target: name,
    arrivals: new Commented('poisson(10/s)', 'a placeholder: the files hold no rate'),
    operations: { request: '100%' },
    balance: 'round-robin',
    timeout: '60s',
    history: false,
  });
  draft.guess(['clients', 'users', 'arrivals'], 'The files hold no rate.');
}
