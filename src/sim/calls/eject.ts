/**
 * Outlier detection: the caller temporarily stops using (ejects) members that fail. Repeated ejections last longer.
 *
 * Follows gRFC A50, "gRPC xDS Outlier Detection Support". The periodic checks run lazily at the next call, so they need
 * no timer events.
 */
import type { Trip } from '../../kernel/threshold.js';
import type { Instant } from '../../kernel/time.js';
import type { Variant } from '../../language/variants.js';
import type { NodeId } from '../../model/message.js';
import type { Eject } from '../../model/policy.js';
import type { BalancePort } from './balance.js';

const checks = (min: string) =>
  ({
    every: { kind: 'duration', default: '10s', positive: true },
    base: { kind: 'duration', default: '30s', positive: true },
    cap: { kind: 'duration', default: '300s', positive: true },
    max: { kind: 'ratio', default: '10%' },
    min: { kind: 'count', default: min, positive: true },
    members: { kind: 'count', default: '5', positive: true },
  }) as const;

export const EJECTS: readonly Variant[] = [
  { name: 'none', about: 'No node is ejected.', example: 'none', arguments: {} },
  {
    name: 'share',
    about:
      'Periodically ejects nodes whose failure rate exceeds the given percentage. `max` limits the percentage of nodes that are ejected. The check runs only if at least `members` nodes have each received `min` attempts. A node stays ejected for `base` times its number of ejections, up to `cap`.',
    example: 'share(85%, every=10s)',
    arguments: { share: { kind: 'ratio', default: '85%' }, ...checks('50') },
  },
  {
    name: 'outliers',
    about:
      'Like `share`, but ejects nodes whose failure rate is the given number of standard deviations above the mean. If several nodes fail, the standard deviation grows and all of them may stay in use.',
    example: 'outliers(1.9)',
    arguments: { deviations: { kind: 'number', default: '1.9' }, ...checks('100') },
  },
];

type Settings = Exclude<Eject, { readonly kind: 'none' }>;

const tripOf = (data: Settings, members: number): Trip =>
  data.kind === 'share'
    ? { kind: 'periodic', share: data.share, min: data.min, every: data.every }
    : { kind: 'outlier', deviations: data.deviations, members, min: data.min, every: data.every };

export function createEjector(data: Eject, port: Pick<BalancePort, 'members' | 'now' | 'group' | 'episode'>) {
  if (data.kind === 'none') return undefined;
  const { members, now } = port;
  const threshold = { trip: tripOf(data, members.length), lasts: data.base };
  const name = `ejection of a node of ${port.group}`;
  const declare = members.length >= data.members ? port.episode : undefined;
  const states = members.map((id) => ({
    id,
    attempts: 0,
    failures: 0,
    ejections: 0,
    isOut: false,
    until: 0,
    episode: declare?.({ name, threshold, force: (): boolean => takeOut(stateOf(id)!, now()) }),
  }));
  const byId = new Map(states.map((state) => [state.id, state]));
  const takeOut = (state: (typeof states)[number], at: Instant): boolean => {
    if (state.isOut || states.filter(({ isOut }) => isOut).length / states.length >= data.max) return false;
    state.isOut = true;
    state.until = at + Math.min(data.base * ++state.ejections, Math.max(data.base, data.cap));
    state.episode?.occurred();
    return true;
  };
  const eject = (at: Instant): void => {
    const eligible = states.filter(({ attempts }) => attempts >= data.min);
    if (eligible.length < data.members) return;
    const shares = eligible.map(({ attempts, failures }) => failures / attempts);
    const limit = data.kind === 'share' ? data.share : aboveMean(shares, data.deviations);
    for (const [i, state] of eligible.entries()) {
      const lacking = Math.max(1, Math.floor(limit * state.attempts) + 1 - state.failures);
      state.episode?.peaked(shares[i]! > limit ? 0 : lacking);
      if (shares[i]! > limit) takeOut(state, at);
    }
  };
  let due = now() + data.every;
  const stateOf = (member: NodeId) => {
    for (; due <= now(); due += data.every) {
      eject(due);
      for (const state of states) {
        state.attempts = 0;
        state.failures = 0;
        if (state.isOut) state.isOut = due < state.until;
        else if (state.ejections > 0) state.ejections--;
      }
    }
    return byId.get(member);
  };
  return {
    isOut: (member: NodeId): boolean => stateOf(member)?.isOut === true,
    ended(member: NodeId, ok: boolean): void {
      const state = stateOf(member);
      if (state === undefined) return;
      state.attempts++;
      state.episode?.attempted(ok);
      if (!ok) state.failures++;
    },
  };
}

const meanOf = (values: readonly number[]): number => values.reduce((a, b) => a + b) / values.length;

function aboveMean(values: readonly number[], deviations: number): number {
  const mean = meanOf(values);
  return mean + deviations * Math.sqrt(meanOf(values.map((value) => (value - mean) * (value - mean))));
}
