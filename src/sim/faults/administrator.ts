/**
 * The administrator: a node that sends the requests of a fault plan, such as a change of membership.
 *
 * It retries until the request is carried out or the attempts are used up, at the node it was redirected to or else at
 * what the selector then resolves to. A failed request is sent anew, as another operation.
 */

import type { Json } from '../../kernel/json.js';
import type { Stream } from '../../kernel/random.js';
import { type Duration, type Instant, MILLISECOND } from '../../kernel/time.js';
import type { Selector } from '../../language/selectors/selector.js';
import type { NodeId, Reply, Request } from '../../model/message.js';
import { ownSession } from '../world/node.js';
import { resolve } from '../world/selector.js';
import type { World } from '../world/world.js';
import type { Action, Active } from './action.js';

/** A name that no group of a scenario can have. */
const NAME = '(administrator)';
const RETRY_INTERVAL: Duration = 200 * MILLISECOND;
const MAX_ATTEMPTS = 50;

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
  ask(action: AdminRequest, draw: Stream): Active | undefined;
}

/** Creates the administrator's node in the world. */
export function createAdministrator(world: World): Administrator {
  const { kernel } = world;
  const errands: Errand[] = [];
  const group = world.addGroup({
    name: NAME,
    count: 1,
    receive: (_, message) => {
      if (message.kind === 'reply')
        errands[(message as Reply).id - 1]?.answered(message as Reply, kernel.now);
    },
  });
  const self = group.members[0]!;
  const again = kernel.handler((id) => errands[id - 1]!.again());
  kernel.describe(again, { describe: (id) => `request ${id} of the administrator is asked again` });
  return {
    ask(action, draw) {
      const first = resolve(world, action.node, draw)[0];
      if (first === undefined) return undefined;
      const value = action.nodes === undefined ? action.value : resolve(world, action.nodes, draw);
      const id = errands.length + 1;
      const errand = new Errand(
        (to, sequence) => {
          const session = ownSession(self, id);
          const request: Request = {
            kind: 'request',
            from: self,
            id,
            session,
            sequence,
            operationSeed: id,
            f: action.f,
            value,
          };
          world.send(self, to, request);
        },
        () => kernel.schedule(kernel.now + RETRY_INTERVAL, again, id, 0, undefined),
        (last) => resolve(world, action.node, draw)[0] ?? last,
      );
      errands.push(errand);
      errand.ask(first);
      errand.wait();
      return {
        nodes: [first],
        unit: 'requests carried out',
        affected: () => (errand.doneAt === undefined ? 0 : 1),
        doneAt: () => errand.doneAt,
        end: () => {},
      };
    },
  };
}

/** One request, retried until it is carried out. */
class Errand {
  doneAt: Instant | undefined;
  private asks = 0;
  private sequence = 1;
  private asked: NodeId = -1;
  private redirected = false;

  constructor(
    private readonly send: (to: NodeId, sequence: number) => void,
    /** Schedules {@link again}. */
    readonly wait: () => void,
    private readonly find: (last: NodeId) => NodeId,
  ) {}

  ask(to: NodeId): void {
    if (this.doneAt !== undefined || this.asks >= MAX_ATTEMPTS) return;
    this.asks++;
    this.asked = to;
    this.send(to, this.sequence);
  }

  again(): void {
    if (this.doneAt !== undefined || this.asks >= MAX_ATTEMPTS) return;
    this.ask(this.redirected ? this.asked : this.find(this.asked));
    this.redirected = false;
    this.wait();
  }

  answered({ status, to }: Reply, now: Instant): void {
    if (status === 'ok') this.doneAt ??= now;
    else if (status === 'fail') this.sequence++;
    else if (status === 'redirect' && to !== undefined && to !== this.asked) {
      this.redirected = true;
      this.ask(to);
    }
  }
}
