/** Properties of network links. Used by the network's defaults, link overrides and the fault `degrade`. */
import type * as z from 'zod';
import { distribution } from '../distributions/field.js';
import { type Distribution, printDistribution } from '../distributions/index.js';
import { field } from '../field.js';
import type { Outside } from '../outside.js';
import { notation } from '../quantity-format.js';

export interface Link {
  /** One-way latency in ns. */
  readonly latency: Distribution;
  readonly loss: number;
  readonly duplicate: number;
  /** Share of messages whose content is altered. */
  readonly corrupt: number;
  /** If true, corrupted messages are dropped on arrival. If false, they are delivered with their altered content. */
  readonly checksum: boolean;
  /** With `fifo`, messages from one sender to one receiver arrive in the order in which they were sent. */
  readonly order: 'any' | 'fifo';
  /** Bytes per second, or `Infinity` for no limit. Messages queue for the link. */
  readonly bandwidth: number;
}

export const linkFields = (outside: Outside) => ({
  latency: distribution('duration', 'The one-way latency of each message.', outside),
  loss: field({ is: 'ratio', about: 'The share of messages that are lost.' }),
  duplicate: field({ is: 'ratio', about: 'The share of messages that arrive twice.' }),
  corrupt: field({ is: 'ratio', about: 'The share of messages that are corrupted in transit.' }),
  checksum: field({
    is: 'flag',
    about: 'Whether corrupted messages are dropped on arrival. With false, they are delivered corrupted.',
  }),
  order: field({
    is: 'name',
    options: ['any', 'fifo'],
    about:
      'The delivery order of messages. With fifo, messages from one node to another arrive in the order in which they were sent. With any, they may be reordered.',
  }),
  bandwidth: field({
    is: 'bandwidth',
    positive: true,
    about:
      'The bandwidth from one node to one other node. Every pair has its own. For a limit on all traffic of a node, set `bandwidth` in its group.',
  }),
});

type Loose<F extends Readonly<Record<string, z.ZodType>>> = { readonly [K in keyof F]: z.ZodOptional<F[K]> };

/** The fields of a link, with every field optional. */
export const optionalLinkFields = (outside: Outside): Loose<ReturnType<typeof linkFields>> =>
  Object.fromEntries(
    Object.entries(linkFields(outside)).map(([key, field]) => [key, field.optional()]),
  ) as Loose<ReturnType<typeof linkFields>>;

export const LINK_DEFAULTS = {
  latency: '1ms',
  loss: '0%',
  duplicate: '0%',
  corrupt: '0%',
  checksum: true,
  order: 'any',
  bandwidth: 'unlimited',
} as const;

export const LINK_KEYS = Object.keys(LINK_DEFAULTS) as readonly (keyof Link)[];

/** Formats the properties of a link in scenario notation, omitting undefined properties. */
export function printLink(link: Partial<Link>): { readonly [key in keyof Link]?: string | boolean } {
  const { latency, loss, duplicate, corrupt, checksum, order, bandwidth } = link;
  const ratio = (value: number | undefined) => (value === undefined ? undefined : notation('ratio', value));
  const printed = {
    latency: latency && printDistribution(latency),
    loss: ratio(loss),
    duplicate: ratio(duplicate),
    corrupt: ratio(corrupt),
    checksum,
    order,
    bandwidth: bandwidth === undefined ? undefined : notation('bandwidth', bandwidth),
  };
  return Object.fromEntries(Object.entries(printed).filter(([, value]) => value !== undefined));
}
