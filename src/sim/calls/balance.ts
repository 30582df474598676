/**
 * Load balancing: chooses the member of a group to call.
 *
 * Each caller uses only its own observations. The algorithms that compare servers are in `model/balancing/`.
 */
import type { Json } from '../../kernel/json.js';
import type { Duration, Instant } from '../../kernel/time.js';
import type { Variant } from '../../language/variants.js';
import { leastConnections, peakEwma } from '../../model/balancing/least.js';
import type { Candidate, Picker } from '../../model/balancing/picker.js';
import { powerOfChoices } from '../../model/balancing/random.js';
import { smoothWeighted } from '../../model/balancing/round-robin.js';
import type { NodeId, RequestSpec } from '../../model/message.js';
import type { Router } from '../../model/model.js';
import type { Balance, Cause } from '../../model/policy.js';
import { hashOf, mix } from './identity.js';
import { withPenalties } from './penalties.js';

export const BALANCES: readonly Variant[] = [
  {
    name: 'sticky',
    about: 'The member that answered last; if it fails, the next one, or the one that it redirects to.',
    example: 'sticky',
    arguments: {},
  },
  {
    name: 'pinned',
    about: 'Each caller always uses the same member.',
    example: 'pinned',
    arguments: {},
  },
  {
    name: 'in-order',
    about: 'The first member; the others only if it does not answer.',
    example: 'in-order',
    arguments: {},
  },
  {
    name: 'pick-first',
    about:
      'As in gRPC: the first member that accepts a connection, for all requests and retries, until it refuses one.',
    example: 'pick-first',
    arguments: {},
  },
  { name: 'random', about: 'Any.', example: 'random', arguments: {} },
  {
    name: 'round-robin',
    about:
      'Each in turn; retries are spread over the other members. Operations that are redirected go to the member that was named, until that one fails.',
    example: 'round-robin',
    arguments: {},
  },
  {
    name: 'weighted',
    about: 'All members in turn, in proportion to their weights.',
    example: 'weighted(5, 1, 1)',
    arguments: { weights: { is: 'counts' } },
  },
  {
    name: 'penalties',
    about:
      'As the BalancedPool of undici: in turn by weight. A connection error costs a member penalty, and only a new connection returns it. Connections close after idle without a request.',
    example: 'penalties(100, 15)',
    arguments: {
      weight: { is: 'count', byDefault: '100', positive: true },
      penalty: { is: 'count', byDefault: '15' },
      idle: { is: 'duration', byDefault: '4s', unlimited: true },
    },
  },
  {
    name: 'least-connections',
    about: 'The member with the fewest pending requests of this caller.',
    example: 'least-connections',
    arguments: {},
  },
  {
    name: 'power-of-d',
    about: 'Of this many random members, the one with the fewest pending requests of this caller.',
    example: 'power-of-d(2)',
    arguments: { of: { is: 'count', byDefault: '2', positive: true, max: 10_000 } },
  },
  {
    name: 'peak-ewma',
    about:
      'The member with the lowest product of latency, as a moving average over decay, and pending requests.',
    example: 'peak-ewma(decay=10s)',
    arguments: { decay: { is: 'duration', byDefault: '10s', positive: true } },
  },
  { name: 'hash', about: 'The same member for the same key.', example: 'hash', arguments: {} },
  {
    name: 'by-key',
    about: 'The owner of the key, as far as the caller knows it: only for models with a router.',
    example: 'by-key',
    arguments: {},
  },
];

/** Chooses members, and learns from the outcomes of requests. */
export interface Balancer {
  pick(request: RequestSpec): NodeId;
  /** The member for a retry, if not chosen like the first: round robin and keys apply only to first attempts. */
  next?(member: NodeId): NodeId;
  sent?(to: NodeId): void;
  /** `latency`: `undefined` without an answer. */
  ended?(by: NodeId, latency: Duration | undefined, now: Instant): void;
  /** A redirect named the member for this operation. */
  named?(member: NodeId, request: RequestSpec): void;
  /** The member answered. */
  prefer?(member: NodeId): void;
  /** The member did not answer. */
  avoid?(member: NodeId): void;
  /** The member for the second request of an operation, if not that of `next`. */
  second?(first: NodeId): NodeId;
  /** An attempt failed. May return another member, which gets the request as part of the same attempt. */
  failed?(member: NodeId, cause: Cause, request: RequestSpec): NodeId | undefined;
  /** Whether the caller knows that no member accepts connections. */
  isDown?(): boolean;
  /** Whether its choice for a retry stands, even if that member was already asked. */
  readonly isFinal?: true;
  /** The `news` of a redirect, for routers. */
  learned?(news: Json): void;
}

export interface BalancePort {
  readonly members: readonly NodeId[];
  /** Index of the caller in its group, so that callers start with different members. */
  readonly place: number;
  readonly uniform: () => number;
  readonly router: () => Router;
  readonly now: () => Instant;
}

