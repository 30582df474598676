/** Parameters and state of the tablet router. */
import {
  type Context,
  choice,
  count,
  duration,
  type Message,
  type NodeId,
  nodes,
  type Request,
} from '../../../src/model/index.js';
import { layoutOf, member, rangeOf } from '../../kit/partitioners/index.js';

export const params = {
  servers: nodes('the servers'),
  keyedBy: choice(
    ['asked', 'time', 'hash', 'prefix'],
    'asked',
    'the key of a row: that of the request, in decimal order; the time; a hash of the time; or the time after one of several prefixes',
  ),
  prefixes: count(16, 'number of prefixes', { min: 1, max: 36 }),
  splitAbove: count('unlimited', 'a tablet is split from this number of requests in a window on', {
    min: 1,
    unlimited: true,
  }),
  mergeBelow: count(0, 'two neighbours are merged below this number of requests in a window', { min: 0 }),
  window: duration('1s', 'length of a window, after which the master balances'),
  handOff: duration('20ms', 'time for which a moving tablet is not served'),
};

interface Balance extends Message {
  readonly kind: 'balance';
}

export interface Tablet {
  /** Its first key; it ends where the next tablet begins. */
  readonly from: string;
  readonly server: NodeId;
  /** When its server begins to serve it, by the router's clock. */
  readonly servedFrom: number;
  /** Number of requests in this window. */
  requests: number;
  sample: string[];
}

export interface State {
  /** Sorted by key. */
  tablets: Tablet[];
}

export const measures = {
  busiest: count('busiest server over the mean, by window'),
  tablets: count('tablets, by window'),
};

export const RULES = ['every-key-has-one-tablet'] as const;

export interface Tablets {
  params: typeof params;
  state: State;
  messages: Request | Balance;
  measures: keyof typeof measures;
  conditions: 'a tablet is split' | 'tablets are merged';
  rules: (typeof RULES)[number];
}
export type Ctx = Context<Tablets>;

/** The initial state: one tablet per server, with equal key ranges. */
export function start(ctx: Ctx): State {
  const { servers } = ctx.params;
  const { bounds } = layoutOf(
    'range',
    servers.map((server) => member(ctx.name(server))),
  );
  const tablets = ['', ...bounds].map((from, i): Tablet => fresh(from, servers[i]!, 0));
  return { tablets };
}

export const fresh = (from: string, server: NodeId, servedFrom: number): Tablet => ({
  from,
  server,
  servedFrom,
  requests: 0,
  sample: [],
});

export const tabletOf = (tablets: readonly Tablet[], key: string): Tablet =>
  tablets[
    rangeOf(
      tablets.slice(1).map(({ from }) => from),
      key,
    )
  ]!;
