/** Parameters and state of the tablet router. */
import {
  type Context,
  change,
  choice,
  count,
  type Message,
  type NodeId,
  orNone,
  type Request,
  withChanges,
} from '../../../src/model/index.js';
import { IF_STATED, shared } from '../../kit/params.js';
import { layoutOf, member, rangeOf } from '../../kit/partitioners/index.js';

const definitions = {
  upstream: shared.upstream('Their nodes are the tablet servers'),
  keyedBy: choice(
    ['request', 'time', 'hash', 'prefix'],
    'request',
    'How row keys are built. `request`: the key of the request, in numeric order. `time`: the current time. `hash`: a hash of the time. `prefix`: one of 16 random prefixes (salt) followed by the time',
  ),
  splitAbove: orNone(
    count('none', 'The number of requests per window above which a tablet is split', {
      min: 1,
    }),
    Infinity,
  ),
  mergeBelow: orNone(
    count(
      'none',
      'The number of requests per window below which two adjacent tablets are merged. Their requests are added together',
      { min: 0 },
    ),
    0,
  ),
  window: shared.window('1s', 'Tablets are split and merged at the end of each window'),
};

export const params = withChanges(definitions, {
  keyedBy: change.to('prefix', 'overload', { from: ['time'], givesUp: 'scans in time order' }),
  splitAbove: change.less('overload', { start: 1000 }),
  mergeBelow: change.less('overload'),
  window: change.more('overload', IF_STATED),
});

interface Balance extends Message {
  readonly kind: 'balance';
}

export interface Tablet {
  /** The tablet's first key. The tablet ends where the next tablet begins. */
  readonly from: string;
  readonly server: NodeId;
  /** The time at which the tablet's server begins to serve it, by the router's clock. */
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
  busiest: count('load of the busiest server relative to the mean'),
  tablets: count('number of tablets'),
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
  const { upstream: servers } = ctx.params;
  const { bounds } = layoutOf(
    'range',
    servers.map((server) => member(ctx.name(server))),
  );
  const tablets = ['', ...bounds].map((from, i): Tablet => newTablet(from, servers[i]!, 0));
  return { tablets };
}

export const newTablet = (from: string, server: NodeId, servedFrom: number): Tablet => ({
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