/** The next member in order, for a retry. */
export const after = (members: readonly NodeId[], member: NodeId): NodeId =>
  members[(members.indexOf(member) + 1) % members.length]!;

export function createBalancer(data: Balance, port: BalancePort): Balancer {
  const { members, place, uniform } = port;
  const next = (member: NodeId): NodeId => after(members, member);
  const any = (): NodeId => members[Math.floor(uniform() * members.length)]!;
  switch (data.kind) {
    case 'sticky':
      return sticky(members, any());
    case 'pinned':
      return { pick: () => members[place % members.length]!, isFinal: true };
    case 'pick-first':
      return pickFirst(members);
    case 'penalties':
      return withPenalties(data, members, port.now);
    case 'in-order':
      return { pick: () => members[0]!, next };
    case 'random':
      return { pick: any };
    case 'round-robin':
      return inTurn(members, place);
    case 'weighted': {
      const picker = smoothWeighted(serversOf(members, data.weights));
      return { pick: () => picker.pick(always)!.id };
    }
    case 'least-connections': {
      // Ties go to the first in this order, so callers start with different members.
      const start = place % members.length;
      return byLoad([...members.slice(start), ...members.slice(0, start)], leastConnections);
    }
    case 'power-of-d':
      return byLoad(members, (all) => powerOfChoices(all, Math.min(data.of, all.length), 'first', uniform));
    case 'peak-ewma':
      return byLoad(members, (all) => peakEwma(all, data.decay, port.now));
    case 'hash':
      return { pick: ({ key }) => members[placeOf(key) % members.length]!, next };
    case 'by-key': {
      let router = port.router();
      return {
        pick: (request) => router.whom(request),
        next,
        learned(news) {
          router = router.learn(news);
        },
      };
    }
  }
}

function sticky(members: readonly NodeId[], first: NodeId): Balancer {
  let contact = first;
  const prefer = (member: NodeId): void => {
    contact = member;
  };
  return {
    pick: () => contact,
    named: prefer,
    prefer,
    avoid(member) {
      if (contact === member) contact = after(members, member);
    },
  };
}

function pickFirst(members: readonly NodeId[]): Balancer {
  let current = members[0]!;
  let isConnected = false;
  return {
    isFinal: true,
    pick: () => current,
    prefer(member) {
      if (!isConnected) current = member;
      isConnected = true;
    },
    failed(member, cause) {
      if (cause !== 'refused' || member !== current) return;
      // After a lost connection, the search starts at the top of the list.
      current = isConnected && member !== members[0] ? members[0]! : after(members, member);
      isConnected = false;
    },
  };
}

/** A group with a leader redirects writes to it, and perhaps reads: each operation follows its own redirects. */
function inTurn(members: readonly NodeId[], place: number): Balancer {
  const leaders = new Map<string, NodeId>();
  let turn = place;
  let second = place;
  return {
    pick: ({ f }) => (leaders.size === 0 ? undefined : leaders.get(f)) ?? members[turn++ % members.length]!,
    // Not always the neighbour, which would get the whole share of a member that is down.
    second: (first) =>
      members[(members.indexOf(first) + 1 + (second++ % (members.length - 1))) % members.length]!,
    next: (member) => after(members, member),
    named: (member, { f }) => void leaders.set(f, member),
    avoid(member) {
      for (const [f, leader] of leaders) if (leader === member) leaders.delete(f);
    },
  };
}

interface Server extends Candidate {
  readonly id: NodeId;
}

const always = (): boolean => true;

/** The weights repeat if there are more members. */
const serversOf = (members: readonly NodeId[], weights: readonly number[]): Server[] =>
  members.map((id, index) => ({ id, index, weight: weights[index % weights.length]!, load: 0, penalty: 0 }));

/** Uses an algorithm for which the load of a member is the number of this caller's pending requests to it. */
function byLoad(
  members: readonly NodeId[],
  create: (servers: readonly Server[]) => Picker<Server>,
): Balancer {
  const servers = serversOf(members, [1]);
  const byId = new Map(servers.map((server) => [server.id, server]));
  const picker = create(servers);
  /** The last pick, until a request is sent. */
  let unused: Server | undefined;
  return {
    pick() {
      // A caller that picks again has rejected that member: it goes behind those with the same load.
      if (unused !== undefined) picker.loadChanged?.(unused);
      unused = picker.pick(always)!;
      return unused.id;
    },
    sent(to) {
      unused = undefined;
      const server = byId.get(to);
      if (server === undefined) return;
      server.load++;
      picker.loadChanged?.(server);
    },
    ended(by, latency) {
      const server = byId.get(by);
      if (server === undefined) return;
      server.load--;
      picker.loadChanged?.(server);
      if (latency !== undefined) picker.attemptEnded?.(server, latency);
    },
  };
}

const placeOf = (key: Json | undefined): number =>
  mix(typeof key === 'number' ? key : hashOf(JSON.stringify(key ?? null)), 0);
