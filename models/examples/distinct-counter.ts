/** Counts the distinct keys of each window with the HyperLogLog of the kit, and compares the estimate with an exact set. */
import {
  type Context,
  change,
  count,
  duration,
  type Model,
  type Request,
  withChanges,
  worksAlone,
} from '../../src/model/index.js';
import { hashOf, hyperLogLog } from '../kit/index.js';

const definitions = {
  precision: count(14, 'The sketch has 2 to the power of this number of registers', { min: 4, max: 18 }),
  window: duration(
    '1s',
    'Length of the time window in which requests are counted. Each window has a new sketch',
  ),
};

const params = withChanges(definitions, { precision: change.more('errors'), window: [] });

interface Window {
  readonly sketch: hyperLogLog.HyperLogLog;
  /** Differs between windows, so that their errors are independent even if they have the same keys. */
  readonly hashSeed: number;
  readonly exact: Set<string>;
}

interface DistinctCounter {
  params: typeof params;
  state: { window: Window };
  messages: Request | { readonly kind: 'window-ended' };
  measures: 'error-percent';
}

export const distinctCounter: Model<DistinctCounter> = {
  name: 'examples/distinct-counter',
  about: 'Estimates the number of distinct keys in each time window with a HyperLogLog sketch.',
  source:
    'Flajolet et al., HyperLogLog: the analysis of a near-optimal cardinality estimation algorithm, AofA 2007',
  leavesOut:
    'The time of an update, sparse encodings, bias correction, and merging the sketches of several nodes.',
  params,
  traits: [worksAlone(true)],
  callees: [],
  checkParams: ({ window }) => [window === 0 && { param: 'window', problem: 'more than 0s' }],
  measures: { 'error-percent': count('absolute error of the estimate, in percent of the exact count') },
  init: (_durable, ctx) => ({ window: beginWindow(ctx) }),
  on: {
    request({ window: { sketch, hashSeed, exact } }, request, ctx) {
      const key = JSON.stringify(request.key ?? null);
      hyperLogLog.add(sketch, hashOf(key, hashSeed));
      exact.add(key);
      ctx.ok(request, null);
    },
    'window-ended'(state, _message, ctx) {
      const { sketch, exact } = state.window;
      if (exact.size > 0)
        ctx.measure('error-percent', 100 * Math.abs(hyperLogLog.estimate(sketch) / exact.size - 1));
      state.window = beginWindow(ctx);
    },
  },
};

function beginWindow(ctx: Context<DistinctCounter>): Window {
  ctx.setTimer({ kind: 'window-ended' }, ctx.params.window);
  return {
    sketch: hyperLogLog.create(ctx.params.precision),
    hashSeed: Math.floor(ctx.random() * 2 ** 32),
    exact: new Set(),
  };
}
