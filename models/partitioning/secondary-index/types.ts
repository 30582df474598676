/** Parameters, state and messages of a secondary index. */
import {
  type Context,
  change,
  choice,
  count,
  duration,
  type Message,
  type NodeId,
  type Request,
  share,
  withChanges,
} from '../../../src/model/index.js';
import { noChanges, shared } from '../../kit/params.js';

const definitions = {
  upstream: shared.upstream(
    'Their nodes are the shards, which receive the operations query, fetch and write',
  ),
  index: choice(
    ['local', 'global'],
    'local',
    'How the index is partitioned. `local`: each shard indexes its own rows. `global`: by the indexed term',
  ),
  rows: count(
    0,
    'The number of rows that a query fetches after reading a global index. Use 0 for a covering index, which needs no row fetches',
    { min: 0, max: 10_000 },
  ),
  slowAfter: duration('10ms', 'Latency above which a response counts as slow'),
};

export const params = withChanges(definitions, {
  index: [
    change.to('global', ['latency', 'overload'], { givesUp: 'writes to a single shard' }),
    change.to('local', 'latency'),
  ],
  ...noChanges('rows', 'slowAfter'),
});

/** A message from the router to itself. Its handler sends one subrequest to a shard. */
interface Part extends Message {
  readonly kind: 'part';
  /** Number of the request. */
  readonly n: number;
  readonly f: string;
  readonly to: NodeId;
}

/** A request in progress. */
export interface Open {
  readonly request: Request;
  /** The time at which the request arrived. */
  readonly since: number;
  /** The time at which the current subrequests were sent. */
  readonly from: number;
  /** The number of subrequests that have no response yet. */
  left: number;
  /** Number of rows to fetch afterwards. */
  readonly rows: number;
  /** Whether each completed subrequest was slow. Row fetches are included. */
  readonly slow: boolean[];
}

export interface State {
  next: number;
  readonly open: Map<number, Open>;
  /** `parts` counts the subrequests of completed queries, and `slowParts` counts those that were slow. */
  parts: number;
  slowParts: number;
}

export const measures = {
  slow: share('slow queries'),
  'slow-part': share('slow responses of individual shards'),
};

export interface SecondaryIndex {
  params: typeof params;
  state: State;
  messages: Request | Part;
  measures: keyof typeof measures;
}
export type Ctx = Context<SecondaryIndex>;
