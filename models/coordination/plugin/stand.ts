/** Makes a node a candidate in the election of its group, from its start until it shuts down. */
import { SECOND } from '../../../src/model/index.js';
import type { OnNode } from '../../../src/plugin.js';
import { RecordBallot } from '../election/by-record.js';
import { electBySession } from '../election/by-session.js';
import { type Candidate, candidacies, endTerm } from '../election/candidate.js';
import { KUBERNETES, type Params } from '../locks/params.js';
import { connect } from './connect.js';

/** The time until the supervisor restarts a process that has exited because it lost its lease. */
const RESTART_DELAY = SECOND;

/** Returns a function that gets the candidate. All steps of a node share it, and a restart replaces it. */
export function stand(node: OnNode, service: string): () => Candidate {
  const client = connect(node, service);
  return node.background<Candidate>({
    name: `candidate at ${service}`,
    init: (ctx) => ({
      service,
      servers: node.members(service),
      election: ctx.groupName(ctx.self),
      ballot: undefined,
      term: undefined,
      terms: 0,
      running: 0,
      isStopping: false,
    }),
    *run(candidate, ctx) {
      const params = node.paramsOf(service) as Params;
      ctx.emit(candidacies, { kind: 'began', service });
      ctx.track('role', 'follower');
      candidate.ballot =
        params.like === KUBERNETES
          ? new RecordBallot(candidate, params, ctx, () => node.exit(ctx.self, RESTART_DELAY))
          : electBySession(candidate, client(), ctx);
      yield* candidate.ballot.campaign();
    },
    *shutDown(candidate, ctx) {
      candidate.isStopping = true;
      ctx.emit(candidacies, { kind: 'withdrew', service });
      endTerm(candidate, ctx);
      if ((node.paramsOf(service) as Params).releaseOnShutdown) yield* candidate.ballot!.resign();
    },
  });
}
