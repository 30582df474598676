/** The parameters of a queue. */

import {
  type AppliesWhen,
  choice,
  count,
  counts,
  delay,
  delays,
  duration,
  durations,
  flag,
  nodes,
  operationNames,
  orNone,
  type ParamsOf,
} from '../../../src/model/index.js';
import { shared } from '../../kit/params.js';
import { params as raftParams } from '../../kit/raft/params.js';
import { logParams } from '../../kit/replicated-log.js';
import { rule } from '../../kit/rule.js';

const unlimited = { unlimited: true };
const fromOne = { min: 1, unlimited: true };

export const params = {
  like: shared.like(
    ['none', 'rabbitmq@3.10', 'rabbitmq-quorum@3.10', 'nats-jetstream@2.9', 'bullmq@6'],
    'none',
    'rabbitmq means a classic queue',
  ),

  consumers: nodes('Node groups whose nodes all compete for a single copy of each message'),
  subscribers: nodes(
    'Node groups that each receive their own copy of each message. The nodes of a group compete for it',
  ),
  copyPer: choice(
    ['group', 'node'],
    'group',
    'Whether each subscriber group or each subscriber node receives a copy',
  ),
  dispatch: choice(
    ['round-robin', 'rotation', 'random', 'single-active'],
    'round-robin',
    'How a consumer with free capacity is selected for a message. rotation: consumers take turns, and a consumer at its prefetch limit keeps its position until its turn comes. single-active: only the longest-connected consumer receives messages',
  ),
  prefetch: count(1, 'Maximum number of unacknowledged deliveries per consumer', fromOne),
  prefetchByGroup: counts(
    'Prefetch limit for each group, listed in the order of consumers and then subscribers. It overrides prefetch, and 0 means unlimited',
  ),
  unlimitedPrefetch: count('unlimited', 'Limit that the broker applies when prefetch is unlimited', fromOne),
  maxUnacked: count(
    'unlimited',
    'Maximum number of delivered but unacknowledged messages per subscription. At the limit, only redeliveries are sent',
    fromOne,
  ),
  pull: flag(false, 'Whether consumers receive only the messages requested with the command fetch-messages'),
  measuredOperations: operationNames(
    'Operations that are included in the measures `wait` and `done`. The default is all operations',
  ),

  ack: choice(
    ['manual', 'auto'],
    'manual',
    'Acknowledgement mode. With auto, a message is deleted when it is sent, and prefetch does not apply',
  ),
  onFailure: choice(
    ['requeue', 'reject', 'ignore'],
    'requeue',
    'What a consumer does with a message when processing fails. With ignore, the message stays unacknowledged',
  ),
  requeue: choice(
    ['in-place', 'front', 'back', 'back-unless-limited'],
    'in-place',
    'Position at which a failed message is requeued. front: at the head, behind other requeued messages. back-unless-limited: at the back, or at the front if maxDeliveries is set',
  ),
  backoff: shared.backoff('0s', 'A failed message is requeued after this time'),
  backoffFactor: count(1, 'Factor by which backoff grows with each delivery', { min: 1 }),
  backoffMax: duration('1h', 'Upper limit on the backoff between deliveries'),
  maxDeliveries: count(
    'unlimited',
    'Maximum number of deliveries of a message, including the first, before it becomes a dead letter',
    fromOne,
  ),

  visibilityTimeout: duration('30s', 'Maximum time that a delivery may stay unacknowledged', unlimited),
  visibilityTimeouts: durations(
    'Timeouts for the first, second and later deliveries, which override visibilityTimeout. The last timeout repeats',
  ),
  renewEvery: orNone(
    duration('none', 'Interval at which a running consumer renews the timeout of a delivery'),
    Infinity,
  ),
  onTimeout: choice(
    ['redeliver', 'disconnect', 'stall'],
    'redeliver',
    'What happens when a delivery times out. redeliver: it is redelivered immediately. disconnect: the next timeout check disconnects the consumer. stall: it is redelivered after two consecutive checks without a renewal',
  ),
  checkEvery: duration(
    '30s',
    'Interval between timeout checks, counted for each consumer from when it connects',
  ),
  maxStalls: count(
    'unlimited',
    'Maximum number of times that a stalled message is redelivered. Stalls do not count towards maxDeliveries',
    unlimited,
  ),
  lateAck: choice(
    ['accept', 'ignore'],
    'accept',
    'Whether an acknowledgement is accepted after its delivery has timed out or been revoked',
  ),
  onDisconnect: choice(
    ['requeue', 'wait'],
    'requeue',
    'Whether the messages of a disconnected consumer are requeued immediately or wait for their timeout',
  ),
  heartbeatTimeout: duration(
    '60s',
    'Time without a heartbeat after which a paused or partitioned consumer is disconnected',
    unlimited,
  ),

  ordering: choice(
    ['none', 'key'],
    'none',
    'Ordering guarantee. With key (FIFO groups), a message waits until all earlier messages with its key are done',
  ),
  priorities: {
    ...shared.priorities('If the list is empty, the priority of the client applies'),
    ofOperations: true as const,
  },
  deliveryDelay: delays('0s', 'Time before a new message can be delivered. It can be set per operation'),
  delayEnds: choice(
    ['on-time', 'on-fetch'],
    'on-time',
    'When a delayed message or retry enters the queue. With on-fetch, it is appended the next time that a consumer takes a message',
  ),
  ttl: shared.ttl(
    'unlimited',
    'An expired message is removed when it reaches the head of the queue',
    unlimited,
  ),
  messageTtl: delays(
    '0s',
    'Time to live that the publisher sets on each message. It can be set per operation, and 0s means no expiry',
  ),
  deduplicate: orNone(
    duration('none', 'Time window in which a duplicate publish is confirmed but not stored', unlimited),
    0,
  ),
  deduplicateBy: choice(
    ['id', 'key', 'content'],
    'id',
    'What identifies a duplicate publish. id: the message ID, which stays the same across retries. key: the message key. content: the key and the value',
  ),

  queueLimit: shared.queueLimit('unlimited', 'It applies to each subscription'),
  queueLimitCounts: choice(
    ['ready', 'all'],
    'ready',
    'Whether queueLimit counts only ready messages, or also delayed and unacknowledged messages',
  ),
  overflow: choice(
    ['drop-head', 'drop-new', 'reject-publish', 'reject-publish-dlx', 'block'],
    'reject-publish',
    'What happens when a message is published to a full queue. drop-head: the message at the head becomes a dead letter. drop-new: the new message becomes a dead letter. reject-publish: the publish fails. reject-publish-dlx: it fails and the message becomes a dead letter. block: it waits',
  ),
  softLimit: flag(
    false,
    'Whether `queueLimit` is a soft limit for `reject-publish`. If true, rejection starts only above the limit, publishes already in flight are accepted, and rejection stops when the queue shrinks to 80% of the limit',
  ),
  publishWindow: count(
    'unlimited',
    'Maximum number of publishes that are stored concurrently. Further publishes wait',
    fromOne,
  ),
  deadLetters: nodes(
    'Node group that receives dead letters, usually another queue. Without it, they are dropped',
  ),
  retryDeadLetters: flag(
    true,
    'Whether a dead letter is kept and resent until the deadLetters group confirms it',
  ),

  replication: shared.replication(['raft', 'mirrors'], 'raft', 'It applies if the broker has several nodes'),
  confirm: choice(
    ['memory', 'disk', 'mirrors'],
    'mirrors',
    'Where a message must be stored before its publish is confirmed. It applies to single-node and mirrored brokers. The value `mirrors` means the disks of all live nodes',
  ),
  deliverEarly: flag(
    false,
    'Whether a message can be delivered before it reaches the storage that `confirm` requires. It applies to single-node and mirrored brokers',
  ),
  nodeTimeout: shared.nodeTimeout('10s', 'It applies to the nodes of the broker'),
  partitions: choice(
    ['ignore', 'pause-minority', 'autoheal'],
    'pause-minority',
    'How mirrors handle a network partition. ignore: they stay split. pause-minority: nodes in a minority stop. autoheal: the smaller side drops its messages when the partition heals',
  ),
  ...logParams,
  preVote: raftParams.preVote,
  electionAfterCrash: orNone(
    delay(
      'none',
      'Election timeout that followers use after their connections to the leader close, as in a crash. If not set, electionTimeout applies',
    ),
    Infinity,
  ),
  connectTo: choice(
    ['leader', 'any'],
    'leader',
    'Which node consumers connect to. With any (Raft only), consumers are spread over the nodes, and each node delivers from its own replica',
  ),
  defect: choice(
    ['none', 'keeps-uncommitted', 'deaf-publishers'],
    'none',
    'Defect of a partitioned Raft leader, as measured in a real broker. keeps-uncommitted: the old leader keeps its uncommitted messages in place of confirmed messages. deaf-publishers: the old leader ignores the publishers connected to it',
  ),
};

