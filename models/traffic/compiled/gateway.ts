/** The gateway in the compiled tier. The limiter and its meter are those of the model. */

import {
  type Behaviour,
  type Caller,
  isEmpty,
  type Lowering,
  type Op,
  type Request,
  type Response,
  relayed,
  type Server,
} from '../../../src/sim/compiled/index.js';
import { type Ctx, decide, gateway, meterDecision, refusalOf, type State } from '../gateway.js';

const RULE = [
  'algorithm',
  'limit',
  'period',
  'burst',
  'undelayedBurst',
  'countRefused',
  'limitPer',
  'divide',
];
/** These apply only with a store. */
const WITHOUT_EFFECT = ['storeTimeout', 'onStoreFailure'];

export const gatewayLowering: Lowering = {
  model: gateway,
  params: () => ({
    any: ['like', 'upstream', 'timeout', 'refuseAs', 'retryAfterHeader', ...RULE, ...WITHOUT_EFFECT],
    only: { limiterStore: isEmpty },
  }),
  measures: [],
  lower: () => ({ behaviourOf: (server) => new Gateway(server), generalStations: ['queue'] }),
};

class Gateway implements Behaviour, Caller {
  private readonly ctx: Ctx;

  constructor(private readonly server: Server) {
    this.ctx = server.node.ctx;
  }

  receive(request: Request): void {
    const { ctx, state } = this;
    if (state.meter === undefined) {
      this.forward(request);
      return;
    }
    state.meter.offered();
    const decision = decide(state, request.shared, ctx);
    meterDecision(state, request.shared, decision, ctx);
    if (decision.delay > 0) this.hold(request, decision.delay);
    else if (decision.allowed) this.forward(request);
    else this.server.respond(request, refusalOf(decision, ctx), null);
  }

  private hold(request: Request, delay: number): void {
    const { node, tier } = this.server;
    const { jobClass } = request.op;
    const queue = tier.world.stations.of(node, 'queue');
    tier.world.spans?.requests.serves(node, request.shared);
    const ticket = queue.serve(
      Infinity,
      undefined,
      jobClass === undefined ? undefined : { class: jobClass },
    )!;
    this.server.addTasks(1);
    this.server.later(delay, () => {
      this.server.addTasks(-1);
      queue.release(ticket, 'finished');
      this.forward(request);
    });
  }

  private forward(request: Request): void {
    this.server.relay(this, request, this.ctx.params.upstream, this.state.toServer);
  }

  answered({ source, outcome, result }: Request): void {
    this.server.respond(source!, outcome!, result);
  }

  ended(source: Request, _: Op, response: Response): void {
    // A compiled reply is degraded only if it is a success.
    if (response.degraded && response.status !== 'ok')
      this.server.tier.giveUp('a fallback of a gateway that responds no');
    else this.server.respond(source, relayed(response), response.value);
  }

  private get state(): State {
    return this.server.node.state as State;
  }

  needsIdentity(op: Op): boolean {
    return this.ctx.params.upstream.some((id) => this.server.passesIdentity(id, op));
  }
}
