/** Makes a node a candidate in the election of its group, from its start until it shuts down. */
import { MILLISECOND, type Process, SECOND } from '../../../src/model/index.js';
import type { OnNode } from '../../../src/plugin.js';
import type { Grant, LockClient, Refusal } from '../client/client.js';
import { RecordBallot } from '../election/by-record.js';
import {
  type Ballot,
  beginTerm,
  type Candidate,
  type Ctx,
  candidacies,
  endTerm,
} from '../election/candidate.js';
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

/** The interval at which a deposed leader checks whether its steps have ended. */
const IDLE_CHECK = 10 * MILLISECOND;

/** Leader election by a lock: the leader is the process whose session holds the lock of the election. */
function electBySession(candidate: Candidate, client: LockClient, ctx: Ctx): Ballot {
  const wanted = { lock: candidate.election, wait: Infinity, timeLeft: () => Infinity, isElection: true };
  let waiting: Process<Grant | Refusal | undefined> | undefined;
  let held: Grant | undefined;
  function release(): void {
    held?.release();
    held = undefined;
  }
  return {
    *campaign() {
      while (!candidate.isStopping) {
        waiting = client.acquire(wanted);
        const grant = yield* waiting;
        if (grant?.ok !== true) continue;
        held = grant;
        // A grant can arrive after the lease has ended. The process then never acts as the leader.
        if (grant.validFor() <= 0) {
          release();
          continue;
        }
        let isOver = false;
        beginTerm(candidate, grant.token, () => (isOver ? 0 : grant.validFor()), ctx);
        while (grant.validFor() > 0) yield* ctx.sleep(grant.validFor());
        isOver = true;
        while (candidate.running > 0) yield* ctx.sleep(IDLE_CHECK);
        endTerm(candidate, ctx);
        release();
      }
    },
    *resign() {
      // Ending the wait takes the process out of the queue, where it would otherwise be elected after its exit.
      waiting?.return(undefined);
      release();
      yield* ctx.sleep(0);
    },
  };
}