export type Params = ParamsOf<typeof params>;

const NEEDS_ACK = 'ack: manual as well, because this parameter has no effect otherwise';

/** Checks combinations of parameters. Here, lists of nodes have one entry for each group. */
export function checkParams(
  p: Params,
  groupsOf: (param: string) => readonly { name: string; isOwn: boolean }[],
) {
  const groups = p.consumers.length + p.subscribers.length;
  const times = [
    'visibilityTimeout',
    'renewEvery',
    'checkEvery',
    'heartbeatTimeout',
    'nodeTimeout',
    'heartbeat',
  ] as const;
  const neverTimesOut = p.visibilityTimeout === Infinity && p.visibilityTimeouts.length === 0;
  const others = new Set(
    [...groupsOf('consumers'), ...groupsOf('subscribers')].flatMap(({ name, isOwn }) => (isOwn ? [] : name)),
  );
  return [
    rule(
      others.size < groups,
      p.subscribers.length > 0 ? 'subscribers' : 'consumers',
      'groups other than the queue, each named once in consumers and subscribers',
    ),
    rule(
      ![0, groups].includes(p.prefetchByGroup.length),
      'prefetchByGroup',
      `one number for each group of consumers and subscribers: ${groups}`,
    ),
    rule(
      p.copyPer === 'node' && p.subscribers.length === 0,
      'copyPer',
      'group, because there are no subscribers',
      'subscribers',
    ),
    rule(
      p.renewEvery < Infinity && p.renewEvery >= p.visibilityTimeout,
      'renewEvery',
      'less than visibilityTimeout, or none for consumers that never renew',
    ),
    rule(p.deadLetters.length > 1, 'deadLetters', 'one node group'),
    rule(p.backoffFactor > 1 && p.backoff === 0, 'backoffFactor', '1, or a backoff above 0s', 'backoff'),
    rule(
      p.onDisconnect === 'wait' && (neverTimesOut || p.onTimeout === 'disconnect'),
      'onDisconnect',
      'requeue, because no timeout would return the messages of a disconnected consumer',
    ),
    rule(
      p.like === 'rabbitmq@3.10' && p.replication === 'raft',
      'like',
      'rabbitmq-quorum@3.10, because classic queues have mirrors',
    ),
    rule(
      p.connectTo === 'any' && p.replication !== 'raft',
      'connectTo',
      'leader, because mirrors do not deliver',
      'replication',
    ),
    rule(p.ack === 'auto' && p.prefetch !== 1, 'prefetch', NEEDS_ACK, 'ack'),
    rule(p.ack === 'auto' && p.maxDeliveries < Infinity, 'maxDeliveries', NEEDS_ACK, 'ack'),
    rule(p.ack === 'auto' && p.onFailure !== 'requeue', 'onFailure', NEEDS_ACK, 'ack'),
    rule(p.visibilityTimeouts.includes(0), 'visibilityTimeouts', 'more than 0s'),
    ...times.map((time) => rule(p[time] === 0, time, 'more than 0s')),
  ];
}

export const appliesWhen: AppliesWhen<typeof params> = {
  backoffMax: { backoff: { above: 0 } },
  checkEvery: { onTimeout: ['disconnect', 'stall'] },
  maxStalls: { onTimeout: ['stall'] },
  deduplicateBy: { deduplicate: { above: 0 } },
  overflow: { queueLimit: 'limited' },
  retryDeadLetters: { deadLetters: 'named' },
};
