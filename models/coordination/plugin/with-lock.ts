/** `with lock`: runs the nested steps while the node holds a lock. */

import { type Duration, demand, type Json, type Process } from '../../../src/model/index.js';
import {
  andThen,
  durationNotation,
  type Execution,
  type Groups,
  type OnNode,
  ok,
  type Read,
  type RunStep,
  type Step,
  type StepKeyword,
} from '../../../src/plugin.js';
import { readStepArguments } from '../../../src/plugin-private.js';
import type { Guard } from '../../kit/schedule.js';
import { holdings } from '../api.js';
import type { Grant, LockClient } from '../client/client.js';
import { KUBERNETES, type Params } from '../locks/params.js';
import { connect } from './connect.js';
import { readService, runGuarded } from './guarded.js';
import { type LockStep, lockSteps, lockTimes } from './lock-times.js';

const RENEWALS = 'the renewals of the sessions of a lock service';

interface Arguments {
  readonly service: string;
  /** The name of the lock. If `undefined`, the key of the request is used. */
  readonly name: string | undefined;
  readonly wait: Duration;
}

interface WithLock extends Arguments {
  readonly kind: 'with lock';
  readonly steps: readonly Step[];
}

/** The step on one node. */
interface Compiled extends Arguments {
  readonly node: OnNode;
  readonly client: () => LockClient;
  readonly body: RunStep;
}

const CALL = 'with lock(locks)';
const ARGUMENTS = {
  service: { kind: 'name' },
  name: { kind: 'name', optional: true },
  wait: { kind: 'duration', unlimited: true, default: 'unlimited' },
} as const;

export const withLock: StepKeyword<WithLock> & Guard = {
  name: 'with lock',
  about:
    'Takes a lock from a `coordination/locks` group, runs the nested steps, and releases the lock. The lock is named by the key of the request, or by `name`. The step waits until the deadline of the request, if it has one. With `wait`, it gives up after that time with a negative response, which `if no` can test. Calls in the nested steps carry the fencing token.',
  example: `${CALL}: [ call db.read, call db.write ]`,
  inside: true,
  whenNonePass: 'no node got the lock',
  // The measures belong to the lock service.
  measured: { measures: {}, by: lockTimes },
  read({ text, groups, inside, path, steps }) {
    const given = text((args) => readLock(args, groups));
    const read = steps(inside, path);
    return given && read && { kind: 'with lock', ...given, steps: read };
  },
  hasOwnTimeout: true,
  callee: ({ service }) => ({ group: service, f: 'acquire' }),
  contains: ({ steps }) => ({ how: 'at once', ways: [steps] }),
  print: ({ service, name, wait, steps }, inner) => ({
    args: `(${service}${name === undefined ? '' : `, name=${name}`}${wait === Infinity ? '' : `, wait=${durationNotation(wait)}`})`,
    inside: inner(steps),
  }),
  // A lock passes to the next holder in one round trip: the release travels to the service, and the grant back.
  demand: ({ service, name, steps }, at) => [
    demand.ignores('the time for which a lock service holds a request for a taken lock', {
      group: service,
      prices: ['execution'],
    }),
    demand.ignores(RENEWALS, { group: service, prices: ['request', 'transfer'] }),
    demand.ignores(RENEWALS, { prices: ['transfer'] }),
    demand.use('lock', 1, 0, {
      group: service,
      per: name === undefined ? 'key' : 'group',
      during: [demand.call(service, { operation: 'acquire' }), at.of(steps)],
    }),
    demand.later(demand.call(service, { operation: 'release' })),
  ],
  compile(step, node) {
    const compiled = { ...step, node, client: connect(node, step.service), body: node.apart(step.steps) };
    return (execution) => execution.run(runLocked(compiled, execution));
  },
  withParts: (step, other) => ({
    ...step,
    service: other.group(step.service),
    steps: other.steps(step.steps),
  }),
};

const readLock = (args: string, groups: Groups): Read<Arguments> =>
  andThen(readStepArguments(args, ARGUMENTS, CALL), (given) =>
    andThen(readService(given.service, groups, unsuited), (service) => ok({ ...given, service })),
  );

const unsuited = ({ like }: Params) =>
  like === KUBERNETES && `a service with locks, because ${like} only elects leaders (use if leader)`;

function* runLocked(step: Compiled, execution: Execution): Process {
  const { service, wait } = step;
  const { ctx, request } = execution;
  const lock = step.name ?? request.key ?? null;
  const own = { service };
  const report = (kind: LockStep['kind']) => ctx.emit(lockSteps, { kind, step: own });
  report('waits');
  try {
    const grant = yield* step
      .client()
      .acquire({ lock, wait, timeLeft: () => ctx.timeLeft(request), isElection: false });
    if (grant.ok || wait > 0) report(grant.ok ? 'acquired' : 'gave-up');
    if (grant.ok) yield* hold(step, execution, lock, grant);
    else execution.record(grant, false);
  } finally {
    report('ended');
  }
}

function* hold({ service, node, body }: Compiled, execution: Execution, lock: Json, grant: Grant): Process {
  const { ctx } = execution;
  const { id, token } = grant;
  const params = node.paramsOf(service) as Params;
  const holding = { service, lock, id, token, role: 'holder' } as const;
  ctx.emit(holdings, { kind: 'entered', ...holding });
  try {
    yield* runGuarded(execution, body, { ...grant, service, lock }, params);
  } finally {
    ctx.emit(holdings, { kind: 'left', ...holding });
    grant.release();
  }
}
