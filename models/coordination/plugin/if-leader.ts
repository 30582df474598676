/** `if leader`: runs the nested steps only on the node that its group has elected. */

import { type CallResult, demand, type Process } from '../../../src/model/index.js';
import {
  andThen,
  type Execution,
  type Groups,
  type Read,
  type RunStep,
  type Step,
  type StepKeyword,
} from '../../../src/plugin.js';
import { readStepArguments } from '../../../src/plugin-private.js';
import type { Guard } from '../../kit/schedule.js';
import type { Candidate } from '../election/candidate.js';
import type { Params } from '../locks/params.js';
import { readService, runGuarded } from './guarded.js';
import { LEADERSHIP_MEASURES, leadership } from './leadership.js';
import { stand } from './stand.js';

const ELECTIONS = 'the campaigns and lease renewals of an election';

interface IfLeader {
  readonly kind: 'if leader';
  readonly service: string;
  readonly steps: readonly Step[];
}

const CALL = 'if leader(locks)';
const NOT_LEADER: CallResult = { ok: false, status: 'failed', error: 'this node is not the leader' };

export const ifLeader: StepKeyword<IfLeader> & Guard = {
  name: 'if leader',
  about:
    'Runs the nested steps if this node is the leader of its group. The nodes elect the leader through a `coordination/locks` group. On any other node, the step fails without effect, which `if failed` can test. Calls in the nested steps carry the fencing token.',
  example: `${CALL}: [ call db.write ]`,
  inside: true,
  whenNonePass: 'no leader started it',
  roles: ['leader'],
  measured: { measures: LEADERSHIP_MEASURES, by: leadership },
  read({ text, groups, inside, path, steps }) {
    const service = text((args) => readElection(args, groups));
    const read = steps(inside, path);
    return service === undefined ? undefined : read && { kind: 'if leader', service, steps: read };
  },
  hasOwnTimeout: true,
  callee: ({ service }) => ({ group: service, f: 'acquire' }),
  contains: ({ steps }) => ({ how: 'at once', ways: [steps] }),
  print: ({ service, steps }, inner) => ({ args: `(${service})`, inside: inner(steps) }),
  // A schedule starts its operation on every node, whereas a request reaches only one of them.
  demand: ({ service, steps }, { operation, params, nodes, of }) => [
    demand.ignores(ELECTIONS, { prices: ['transfer'] }),
    demand.ignores(ELECTIONS, { group: service, prices: ['request', 'execution', 'transfer'] }),
    demand.times(
      Object.hasOwn(params.schedule ?? {}, operation) ? 1 : 1 / nodes,
      demand.on('primary', of(steps)),
    ),
  ],
  compile({ service, steps }, node) {
    const candidate = stand(node, service);
    const body = node.apart(steps);
    return (execution) => execution.run(lead(candidate(), body, execution, node.paramsOf(service) as Params));
  },
  withParts: (step, other) => ({
    ...step,
    service: other.group(step.service),
    steps: other.steps(step.steps),
  }),
};

const readElection = (args: string, groups: Groups): Read<string> =>
  andThen(readStepArguments(args, { service: { kind: 'name' } } as const, CALL), ({ service }) =>
    readService(service, groups, unsuited),
  );

const unsuited = ({ replication }: Params) =>
  replication === 'independent' && 'a lock service that renews leases, which independent nodes do not';

function* lead(candidate: Candidate, body: RunStep, execution: Execution, params: Params): Process {
  const { term, service, election } = candidate;
  if (term === undefined || term.validFor() === 0) return execution.record(NOT_LEADER, false);
  candidate.running++;
  try {
    yield* runGuarded(execution, body, { service, lock: election, ...term }, params);
  } finally {
    candidate.running--;
  }
}
