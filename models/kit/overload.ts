/** The parameters that protect a queue from overload, shared by services and stations. */
import {
  change,
  choice,
  type Discipline,
  duration,
  type Overload,
  orNone,
  type ParamsOf,
  withChanges,
} from '../../src/model/index.js';
import { rule } from './rule.js';

const definitions = {
  lifoAfter: orNone(
    duration(
      'none',
      'Waiting time at which the queue switches from FIFO to LIFO order (adaptive LIFO). The queue uses LIFO while its oldest request has waited longer than this',
    ),
    Infinity,
  ),
  codelTarget: orNone(
    duration(
      'none',
      'Target waiting time for CoDel queue management (RFC 8289 recommends 5ms). If waiting times exceed the target for `codelInterval`, the queue drops its oldest requests at an increasing rate',
    ),
    Infinity,
  ),
  codelInterval: orNone(
    duration(
      'none',
      'Time for which waiting times must exceed `codelTarget` before CoDel starts to drop requests. The default is 20 times `codelTarget`',
    ),
    0,
  ),
  shed: choice(
    ['newest', 'by-priority'],
    'newest',
    'Which request a full queue rejects. With `newest`, it rejects the arriving request. With `by-priority`, it rejects the request with the lowest priority, even if that request is already waiting',
  ),
};

export const overloadParams = withChanges(definitions, {
  lifoAfter: change.to('50ms', ['faults', 'retries', 'collapse'], {
    givesUp: 'the order of waiting requests',
  }),
  codelTarget: [
    change.to('20ms', ['faults', 'retries', 'collapse'], {
      givesUp: 'requests that wait too long',
      shedsLoad: true,
    }),
    change.more('errors'),
  ],
  shed: change.to('by-priority', 'errors', { givesUp: 'requests of low priority' }),
  codelInterval: [
    change.less('collapse', { givesUp: 'requests that wait too long', shedsLoad: true }),
    change.more('errors'),
  ],
});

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
      'none, because lifoAfter works only if discipline is fifo',
      'discipline',
    ),
    rule(p.codelTarget === 0, 'codelTarget', 'a time above 0, such as 5ms'),
    rule(
      p.codelTarget < Infinity && !waits,
      'codelTarget',
      `none, because requests never wait in a queue if ${limit} is 0 or discipline is processor-sharing`,
      limit,
      'discipline',
    ),
    rule(
      p.codelInterval > 0 && p.codelTarget === Infinity,
      'codelInterval',
      'none, because CoDel is off (set codelTarget to turn it on)',
      'codelTarget',
    ),
    rule(
      p.shed !== 'newest' && !(waits && p[limit] < Infinity),
      'shed',
      `newest, because by-priority needs a queue that can fill up (a finite ${limit} above 0, and no processor-sharing)`,
      limit,
      'discipline',
    ),
  ];
}
