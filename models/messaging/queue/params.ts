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
  type ParamsOf,
} from '../../../src/model/index.js';
import { logParams } from '../../kit/replicated-log.js';
import { rule } from '../../kit/rule.js';

const unlimited = { unlimited: true };
const fromOne = { min: 1, unlimited: true };

export const params = {
  like: choice(
    ['none', 'rabbitmq@3.10', 'rabbitmq-quorum@3.10', 'nats-jetstream@2.9', 'bullmq@6'],
    'none',
    'a real broker whose defaults apply; rabbitmq is a classic queue',
  ),

  consumers: nodes('groups whose nodes all compete for one copy of each message'),
  subscribers: nodes('groups that each get a copy of their own, for which their nodes compete'),
  fanOut: choice(['group', 'node'], 'group', 'whether each group of subscribers gets a copy, or each node'),
  dispatch: choice(
    ['round-robin', 'rotation', 'random', 'single-active'],
    'round-robin',
    'which consumer with room gets a message; rotation: a full one keeps its place until its turn; single-active: only the one that has been connected longest',
  ),
  prefetch: count(1, 'deliveries that each consumer may have unanswered', fromOne),
  prefetchByGroup: counts(
    'instead of prefetch: one for each group in consumers and then in subscribers; 0: unlimited',
  ),
  unlimitedPrefetch: count('unlimited', 'what an unlimited prefetch is replaced by', fromOne),
  maxUnacked: count(
    'unlimited',
    'messages of a subscription that were delivered and not acknowledged; beyond it only redeliveries go on',
    fromOne,
  ),
  pull: flag(false, 'whether consumers get only what the command fetch-messages asks for'),
  measured: operationNames('operations that count for the measures wait and done; all if none is named'),

  ack: choice(
    ['manual', 'auto'],
    'manual',
    'auto: a message is deleted when it is sent, and prefetch does not apply',
  ),
  onFailure: choice(
    ['requeue', 'reject', 'ignore'],
    'requeue',
    'what a consumer does when its operation fails; ignore: the message stays unacknowledged',
  ),
  requeue: choice(
    ['in-place', 'front', 'back', 'back-unless-limited'],
    'in-place',
    'where a failed message goes; front: behind others that came back; back-unless-limited: to the front if there is maxDeliveries',
  ),
  retryDelay: duration('0s', 'time before a failed message is requeued'),
  retryFactor: count(1, 'factor by which retryDelay grows with each delivery', { min: 1 }),
  retryDelayMax: duration('1h', 'limit of that growth'),
  maxDeliveries: count(
    'unlimited',
    'deliveries of a message, including the first, before it is a dead letter',
    fromOne,
  ),

  visibilityTimeout: duration('30s', 'how long a delivery may stay unacknowledged', unlimited),
  visibilityTimeouts: durations('instead: timeouts for the first, second, … delivery; the last one repeats'),
  renewEvery: duration(
    'unlimited',
    'how often a running consumer restarts the timeout of a delivery',
    unlimited,
  ),
  onTimeout: choice(
    ['redeliver', 'disconnect', 'stall'],
    'redeliver',
    'redeliver at once; disconnect the consumer at its next check; or stall: redeliver when two checks in a row saw no renewal',
  ),
  checkEvery: duration('30s', 'interval of those checks, for each consumer from when it connects'),
  maxStalls: count(
    'unlimited',
    'stalls that a message survives; they do not count for maxDeliveries',
    unlimited,
  ),
  lateAck: choice(
    ['accept', 'ignore'],
    'accept',
    'whether an acknowledgement counts after its delivery timed out or was taken back',
  ),
  onDisconnect: choice(
    ['requeue', 'wait'],
    'requeue',
    'whether the messages of a lost consumer return at once, or wait for their timeout',
  ),
  heartbeatTimeout: duration(
    '60s',
    'silence after which a paused or cut-off consumer is disconnected',
    unlimited,
  ),

  ordering: choice(
    ['none', 'key'],
    'none',
    'key: FIFO groups; a message waits until all earlier ones of its key are done',
  ),
  priorities: operationNames(
    'operations by priority, the most urgent first; others come last. If none is named, the priority of the clients decides',
  ),
  delay: delays('0s', 'time before a message can be delivered, also by operation'),
  delayEnds: choice(
    ['on-time', 'on-fetch'],
    'on-time',
    'when a delayed message or retry gets its place; on-fetch: at the back, when a consumer next takes a message',
  ),
  ttl: duration(
    'unlimited',
    'time after which a message expires; noticed at the head of the queue',
    unlimited,
  ),
  messageTtl: delays('0s', 'the same for each message, also by operation; 0s: none'),
  deduplicate: duration('0s', 'window in which a repeated publish is confirmed but not stored', unlimited),
  deduplicateBy: choice(
    ['id', 'key', 'content'],
    'id',
    'what makes a publish a repetition; retries keep the id; content is key and value',
  ),

  maxLength: count('unlimited', 'capacity of each subscription', unlimited),
  lengthOf: choice(
    ['ready', 'all'],
    'ready',
    'whether maxLength counts only ready messages, or also delayed and unacknowledged ones',
  ),
  overflow: choice(
    ['drop-head', 'drop-new', 'reject-publish', 'reject-publish-dlx', 'block'],
    'reject-publish',
    'at maxLength: the next or the new message is a dead letter; the publish fails; it fails and is a dead letter; or it waits',
  ),
  softLimit: flag(
    false,
    'whether reject-publish begins only above maxLength, spares publishes in flight, and ends at 80%',
  ),
  publishWindow: count('unlimited', 'publishes that are being stored at a time; further ones wait', fromOne),
  deadLetters: nodes('the group that gets dead letters, usually another queue; without one they are dropped'),
  retryDeadLetters: flag(true, 'whether a dead letter is kept and sent again until that group confirms it'),

  replication: choice(['raft', 'mirrors'], 'raft', 'how several nodes hold the queue'),
  confirm: choice(
    ['memory', 'disk', 'mirrors'],
    'mirrors',
    'where a message is before its publish is confirmed (one node, mirrors); mirrors: on the disks of all live nodes',
  ),
  deliverEarly: flag(
    false,
    'whether a delivery leaves before the broker has stored it in that way (one node, mirrors)',
  ),
  nodeTimeout: duration('10s', 'silence after which a node of the broker is taken for dead'),
  partitions: choice(
    ['ignore', 'pause-minority', 'autoheal'],
    'pause-minority',
    'mirrors stay split; nodes in a minority stop; or the smaller side drops its messages when the sides meet',
  ),
  ...logParams,
  preVote: flag(true, 'whether a node asks if it could win before it starts an election'),
  electionAfterCrash: delay(
    'unlimited',
    'election timeout when the leader closes its connections; unlimited: electionTimeout',
    unlimited,
  ),
  connectTo: choice(
    ['leader', 'any'],
    'leader',
    'any (raft): consumers are spread over the nodes, and each node delivers from its own replica',
  ),
  defect: choice(
    ['none', 'keeps-uncommitted', 'deaf-publishers'],
    'none',
    'a measured defect of a leader that was cut off (raft): it keeps its own messages in place of confirmed ones, or ignores its publishers',
  ),
};

