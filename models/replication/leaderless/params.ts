/** Parameters of leaderless replication. */

import {
  asFact,
  bandwidth,
  change,
  choice,
  count,
  delay,
  duration,
  durations,
  flag,
  orNone,
  ratio,
  withChanges,
} from '../../../src/model/index.js';
import { KEY_VALUE_TIME } from '../../kit/facts.js';
import { formerly } from '../../kit/former.js';
import { messageSizeParams } from '../../kit/message-size.js';
import { FASTER_DETECTION, IF_STATED, noChanges, shared } from '../../kit/params.js';
import { keyValueApplyTime } from '../../kit/replay.js';

export const DEFAULTS_LIKE = {
  'cassandra@5': {
    sendTo: 'quorum',
    conflicts: 'lww',
    readRepair: 'blocking',
    speculativeRetry: '99%',
    replicaTimeout: '2s',
    timeout: '5s',
    handoffEvery: '10s',
    antiEntropy: 'none',
    maxMessageSize: '16MiB',
  },
};

const definitions = {
  like: shared.like(
    ['none', 'cassandra@5'],
    'none',
    'Cassandra follows its documentation, and was not measured',
  ),
  replicas: shared.replicas(
    3,
    'The replicas are the next N nodes after the key’s position on the ring, subject to `zoneAware`. With 0, every node stores every key',
    {
      min: 0,
    },
  ),
  zoneAware: shared.zoneAware(),
  r: count(2, 'Number of replicas that must respond to a read (R)', { min: 1 }),
  w: count(2, 'Number of replicas that must store a write before it is acknowledged (W)', { min: 1 }),
  sendTo: choice(
    ['all', 'quorum', 'random'],
    'all',
    'Which replicas the coordinator sends a request to. `all`: all N, as in Dynamo. `quorum`: writes to all and reads to R, as in Cassandra. The first of these, which is the coordinator if possible, returns the data, and the others return digests. `random`: R or W random ones. If a replica does not respond, the coordinator tries another',
  ),
  conflicts: shared.conflicts(
    ['version-vector', 'lww'],
    'version-vector',
    '`version-vector` keeps concurrent versions as siblings. `lww` keeps the last write according to the coordinators’ wall clocks',
  ),
  context: choice(
    ['quorum', 'coordinator'],
    'quorum',
    'Which versions a write supersedes. `quorum`: the versions that it first reads from R replicas (Dynamo, §4.3). `coordinator`: the versions stored at the coordinator, which saves a round trip',
  ),
  readResult: choice(
    ['one', 'siblings'],
    'one',
    'What a read returns when versions conflict. With `one`, it returns the newest version, so that a key behaves as a register. With `siblings`, it returns a list of all versions, and the history cannot be checked as a register',
  ),
  readRepair: choice(
    ['background', 'blocking', 'none'],
    'background',
    'When a read updates stale replicas. `background`: after it responds. `blocking`: before it responds, until W replicas are up to date, so that later reads cannot return an older value',
  ),
  hintedHandoff: flag(
    true,
    'Whether another node keeps a write that a replica missed, and delivers it when the replica is reachable again (Dynamo, §4.6)',
  ),
  sloppy: flag(
    false,
    'Whether the next nodes on the ring replace unresponsive replicas and count towards R and W (sloppy quorum; Dynamo, §4.6). It requires `hintedHandoff`',
  ),
  handoffEvery: duration('500ms', 'Interval at which a node tries to deliver hints'),
  handoffThrottle: formerly(
    orNone(
      bandwidth(
        '1MiB/s',
        'Rate at which a replica is sent its hints, which the other nodes share equally (hinted_handoff_throttle in Cassandra). A hint has 128 bytes plus the size of its write. Delivery also slows down while hints queue at the replica, and a hint is sent again only after `timeout`. With `none`, every attempt sends all unacknowledged hints at once',
      ),
      0,
    ),
    'none',
    '0.6.0-dev',
  ),
  antiEntropy: orNone(shared.antiEntropy('1s', 'The nodes compare Merkle trees (Dynamo, §4.7)'), Infinity),
  tombstoneTtl: orNone(
    duration(
      'unlimited',
      'Time for which tombstones are kept. Once a tombstone is dropped, the deleted value can reappear',
      { unlimited: true },
    ),
    0,
  ),
  replicaTimeout: duration(
    '50ms',
    'Time without a response after which the coordinator treats a replica as unavailable. With `sendTo: quorum` and without `sloppy`, a write leaves a hint only after `timeout`',
  ),
  speculativeRetry: orNone(
    ratio(
      'none',
      'Percentile of its recent read latencies, such as 99%, after which the coordinator asks one more replica (rapid read protection). For a fixed time, use `replicaTimeout`',
    ),
    0,
  ),
  nodeTimeout: shared.nodeTimeout(
    '20s',
    'The time counts from the first read without a response. The coordinator then reads from other replicas until that node responds to a probe',
  ),
  timeout: shared.timeout(
    '500ms',
    'If the coordinator has no quorum by then, a read fails and the outcome of a write is unknown',
  ),
  writeDelay: delay(
    '0s',
    'Time from the arrival of a write at a replica until it is stored. Together with network latency, this is W in the WARS model',
  ),
  ackDelay: delay(
    '0s',
    'Time from storing a write until the replica sends its acknowledgement (A in the WARS model)',
  ),
  readDelay: delay(
    '0s',
    'Time from the arrival of a read at a replica until it is executed (R in the WARS model)',
  ),
  responseDelay: delay(
    '0s',
    'Time from executing a read until the replica sends its response (S in the WARS model)',
  ),
  service: formerly(
    asFact(
      shared.serviceByOperation(
        '100us',
        'Every replica that is asked occupies one core for this time. The reads that precede a write count as `read`, and repairs as `write`',
      ),
      KEY_VALUE_TIME,
    ),
    '0ms',
    '0.5.0',
  ),
  servicePerItem: shared.servicePerItem(),
  applyTime: keyValueApplyTime(),
  probeAfter: durations(
    'Delays between the acknowledgement of a write and a probe read of its key by the coordinator. The probes measure how soon writes become visible (t-visibility). Successive writes cycle through the delays',
  ),
  ...messageSizeParams('Cassandra calls it max_mutation_size'),
} as const;

