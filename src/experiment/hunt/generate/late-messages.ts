/**
 * Generates late messages in a network that otherwise works.
 *
 * A bad network makes timeouts expire everywhere, and a system that is busy recovering skips the step that a late message
 * would disturb. Here, the other messages keep their usual latency.
 */
import { chance, oneOf, spread, weighted } from '../../../kernel/choose.js';
import { numbersFrom } from '../../../kernel/collect.js';
import type { Duration } from '../../../kernel/time.js';
import type { Distribution } from '../../../language/distributions/index.js';
import type { Degrade } from '../../../sim/faults/degrade.js';
import type { SentKind } from '../../../sim/faults/generate/cluster.js';
import { generateShare } from '../../../sim/faults/generate/links.js';
import { generateMessage, groupOf } from '../../../sim/faults/generate/nodes.js';
import { rounded } from '../../../sim/faults/generate/times.js';
import { type Drawn, lengthOf, type Setting } from './fault-types.js';

/** Delays a share of the group's messages, or of those that `only` selects, by `low` to `high`. */
export function late(
  { cluster, group, end }: Setting,
  only: Pick<Degrade, 'message' | 'to'>,
  share: number,
  [low, high]: readonly [Duration, Duration],
): Drawn {
  const longest = rounded(Math.min(high, end / 2));
  const of: Distribution = {
    kind: 'uniform',
    low: low && rounded(Math.min(low, longest / 2)),
    high: longest,
  };
  const branches = [
    { weight: Math.round(1000 * (1 - share)) / 1000, of: cluster.latency },
    { weight: share, of },
  ];
  return {
    at: 0,
    duration: lengthOf(end - longest),
    action: {
      kind: 'degrade',
      nodes: groupOf(group),
      link: { latency: { kind: 'mixture', branches } },
      ...only,
    },
  };
}

/**
 * Many messages are late, but not late enough for the timeout. This widens the races between concurrent operations. Most
 * races need a late message that has an effect, while the reads that observe it are fast.
 */
export function overtaking(setting: Setting, timeout: Duration): readonly Drawn[] {
  const { choose, group } = setting;
  const { sends, calls, talksTo } = group;
  const weightOf = ({ name, isFrequent }: SentKind) =>
    (isFrequent ? 3 : 1) * (name === 'read' || name === 'reply' ? 1 : 5);
  const kinds = sends.map((each) => [weightOf(each), each.name] as const);
  const call = calls.length > 0 && chance(choose, 0.8) ? oneOf(choose, calls) : undefined;
  const to = call?.to ?? (talksTo.length > 0 && chance(choose, 0.7) ? oneOf(choose, talksTo) : undefined);
  const only = {
    ...(chance(choose, call ? 0.85 : 0.5) && { message: weighted(choose, kinds) }),
    ...(to !== undefined && { to: groupOf({ name: to }) }),
  };
  const high = (call?.timeout ?? timeout) * spread(choose, 0.5, 1);
  return [late(setting, only, generateShare(choose, 0.25, 0.55), [high / 8, high])];
}

const HELD_KINDS_MAX = 4;

/** Messages of a few kinds are held for up to a few timeouts, and arrive when the system has moved on. */
export function held(setting: Setting, timeout: Duration): readonly Drawn[] {
  const { choose, group } = setting;
  const count = choose.integer(1, Math.min(HELD_KINDS_MAX, Math.ceil(group.sends.length / 2)));
  const kinds = new Set(numbersFrom(0, count).map(() => generateMessage(choose, group.sends)));
  return [...kinds].map(({ name }) => {
    const high = timeout * spread(choose, 0.6, 4);
    return late(setting, { message: name }, generateShare(choose, 0.1, 0.7), [0, high]);
  });
}
