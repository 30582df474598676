/** The bandwidth that messages use, under the names of `sim/world/wire/transfers.ts`, and the time of their transfer. */
import { sumOf } from '../../../kernel/collect.js';
import { SECOND } from '../../../kernel/time.js';
import { NETWORK } from '../../../sim/world/wire/sizes.js';
import type { Member } from './groups.js';
import type { Path } from './network.js';
import { added, atBusiest, NOWHERE, type Skew, type Spread, spreadOf, totalOf } from './spread.js';
import { resourceKeyOf, type Usage } from './visit.js';
import { type DemandPosition, use } from './walk.js';

export interface Hop {
  readonly from: Member;
  readonly to: Member;
  readonly path: Path;
}

/** Tallies one message from each node at the position to each of the `receivers`. */
export function useChannels(
  bytes: number,
  at: DemandPosition,
  hop: Hop,
  receivers: Spread,
  skew: Skew | undefined,
): void {
  const { sender, pair, receiver, links } = channelsOf(hop);
  const senders = totalOf(at.spread, hop.from.nodes);
  const copies = totalOf(receivers, hop.to.nodes);
  const carry = (channel: Channel, spread: Spread, times: number, busiest?: Skew) => {
    if (channel.capacity < Infinity)
      use(
        { ...at, spread: added(NOWHERE, spread, times), busiest },
        { ...channel, unit: 'bytes', each: bytes, isChannel: true },
      );
  };
  carry(sender, at.spread, copies, at.busiest);
  carry(pair, at.spread, atBusiest(receivers, hop.to.nodes), at.busiest);
  // If any node of a group sends to its peers, every node receives the same share.
  if (hop.from === hop.to && at.spread.any > 0 && receivers['every replica'] > 0)
    carry(receiver, spreadOf('any', 0), senders * copies);
  else carry(receiver, receivers, senders, skew);
  for (const { share, ...link } of links) carry(link, spreadOf('any', 0), senders * copies * share);
}

/**
 * The mean time in ns in which the narrowest channel of a hop carries a message. Under processor sharing, a transfer
 * gets the capacity that the `utilisations` leave, by `resourceKeyOf`.
 */
export function transferTime(bytes: number, hop: Hop, utilisations?: ReadonlyMap<string, number>): number {
  const { sender, pair, receiver, links } = channelsOf(hop);
  const timeOn = (channel: Channel) =>
    ((bytes / channel.capacity) * SECOND) / (1 - (utilisations?.get(resourceKeyOf(channel)) ?? 0));
  const time = Math.max(timeOn(sender), timeOn(pair), timeOn(receiver));
  return time + sumOf(links, (link) => link.share * Math.max(0, timeOn(link) - time));
}

type Channel = Pick<Usage, 'group' | 'resource' | 'capacity' | 'per'>;

const channelsOf = ({ from, to, path }: Hop) => ({
  sender: cardOf(from, 'out'),
  pair: { group: from, resource: `link to ${to.name}`, capacity: path.bandwidth, per: 'link' } as const,
  receiver: cardOf(to, 'in'),
  links: path.links.map((link) => ({ ...link, group: from, per: 'group' }) as const),
});

const cardOf = (group: Member, direction: keyof typeof NETWORK): Channel => ({
  group,
  resource: NETWORK[direction],
  capacity: group.stated?.bandwidth?.[direction] ?? Infinity,
  per: 'node',
});
