/** Parameters of the sharded store. */
import { bandwidth, choice, count, delay, duration, size } from '../../../src/model/index.js';

export const params = {
  partitioner: choice(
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
    'How slots are assigned to members',
  ),
  points: count(100, 'Points of each member on a ring (partitioners ring and bounded)', {
    min: 1,
    max: 10_000,
  }),
  slots: count(64, 'Slots, into which keys are partitioned; a slot is owned and moved as a whole', {
    min: 1,
    max: 16_384,
  }),
  members: count(
    0,
    'Number of nodes that hold keys at the start, not counting the first, which is the coordinator; the others are spare. 0: all',
    { max: 10_000 },
  ),
  replicas: count(1, 'Number of nodes that hold each slot, if there are as many', { min: 1 }),
  zones: count(
    1,
    'Number of zones; nodes are assigned to them in turn, and the holders of a slot are in different zones if possible',
    { min: 1, max: 1000 },
  ),
  moveRate: bandwidth('1MiB/s', 'Bandwidth at which a node sends copies of its slots to new holders'),
  chunk: count(16, 'Keys and sessions in one message of a move', { min: 1 }),
  valueSize: size('1KiB', 'Size of a key and its value when they move'),
  service: delay('exponential(100us)', 'Service time of the owner for each request, one at a time; 0s: none'),
  moveService: delay(
    'exponential(100us)',
    'Service time of a node for each chunk that it sends or receives, on the same server as requests',
  ),
  routing: choice(
    ['forward', 'redirect'],
    'forward',
    'What a node does with a request for another one: forward it (Dynamo, §4.5), or redirect the client and send it the owners of all slots (Redis: MOVED), from which clients with `balance: by-key` learn them',
  ),
  heartbeat: duration(
    '50ms',
    'Interval at which nodes report, the coordinator sends the configuration, and unconfirmed messages are repeated',
  ),
  goneAfter: duration(
    '2s',
    'Silence after which the coordinator considers a node gone, and others take over its slots',
    { unlimited: true },
  ),
} as const;
