/** The parameters that protect a queue from overload, shared by services and stations. */
import { choice, type Discipline, duration, type Overload, type ParamsOf } from '../../src/model/index.js';
import { rule } from './rule.js';

export const overloadParams = {
  lifoAfter: duration(
    'unlimited',
    'adaptive LIFO: while the oldest request has waited longer than this, the newest is served first',
    { unlimited: true },
  ),
  codelTarget: duration(
    'unlimited',
    'CoDel (RFC 8289, which has 5ms): if waiting times stay above this for codelInterval, the oldest requests are dropped, faster and faster',
    { unlimited: true },
  ),
  codelInterval: duration('0s', 'the interval of CoDel; 0s: twenty times codelTarget'),
  shed: choice(
    ['newest', 'by-priority'],
    'newest',
    'which request a full queue rejects. by-priority: a more urgent one displaces the least urgent that waits',
  ),
};

type Params = ParamsOf<typeof overloadParams>;

/** `undefined` for an ordinary queue. */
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
      'unlimited, or discipline: fifo',
      'discipline',
    ),
    rule(p.codelTarget === 0, 'codelTarget', 'a time above 0, such as 5ms'),
    rule(
      p.codelTarget < Infinity && !waits,
      'codelTarget',
      'unlimited, because no request waits',
      limit,
      'discipline',
    ),
    rule(
      p.codelInterval > 0 && p.codelTarget === Infinity,
      'codelInterval',
      '0s, or a codelTarget beside it',
      'codelTarget',
    ),
    rule(
      p.shed !== 'newest' && !(waits && p[limit] < Infinity),
      'shed',
      'newest, or a queue of limited length',
      limit,
      'discipline',
    ),
  ];
}
