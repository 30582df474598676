/** The parameters of `streaming/processor`. */
import {
  asFact,
  change,
  choice,
  delay,
  duration,
  orNone,
  type ParamsOf,
  withChanges,
} from '../../../src/model/index.js';
import { noChanges, shared } from '../../kit/params.js';

const definitions = {
  upstream: shared.upstream('This is the log. The processor reads every partition of its first topic'),
  perEvent: asFact(delay('20us', 'Time to process one event. Each node processes one event at a time'), {
    range: ['2us', '100us'],
    source: 'An estimate, from state in memory to state on a local disk',
    seenIn: 'task',
    noun: 'time per event',
  }),
  windowSize: duration('10s', 'Length of the tumbling windows, in event time'),
  watermarkDelay: duration(
    '1s',
    'Time by which the watermark of a partition trails the latest event time that was read from it. A window’s result is emitted when the watermarks of all the node’s partitions have reached its end',
  ),
  allowedLateness: duration(
    '0s',
    'Event time for which a window is kept after its result was emitted. An event that arrives in this time updates the result. Later events are dropped',
  ),
  idleness: orNone(
    duration('none', 'Time without an event after which a partition no longer holds back the watermark'),
    Infinity,
  ),
  checkpointInterval: duration(
    '10s',
    'Interval at which a node saves its offsets, watermarks and open windows. After a crash, it continues from the last checkpoint',
  ),
  sink: choice(
    ['plain', 'idempotent'],
    'idempotent',
    'How results are written. A plain sink adds each new count to its total, so a replay counts events twice. An idempotent sink overwrites the row of the key and window',
  ),
};

export const params = withChanges(definitions, {
  perEvent: change.work(),
  watermarkDelay: [
    change.more(['errors', 'safety'], { start: '1s' }),
    change.less('latency', { givesUp: 'late events' }),
  ],
  allowedLateness: change.more(['errors', 'safety'], { start: '5s' }),
  idleness: change.less('latency', { start: '10s', givesUp: 'late events of idle partitions' }),
  checkpointInterval: change.less('faults'),
  sink: change.to('idempotent', 'safety'),
  ...noChanges('windowSize'),
});

export type Params = ParamsOf<typeof params>;