export type Params = ParamsOf<typeof params>;

const NEEDS_ACK = 'ack: manual, without which it has no effect';

/** Problems of the parameters taken together. Here lists of nodes have one entry for each group. */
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
      p.fanOut === 'node' && p.subscribers.length === 0,
      'fanOut',
      'group, because there are no subscribers',
      'subscribers',
    ),
    rule(
      p.renewEvery < Infinity && p.renewEvery >= p.visibilityTimeout,
      'renewEvery',
      'less than visibilityTimeout, or unlimited for consumers that never renew',
    ),
    rule(p.deadLetters.length > 1, 'deadLetters', 'one node group'),
    rule(p.retryFactor > 1 && p.retryDelay === 0, 'retryFactor', '1, or a retryDelay above 0s', 'retryDelay'),
    rule(
      p.onDisconnect === 'wait' && (neverTimesOut || p.onTimeout === 'disconnect'),
      'onDisconnect',
      'requeue, because no timeout would return the messages of a lost consumer',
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
  retryDelayMax: { retryDelay: { above: 0 } },
  checkEvery: { onTimeout: ['disconnect', 'stall'] },
  maxStalls: { onTimeout: ['stall'] },
  deduplicateBy: { deduplicate: { above: 0 } },
  overflow: { maxLength: 'limited' },
  retryDeadLetters: { deadLetters: 'named' },
};
