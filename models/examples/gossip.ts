/**
 * Gossip: each node periodically sends a random peer the highest version it has received.
 *
 * The model scales to ten thousand nodes, because a node keeps no state per peer.
 */
import {
  type Context,
  change,
  delay,
  type Model,
  type NodeId,
  type Request,
  withChanges,
  worksAlone,
} from '../../src/model/index.js';

const definitions = {
  interval: delay('uniform(90ms, 110ms)', 'Time between two gossip rounds of a node'),
};

const params = withChanges(definitions, {
  interval: change.less('latency'),
});

type Message =
  | Request
  | { readonly kind: 'round' }
  | { readonly kind: 'rumour'; readonly version: number }
  | { readonly kind: 'news'; readonly version: number };

interface State {
  version: number;
}

interface Gossip {
  params: typeof params;
  state: State;
  messages: Message;
}
type Ctx = Context<Gossip>;

export const gossip: Model<Gossip> = {
  name: 'examples/gossip',
  about: 'Many peers that spread one version number by push-pull gossip.',
  source: 'Demers et al., Epidemic Algorithms for Replicated Database Maintenance, PODC 1987, §1.3',
  leavesOut: 'Membership changes. The set of nodes is fixed, and every node knows it.',
  params,
  traits: [worksAlone(true)],
  init(_durable, ctx) {
    ctx.setTimer({ kind: 'round' }, ctx.params.interval());
    return { version: 0 };
  },
  on: {
    request(state, request, ctx) {
      if (ctx.kinds.kindOf(request.f) === 'write') learn(state, state.version + 1, ctx);
      ctx.ok(request, state.version);
    },
    round(state, _message, ctx) {
      ctx.send(ctx.randomPeer(), { kind: 'rumour', version: state.version });
      ctx.setTimer({ kind: 'round' }, ctx.params.interval());
    },
    rumour(state, { from, version }, ctx) {
      if (version < state.version) send(from, state, ctx);
      else learn(state, version, ctx);
    },
    news(state, { version }, ctx) {
      learn(state, version, ctx);
    },
  },
  contents: ({ version }) => version,
};

function learn(state: State, version: number, ctx: Ctx): void {
  if (version <= state.version) return;
  state.version = version;
  ctx.track('version', version);
}

function send(to: NodeId, state: State, ctx: Ctx): void {
  ctx.send(to, { kind: 'news', version: state.version });
}