export const params = withChanges(definitions, {
  r: [
    change.more('safety'),
    change.less(['latency', 'faults'], {
      givesUp: 'consistent reads, unless r + w still exceeds the number of replicas',
    }),
  ],
  w: [
    change.more('safety'),
    change.less(['latency', 'faults'], {
      givesUp: 'some durability; reads stay consistent only if r + w still exceeds the number of replicas',
    }),
  ],
  sendTo: [
    change.to('all', 'latency', { givesUp: 'capacity, because every replica then serves every read' }),
    change.to('quorum', 'overload', { from: ['all'] }),
  ],
  conflicts: change.to('version-vector', 'safety'),
  context: change.to('quorum', 'safety'),
  readRepair: [
    change.to('blocking', 'safety'),
    change.to('background', 'latency', { from: ['blocking'], givesUp: 'monotonic reads' }),
  ],
  hintedHandoff: [
    change.to(true, ['faults', 'safety']),
    change.to(false, 'collapse', { givesUp: 'the prompt repair of replicas that missed writes' }),
  ],
  sloppy: [
    change.to(false, 'safety'),
    change.to(true, 'faults', { givesUp: 'the overlap of read and write quorums' }),
  ],
  antiEntropy: [
    change.less('safety', { start: '2s' }),
    change.more('overload', { ifStated: true, givesUp: 'the prompt repair of replicas' }),
  ],
  tombstoneTtl: change.to('unlimited', 'safety'),
  timeout: change.more('errors'),
  service: change.work(),
  servicePerItem: change.work(),
  applyTime: change.work(),
  replicas: [
    change.more('faults', {
      ifStated: true,
      givesUp: 'consistent reads, unless r + w still exceeds the number of replicas',
    }),
    change.less('overload', { ifStated: true, givesUp: 'copies of the data' }),
  ],
  zoneAware: change.to(true, 'faults'),
  replicaTimeout: [change.less(['latency', 'faults'], { reach: '5ms' }), change.more('overload', IF_STATED)],
  speculativeRetry: change.to('99%', ['latency', 'faults'], { from: ['none'] }),
  nodeTimeout: FASTER_DETECTION,
  handoffEvery: change.less('faults', IF_STATED),
  handoffThrottle: [
    change.to('1MiB/s', ['collapse', 'overload'], { from: ['none'] }),
    change.less('latency', { ifStated: true, givesUp: 'the prompt repair of replicas that missed writes' }),
  ],
  writeDelay: change.work(),
  ackDelay: change.work(),
  readDelay: change.work(),
  responseDelay: change.work(),
  ...noChanges('readResult'),
});
