/**
 * A message broker with one work queue or topic. docs/components/queues.md describes its use.
 *
 * The queue itself is a state machine (`queue/machine.ts`). The leader converts publishes, consumer responses and
 * timers into commands for it. The commands are stored in a Raft log, or in a journal if the broker has one node or
 * mirrors.
 */

import { callsOneNode, delivers, enqueues, type Model } from '../../src/model/index.js';
import { leaderRoles, leaderSelectors } from '../kit/leaders.js';
import { logHandlers } from '../kit/replicated-log.js';
import { broker } from './contract.js';
import { COMMANDS } from './queue/admin.js';
import {
  checkConsumers,
  consumerCrashed,
  consumerStarted,
  onPong,
  onRenew,
  onReply,
} from './queue/channels.js';
import { queueDefaults } from './queue/defaults.js';
import { queueDemand } from './queue/demand.js';
import { entries } from './queue/entries.js';
import { journalSynced } from './queue/journal.js';
import { forgetEffects } from './queue/ledger.js';
import { gauges, measures, monitor } from './queue/measures.js';
import { storageAllowance } from './queue/meters.js';
import { mirrorHandlers } from './queue/mirrors.js';
import { held, onResend, onTick, proceed, start } from './queue/node.js';
import { appliesWhen, checkParams, params } from './queue/params.js';
import { checkPeers, onStatus, peerCrashed } from './queue/peers.js';
import { PROGRAMS, presetOf } from './queue/programs.js';
import { propose } from './queue/propose.js';
import { onRequest } from './queue/requests.js';
import { announce, reviewChannels } from './queue/role.js';
import { deliveryLimits, subscriptionsOf } from './queue/subscriptions.js';
import { assumes, sometimes } from './queue/testing.js';
import type { Broker, State } from './queue/types.js';

export const queue: Model<Broker> = {
  name: 'messaging/queue',
  kind: 'queue',
  about:
    'A topic (pubsub) or job queue of a message broker (MQ). It has acknowledgements, redelivery, dead letters and replication, and can behave like RabbitMQ, Amazon SQS, NATS JetStream or BullMQ.',
  source:
    'measurements and manuals of RabbitMQ 3.10.8, NATS 2.9.10 and BullMQ 6.7; the manuals of RabbitMQ 4.4 and Amazon SQS, which were not measured',
  leavesOut:
    'routing by pattern, the cost of large messages, the CPU time of the broker, flow control towards consumers, transactions, ' +
    'consumer priorities, replay of acknowledged messages, clean shutdowns; the guide lists the differences from each real broker',
  countMax: 1000,
  params,
  follows: ['consumers', 'subscribers'],
  callees: [],
  like: PROGRAMS,
  presetOf,
  appliesWhen,
  checkParams: (p, groupsOf, _changesSize, _duration, nodes) => checkParams(p, groupsOf, nodes),
  measures,
  gauges,
  monitor,
  entries,
  sometimes,
  assumes,
  traits: [
    queueDefaults,
    enqueues(true),
    callsOneNode(true),
    delivers({ to: ['consumers', 'subscribers'], as: ({ f }) => (COMMANDS.includes(f) ? undefined : f) }),
    deliveryLimits,
    storageAllowance,
    broker({ commands: COMMANDS, subscriptions: subscriptionsOf, held }),
  ],
  selectors: leaderSelectors(({ term }: State) => term),
  roles: leaderRoles,
  demand: { request: queueDemand },
  init: (_durable, ctx) => start(ctx),
  before: forgetEffects,
  after: proceed,
  on: {
    request: onRequest,
    reply: onReply,
    ...logHandlers(({ log }: State) => log!),
    synced(state, message, ctx) {
      if (state.log === undefined) journalSynced(state, message.writes, ctx);
      else state.log.receive(message);
    },
    ...mirrorHandlers,
    submit(state, { command }, ctx) {
      if (state.role === 'leader') propose(state, command, ctx);
    },
    connected(state, { from, incarnation }, ctx) {
      if (state.peers.has(from)) announce(state, ctx);
      else if (state.consumers.has(from)) consumerStarted(state, from, incarnation);
    },
    disconnected(state, { from, incarnation }, ctx) {
      if (state.peers.has(from)) peerCrashed(state, from, ctx);
      else if (state.consumers.has(from)) consumerCrashed(state, from, incarnation);
    },
    status: onStatus,
    pong: onPong,
    renew: onRenew,
    tick: (state, _timer, ctx) => onTick(state, ctx),
    resend: (state, _timer, ctx) => onResend(state, ctx),
    'watch-peers': (state, _timer, ctx) => checkPeers(state, ctx),
    'watch-consumers': (state, _timer, ctx) => checkConsumers(state, ctx),
    endpoints: reviewChannels,
  },
};
