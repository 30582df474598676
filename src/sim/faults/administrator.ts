/**
 * The administrator: a node that sends the requests of a fault plan, such as a change of membership.
 *
 * It retries until the request succeeds or the attempts are used up. A retry goes to the node named in a redirect, or
 * else to the node that the selector matches at that time. After a failure, the retry counts as a new operation.
 */

import type { Json } from '../../kernel/json.js';
import type { Stream } from '../../kernel/random.js';
import { type Duration, type Instant, MILLISECOND } from '../../kernel/time.js';
import type { Selector } from '../../language/selectors/selector.js';
import type { NodeId, Reply, Request } from '../../model/message.js';
import { ownSession } from '../world/node.js';
import { resolve, runningNodes } from '../world/selector.js';
import type { World } from '../world/world.js';
import type { Action, Active } from './action.js';

/** The administrator's group name. The parentheses prevent a clash with any group in a scenario. */
const NAME = '(administrator)';
const RETRY_INTERVAL: Duration = 200 * MILLISECOND;
const MAX_ATTEMPTS = 50;
/** The id of a request is unique in the run. Calls count theirs from 1, and the ids of a node's own work are negative. */
const ID_OFFSET = 2 ** 30;

/** A request of a fault plan. */
export interface AdminRequest extends Action {
  readonly kind: 'request';
  readonly node: Selector;
  readonly f: string;
  readonly value: Json;
  /** Nodes whose ids are the request's value. */
  readonly nodes: Selector | undefined;
}

export interface Administrator {
  /** Sends the request; `undefined` if the selector matches no node. */
  submit(action: AdminRequest, draw: Stream): Active | undefined;
}

/** Creates the administrator's node in the world. */
export function createAdministrator(world: World): Administrator {
  const { kernel } = world;
  const requests: RetriedRequest[] = [];
  const group = world.addGroup({
    name: NAME,
    count: 1,
    receive: (_, message) => {
      if (message.kind === 'reply')
        requests[(message as Reply).id - ID_OFFSET - 1]?.onReply(message as Reply, kernel.now);
    },
  });
  const self = group.members[0]!;
  const retry = kernel.handler((id) => requests[id - 1]!.retry());
  kernel.describe(retry, { describe: (id) => `the administrator retries request ${id}` });
  return {
    submit(action, draw) {
      const first = runningNodes(world, resolve(world, action.node, draw))[0];
      if (first === undefined) return undefined;
      const value = action.nodes === undefined ? action.value : resolve(world, action.nodes, draw);
      const id = requests.length + 1;
      const retried = new RetriedRequest(
        (to, sequence) => {
          const session = ownSession(self, id);
          const request: Request = {
            kind: 'request',
            from: self,
            id: ID_OFFSET + id,
            session,
            sequence,
            operationSeed: id,
            f: action.f,
            value,
          };
          world.send(self, to, request);
        },
        () => kernel.schedule(kernel.now + RETRY_INTERVAL, retry, id, 0, undefined),
        (last) => runningNodes(world, resolve(world, action.node, draw))[0] ?? last,
      );
      requests.push(retried);
      retried.submit(first);
      retried.wait();
      return {
        nodes: [first],
        unit: 'requests carried out',
        affected: () => (retried.doneAt === undefined ? 0 : 1),
        doneAt: () => retried.doneAt,
        end: () => {},
      };
    },
  };
}

/** One request, retried until it is carried out. */
class RetriedRequest {
  doneAt: Instant | undefined;
  private attempts = 0;
  private sequence = 1;
  private target: NodeId = -1;
  private redirected = false;

  constructor(
    private readonly send: (to: NodeId, sequence: number) => void,
    /** Schedules {@link retry}. */
    readonly wait: () => void,
    private readonly find: (last: NodeId) => NodeId,
  ) {}

  submit(to: NodeId): void {
    if (this.doneAt !== undefined || this.attempts >= MAX_ATTEMPTS) return;
    this.attempts++;
    this.target = to;
    this.send(to, this.sequence);
  }

  retry(): void {
    if (this.doneAt !== undefined || this.attempts >= MAX_ATTEMPTS) return;
    this.submit(this.redirected ? this.target : this.find(this.target));
    this.redirected = false;
    this.wait();
  }

  onReply({ status, to }: Reply, now: Instant): void {
    if (status === 'ok') this.doneAt ??= now;
    else if (status === 'fail') this.sequence++;
    else if (status === 'redirect' && to !== undefined && to !== this.target) {
      this.redirected = true;
      this.submit(to);
    }
  }
}
