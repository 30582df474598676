/** Properties of network links. Used by the network's defaults, link overrides and the fault `degrade`. */
import type { Change } from '../../model/change.js';
import { distribution } from '../distributions/setting.js';
import { type Mapping, printSettings } from '../print-settings.js';
import { estimable, type Settings, settings, type ValuesOf } from '../setting.js';

/** A large transfer is slow even on an idle link. */
export const MORE_BANDWIDTH: Change = { role: 'hardware', to: 'more', against: ['overload', 'latency'] };

export const LINK = settings({
  latency: estimable({
    ...distribution('duration', 'The one-way latency of each message.'),
    default: '1ms',
    changes: [{ role: 'environment', to: 'less', against: ['latency'] }],
    compiles: true,
  }),
  loss: estimable({
    kind: 'ratio',
    default: '0%',
    compiles: true,
    doc: 'The share of messages that are lost. A lost request or response is not sent again, so its caller times out. For the loss that TCP repairs, use `packetLoss`.',
  }),
  packetLoss: {
    kind: 'ratio',
    default: '0%',
    doc: 'The share of packets that are lost. TCP sends them again, which delays a message by a round trip, or by 200 ms more if its last or only packet is lost. Datagrams are lost for good.',
  },
  duplicate: { kind: 'ratio', default: '0%', doc: 'The share of messages that arrive twice.' },
  corrupt: {
    kind: 'ratio',
    default: '0%',
    doc: 'The share of messages that are corrupted in transit.',
  },
  checksum: estimable({
    kind: 'flag',
    default: true,
    compiles: true,
    doc: 'Whether corrupted messages are dropped on arrival. With false, they are delivered corrupted.',
  }),
  order: estimable({
    kind: 'choice',
    options: ['any', 'fifo'],
    default: 'any',
    doc: 'The delivery order of messages. With fifo, messages from one node to another arrive in the order in which they were sent. With any, they may be reordered.',
  }),
  bandwidth: estimable({
    kind: 'bandwidth',
    positive: true,
    default: 'unlimited',
    changes: [MORE_BANDWIDTH],
    doc: 'The bandwidth from one node to one other node. Every pair has its own. For a limit on all traffic of a node, set `bandwidth` in its group.',
  }),
});

/** The latency is in ns, and the bandwidth in bytes per second. */
export interface Link extends ValuesOf<typeof LINK> {}

type Overriding<S extends Settings> = {
  readonly [K in keyof S]: Omit<S[K], 'default'> & { readonly optional: true };
};

/** The keys with which a rule or a fault overrides some properties of a link. */
export const LINK_OVERRIDES = Object.fromEntries(
  Object.entries(LINK).map(([key, { default: _, ...setting }]) => [key, { ...setting, optional: true }]),
) as Overriding<typeof LINK>;

export const LINK_KEYS = Object.keys(LINK) as readonly (keyof Link)[];

/** Formats the properties of a link in scenario notation, also those that have their defaults. */
export const printLink = (link: Partial<Link>): Mapping => printSettings(LINK_OVERRIDES, link);
