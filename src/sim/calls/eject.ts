/**
 * Outlier detection: the caller stops using members that fail, for longer each time.
 *
 * gRFC A50, "gRPC xDS Outlier Detection Support". Checks that are due run with the next call, so they need no events.
 */
import type { Instant } from '../../kernel/time.js';
import type { Variant } from '../../language/variants.js';
import type { NodeId } from '../../model/message.js';
import type { Eject } from '../../model/policy.js';

const checks = (min: string) =>
  ({
    every: { is: 'duration', byDefault: '10s', positive: true },
    base: { is: 'duration', byDefault: '30s', positive: true },
    cap: { is: 'duration', byDefault: '300s', positive: true },
    most: { is: 'ratio', byDefault: '10%' },
    min: { is: 'count', byDefault: min, positive: true },
    members: { is: 'count', byDefault: '5', positive: true },
  }) as const;

export const EJECTS: readonly Variant[] = [
  { name: 'none', about: 'No member is ejected.', example: 'none', arguments: {} },
  {
    name: 'share',
    about:
      'A periodic check ejects members whose failure rate exceeds this share. Ejection stops once the share `most` of all members is ejected. The check runs only if at least `members` members have had `min` attempts each. A member stays ejected for `base` times its number of ejections, up to `cap`.',
    example: 'share(85%, every=10s)',
    arguments: { share: { is: 'ratio', byDefault: '85%' }, ...checks('50') },
  },
  {
    name: 'outliers',
    about:
      'Like `share`, but ejects members whose failure rate is this many standard deviations above the mean. Several failing members increase the standard deviation, so it is possible that none is ejected.',
    example: 'outliers(1.9)',
    arguments: { deviations: { is: 'number', byDefault: '1.9' }, ...checks('100') },
  },
];

export function createEjector(data: Eject, members: readonly NodeId[], now: () => Instant) {
  if (data.kind === 'none') return undefined;
  const states = members.map((id) => ({
    id,
    attempts: 0,
    failures: 0,
    ejections: 0,
    isOut: false,
    until: 0,
  }));
  const byId = new Map(states.map((state) => [state.id, state]));
  const eject = (at: Instant): void => {
    const eligible = states.filter(({ attempts }) => attempts >= data.min);
    if (eligible.length < data.members) return;
    const shares = eligible.map(({ attempts, failures }) => failures / attempts);
    const limit = data.kind === 'share' ? data.share : aboveMean(shares, data.deviations);
    for (const state of eligible.filter(({ isOut }, i) => !isOut && shares[i]! > limit)) {
      if (states.filter(({ isOut }) => isOut).length / states.length >= data.most) return;
      state.isOut = true;
      state.until = at + Math.min(data.base * ++state.ejections, Math.max(data.base, data.cap));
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
      if (!ok) state.failures++;
    },
  };
}

const meanOf = (values: readonly number[]): number => values.reduce((a, b) => a + b) / values.length;

function aboveMean(values: readonly number[], deviations: number): number {
  const mean = meanOf(values);
  return mean + deviations * Math.sqrt(meanOf(values.map((value) => (value - mean) * (value - mean))));
}
