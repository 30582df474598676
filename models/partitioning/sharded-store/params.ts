/** Parameters of the sharded store. */

import {
  asFact,
  bandwidth,
  change,
  choice,
  count,
  delay,
  scalesWith,
  withChanges,
} from '../../../src/model/index.js';
import { KEY_VALUE_TIME } from '../../kit/facts.js';
import {
  FAILURE_TIMEOUT_CHANGES,
  HEARTBEAT_CHANGES,
  IF_STATED,
  noChanges,
  shared,
} from '../../kit/params.js';
import { keyValueApplyTime } from '../../kit/replay.js';

const definitions = {
  partitioner: shared.partitioner(
    [
      'ring',
      'modulo',
      'rendezvous',
      'jump',
      'maglev',
      'bounded',
      'anchor',
      'multi-probe',
      'directory',
      'ketama',
    ],
    'ring',
    'In this model it assigns whole slots, not individual keys',
  ),
  virtualNodes: shared.virtualNodes(100),
  slots: scalesWith(
    'nodes',
    count(64, 'Number of slots that keys are hashed into. A slot is owned and moved as a whole', {
      min: 1,
      max: 16_384,
    }),
  ),
  initialMembers: scalesWith(
    'nodes',
    shared.initialMembers(
      0,
      'The first node is the coordinator and is not counted. The remaining nodes are spares. With 0, all other nodes are members',
      { max: 10_000 },
    ),
  ),
  replicas: shared.replicas(
    1,
    'While there are fewer members than this, every member stores every key. If the group has a placement, the replicas of a slot are in different zones where possible',
  ),
  moveRate: bandwidth('1MiB/s', 'Bandwidth at which a node copies its slots to new replicas'),
  chunk: count(
    16,
    'The number of entries (keys and client sessions) that are sent in one message when a slot is copied',
    { min: 1 },
  ),
  valueSize: shared.valueSize('1KiB', 'It includes the key'),
  service: asFact(
    shared.serviceByOperation(
      'exponential(100us)',
      'The request occupies one core of the slot’s owner for this time',
    ),
    KEY_VALUE_TIME,
  ),
  servicePerItem: shared.servicePerItem(),
  cores: shared.cores(1),
  applyTime: keyValueApplyTime('Each replica other than the owner applies a write before it acknowledges it'),
  moveService: asFact(
    delay(
      'exponential(100us)',
      'Service time for each chunk that a node sends or receives. Chunks wait in the same queue as requests',
    ),
    { ...KEY_VALUE_TIME, noun: 'service time of a chunk' },
  ),
  routing: choice(
    ['forward', 'redirect'],
    'forward',
    'How a request reaches the node that serves it. It applies when a node gets a request for a slot that it does not own. `forward` sends it to the owner (Dynamo, §4.5). `redirect` returns the slot map to the client (Redis MOVED), and clients with `balance: by-key` cache that map',
  ),
  heartbeat: shared.heartbeat(
    '50ms',
    'At the same interval, the coordinator broadcasts the configuration and nodes resend unacknowledged messages',
  ),
  nodeTimeout: shared.nodeTimeout(
    '2s',
    'The coordinator then assigns the slots of that node to other nodes',
    {
      unlimited: true,
    },
  ),
} as const;

export const params = withChanges(definitions, {
  partitioner: change.to('rendezvous', ['overload', 'imbalance']),
  virtualNodes: change.more(['overload', 'imbalance'], { reach: 1000 }),
  slots: change.more(['overload', 'imbalance']),
  replicas: change.more(['faults', 'safety']),
  moveRate: [change.more('faults'), change.less('latency', { givesUp: 'fast rebalancing' })],
  service: change.work(),
  servicePerItem: change.work(),
  cores: change.hardware('cores'),
  applyTime: change.work(),
  routing: change.to('redirect', 'latency'),
  nodeTimeout: FAILURE_TIMEOUT_CHANGES,
  chunk: [change.more('faults', IF_STATED), change.less('latency', IF_STATED)],
  moveService: change.work(['latency', 'overload'], IF_STATED),
  heartbeat: HEARTBEAT_CHANGES,
  ...noChanges('initialMembers', 'valueSize'),
});
