/** Runs services that take locks, and lists who held a lock when. Times are in seconds. */
import type { Holding } from '../../../models/coordination/api.js';
import { simulate } from '../../../src/experiment/run/simulate.js';
import { SECOND } from '../../../src/model/index.js';
import { parsed } from '../../support/evaluated.js';
import { models } from '../../support/small-scenario.js';

export interface Held {
  readonly node: string;
  readonly token: number | undefined;
  readonly from: number;
  /** `Infinity` if the node crashed, or held the lock at the end of the run. */
  to: number;
}

export function runLocks(scenario: object, seed = 1) {
  const read = parsed(JSON.stringify(scenario));
  if (!read.ok) throw new Error(JSON.stringify(read.problems));
  const held: Held[] = [];
  const open = new Map<string, Held>();
  const { record } = simulate(read.scenario, models, {
    seed: String(seed),
    freeze: true,
    steer({ nodes, kernel }) {
      for (const { name: node, ctx } of nodes)
        ctx.emit = (channel, event) => {
          if (channel.name !== 'coordination/holdings') return;
          const { kind, id, token } = event as Holding;
          const key = `${node} ${id}`;
          const now = kernel.now / SECOND;
          if (kind === 'left') open.get(key)!.to = now;
          else held.push(open.set(key, { node, token, from: now, to: Infinity }).get(key)!);
        };
    },
  });
  if (record.violations.length > 0) throw new Error(JSON.stringify(record.violations));
  const by = (group: string) => held.find(({ node }) => node === `${group}/1`);
  const outcome = (group: string) =>
    record.clients.find(({ name }) => name === `to-${group}`)!.operations[0]!.outcome;
  return { held, by, outcome, record };
}

export const locked = (steps: unknown, more = '') => ({ [`with lock(locks, name=x${more})`]: steps });

export interface Contest {
  readonly count?: number;
  readonly params?: object;
  /** For each service: when it receives its only request, and its steps. */
  readonly services: Readonly<Record<string, readonly [at: number, ...steps: unknown[]]>>;
  readonly faults?: readonly object[];
  readonly duration?: number;
}

export function contest({ count = 1, params = {}, services, faults = [], duration = 40 }: Contest, seed = 1) {
  const each = (entry: (name: string, at: number, steps: unknown[]) => [string, object]) =>
    Object.fromEntries(Object.entries(services).map(([name, [at, ...steps]]) => entry(name, at, steps)));
  const once = {
    arrivals: 'closed(think=0s)',
    maxOperations: 1,
    operations: { write: '100%' },
    timeout: '100s',
  };
  const nodes = each((name, _, operations) => [name, { model: 'service', params: { operations } }]);
  const clients = each((target, at) => [`to-${target}`, { ...once, target, from: seconds(at) }]);
  const locks = { model: 'coordination/locks', count, params };
  return runLocks({ duration: seconds(duration), nodes: { locks, ...nodes }, clients, faults }, seed);
}

export const seconds = (time: number): string => `${Math.round(time * 1000)}ms`;

/** The number of holdings that began before the previous one had ended. */
export const overlaps = (held: readonly Held[]): number =>
  held.filter(({ from }, i) => i > 0 && from < held[i - 1]!.to).length;
