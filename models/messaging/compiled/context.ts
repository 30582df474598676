/** The context of a compiled broker. Its confirmations, deliveries and syncs take the short paths of the tier. */

import type { Json, Message, NodeId, Request as RequestMessage } from '../../../src/model/index.js';
import {
  Action,
  byIndex,
  Courier,
  type Dispatcher,
  failure,
  itemAt,
  NodeContext,
  OK,
  putAt,
  Request,
  type Server,
} from '../../../src/sim/compiled/index.js';
import type { Synced } from '../../kit/group-commit.js';
import type { Publish } from '../queue/types.js';
import type { Watchers } from './watchers.js';

export class BrokerContext extends NodeContext {
  private readonly couriers = byIndex<Courier>();
  /** The last write of the sync that `syncEnd` stands for, or 0. */
  private syncing = 0;
  private readonly syncEnd = new Action(this.endSync.bind(this));

  constructor(
    private readonly server: Server,
    private readonly broker: Dispatcher & { readonly watchers: Watchers; synced(writes: number): void },
  ) {
    const { world } = server.tier;
    const { members, params, timers } = server.node.ctx;
    super(world, server.id, members, server.id);
    this.attach();
    Object.assign(this, { params, timers });
    this.disk.sync = this.startSync.bind(this);
  }

  override ok(request: RequestMessage, value: Json): void {
    if (request instanceof Request) this.broker.watchers.respond(request, OK, value);
    else super.ok(request, value);
  }

  override fail(request: RequestMessage, error: string): void {
    if (request instanceof Request) this.broker.watchers.respond(request, failure(error), null);
    else super.fail(request, error);
  }

  /** A dead letter is sent again with the same id. */
  override send(to: NodeId, message: Message): void {
    const { tier, node } = this.server;
    const isDelivery = message.kind === 'request' && (message as Publish).diedIn === undefined;
    if (!isDelivery || tier.world.spans !== undefined || tier.world.trace !== undefined || to === node.id)
      super.send(to, message);
    else (itemAt(this.couriers, to) ?? this.addCourier(to)).send(message as RequestMessage);
  }

  private addCourier(to: NodeId): Courier {
    const { tier, node } = this.server;
    return putAt(this.couriers, to, new Courier(tier, node, tier.world.nodes[to]!, this.broker));
  }

  /** A sync that replaces a slow one takes the usual path. */
  private startSync(done: Message, isGroupCommit: boolean): void {
    if (this.syncing > 0) {
      this.server.node.ctx.disk.sync(done, isGroupCommit);
      return;
    }
    this.syncing = (done as Synced).writes;
    this.server.startSync(this.syncEnd);
  }

  private endSync(): void {
    const { syncing } = this;
    this.syncing = 0;
    this.broker.synced(syncing);
  }
}
