/** The parameters that protect a queue from overload, shared by services and stations. */
import {
  choice,
  type Discipline,
  duration,
  type Overload,
  orNone,
  type ParamsOf,
} from '../../src/model/index.js';
import { rule } from './rule.js';

export const overloadParams = {
  lifoAfter: orNone(
    duration(
      'none',
      'Threshold for adaptive LIFO. While the oldest request has waited longer than this, the newest is served first',
    ),
    Infinity,
  ),
  codelTarget: orNone(
    duration(
      'none',
      'Target waiting time for CoDel (RFC 8289 recommends 5ms). If waiting times stay above it for codelInterval, the oldest requests are dropped at an increasing rate',
    ),
    Infinity,
  ),
  codelInterval: orNone(duration('none', 'Interval for CoDel. If not set, it is 20 times codelTarget'), 0),
  shed: choice(
    ['newest', 'by-priority'],
    'newest',
    'Which request a full queue rejects. With `by-priority`, a new request displaces the lowest-priority waiting request if the new request has a higher priority',
  ),
};

type Params = ParamsOf<typeof overloadParams>;

/** Converts the parameters to overload settings. Returns `undefined` for a queue without overload protection. */
export function overloadOf({ lifoAfter, codelTarget, codelInterval, shed }: Params): Overload | undefined {
  if (lifoAfter === Infinity && codelTarget === Infinity && shed === 'newest') return undefined;
  return {
    ...(lifoAfter < Infinity && { lifoAfter }),
    ...(codelTarget < Infinity && {
      codel: { target: codelTarget, interval: codelInterval || 20 * codelTarget },
    }),
    byPriority: shed === 'by-priority',
  };
}

/** Finds settings that would have no effect. `limit` names the parameter for the capacity of the queue. */
export function checkOverload<Limit extends string>(
  p: Params & { readonly discipline: Discipline } & Readonly<Record<NoInfer<Limit>, number>>,
  limit: Limit,
) {
  const waits = p[limit] > 0 && p.discipline !== 'processor-sharing';
  return [
    rule(
      p.lifoAfter < Infinity && p.discipline !== 'fifo',
      'lifoAfter',
      'none, unless discipline is fifo',
      'discipline',
    ),
    rule(p.codelTarget === 0, 'codelTarget', 'a time above 0, such as 5ms'),
    rule(
      p.codelTarget < Infinity && !waits,
      'codelTarget',
      'none, because no request waits',
      limit,
      'discipline',
    ),
    rule(
      p.codelInterval > 0 && p.codelTarget === Infinity,
      'codelInterval',
      'none, unless codelTarget is set',
      'codelTarget',
    ),
    rule(
      p.shed !== 'newest' && !(waits && p[limit] < Infinity),
      'shed',
      'newest, unless requests wait in a queue of limited length',
      limit,
      'discipline',
    ),
  ];
}
