/** Parameters, state and messages of a migration between two stores. */
import {
  type Context,
  change,
  count,
  duration,
  flag,
  type NodeId,
  nodes,
  type ParamsOf,
  type Request,
  rate,
  ratio,
  share,
  withChanges,
} from '../../../src/model/index.js';
import { IF_STATED, noChanges, shared } from '../../kit/params.js';

const definitions = {
  from: nodes('The node group of the old store'),
  to: nodes('The node group of the new store'),
  startAt: duration('0s', 'The time at which dual writes and the backfill begin'),
  versioned: flag(
    true,
    'Whether rows in the new store have a version. Dual writes and the backfill then read that version, read the value in the old store, and write with a compare-and-set. Otherwise they overwrite the row',
  ),
  backfillRows: count(
    1000,
    'The backfill copies the keys from 0 to one less than this number. It must cover the keys of the clients',
  ),
  backfillRate: rate('100/s', 'The maximum number of rows that the backfill copies per second'),
  maxBatch: shared.maxBatch(
    10,
    'The backfill copies this many rows concurrently, and then saves its position',
  ),
  shadowReads: ratio(
    '100%',
    'After the backfill, this share of the reads of the old store is repeated at the new store, and the results are compared. The client does not wait for the comparison',
  ),
  cutOverSteps: count(
    4,
    'The cut-over moves the reads to the new store in this many equal shares of the keys',
    {
      min: 1,
      max: 100,
    },
  ),
  stepTime: duration(
    '10s',
    'The duration of the shadow reads before the cut-over, and of each of its steps. After the last step, the old store receives no more writes',
  ),
};

export const params = withChanges(definitions, {
  versioned: change.to(true, 'safety'),
  backfillRows: change.more('safety'),
  // The family proposes a lower rate, because that also needs smaller batches and a longer run.
  backfillRate: change.more('latency'),
  shadowReads: change.less(['latency', 'overload'], { givesUp: 'the comparison of some reads' }),
  maxBatch: change.more('latency', IF_STATED),
  ...noChanges('startAt', 'cutOverSteps', 'stepTime'),
});

export const measures = {
  mismatches: share('shadow reads whose result differs from that of the old store'),
  'new-reads': share('reads served by the new store'),
  'stages-left': count('stages that had not begun when the run ended'),
  'backfill-time': {
    ...duration('time from the start of dual writes until the backfill has copied all rows'),
    never: 'the backfill did not finish',
  },
  'migration-time': {
    ...duration('time from the start of dual writes until the old store is retired'),
    never: 'the old store was not retired',
  },
};

export const CONDITIONS = {
  conflict: 'a copy finds that its row has changed',
  retired: 'the old store is retired',
} as const;

/** The stages in order. Each step of the cut-over is a further stage after `shadowing`; see {@link lastStage}. */
export const STAGE = { before: 0, backfilling: 1, shadowing: 2 } as const;

/** The stage in which only the new store is used. */
export const lastStage = ({ cutOverSteps }: Pick<ParamsOf<typeof params>, 'cutOverSteps'>): number =>
  STAGE.shadowing + cutOverSteps + 1;

/** The state that survives a crash. */
export interface Progress {
  stage: number;
  /** On the first node, the number of rows that the backfill has copied. */
  copied: number;
}

export interface State {
  readonly progress: Progress;
  /** On the first node, the latest stage that each other node has confirmed. */
  readonly confirmed: Map<NodeId, number>;
}

export interface Migration {
  params: typeof params;
  state: State;
  messages:
    | Request
    | { readonly kind: 'begin' }
    | { readonly kind: 'stage'; readonly stage: number }
    | { readonly kind: 'confirmed'; readonly stage: number }
    | { readonly kind: 'mirror'; readonly request: Request };
  measures: keyof typeof measures;
  conditions: (typeof CONDITIONS)[keyof typeof CONDITIONS];
}

export type Ctx = Context<Migration>;
