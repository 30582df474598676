/**
 * Load balancing: chooses the member of a group to call.
 *
 * Each caller uses only its own observations. The algorithms that compare servers are in `model/balancing/`.
 */

import { hashOf, mix } from '../../kernel/hash.js';
import type { Json } from '../../kernel/json.js';
import type { Duration, Instant } from '../../kernel/time.js';
import type { Variant } from '../../language/variants.js';
import { leastConnections, peakEwma } from '../../model/balancing/least.js';
import type { Candidate, Picker } from '../../model/balancing/picker.js';
import { powerOfChoices } from '../../model/balancing/random.js';
import { smoothWeighted } from '../../model/balancing/round-robin.js';
import type { DeclareEpisode } from '../../model/episode.js';
import type { NodeId, RequestSpec } from '../../model/message.js';
import type { Router } from '../../model/model.js';
import type { Balance, Cause, PrimaryBalance } from '../../model/policy.js';

export const BALANCES: readonly Variant[] = [
  {
    name: 'sticky',
    about:
      'Keeps sending requests to the node that responded last. Moves to the next node after a failure, and follows redirects. With a `connection`, it chooses a node at random for each new connection, as a Kubernetes Service does.',
    example: 'sticky',
    arguments: {},
  },
  {
    name: 'pinned',
    about: 'Each caller always sends its requests to the same node.',
    example: 'pinned',
    arguments: {},
  },
  {
    name: 'in-order',
    about: 'Sends each operation to the first node of the group. Retries go to the other nodes in order.',
    example: 'in-order',
    arguments: {},
  },
  {
    name: 'pick-first',
    about:
      'Sends all requests and retries to the first node that accepts a connection, as in gRPC. Moves to another node only when a connection is refused.',
    example: 'pick-first',
    arguments: {},
  },
  { name: 'random', about: 'Chooses a node at random.', example: 'random', arguments: {} },
  {
    name: 'round-robin',
    about:
      'Uses each node in turn, and spreads retries over the other nodes. After a redirect, later operations of the same type (such as writes) go directly to the new node until it fails.',
    example: 'round-robin',
    arguments: {},
  },
  {
    name: 'weighted',
    about: 'Uses the nodes in turn, in proportion to their weights.',
    example: 'weighted(5, 1, 1)',
    arguments: { weights: { kind: 'counts' } },
  },
  {
    name: 'penalties',
    about:
      'Weighted round robin, as in undici’s BalancedPool. A connection error lowers a node’s weight by `penalty`, and each new connection raises it again. Connections close after they have been unused for the duration `idle`.',
    example: 'penalties(100, 15)',
    arguments: {
      weight: { kind: 'count', default: '100', positive: true },
      penalty: { kind: 'count', default: '15' },
      idle: { kind: 'duration', default: '4s', unlimited: true },
    },
  },
  {
    name: 'least-connections',
    about:
      'Chooses the node with the fewest pending requests from this caller. A node that fails quickly therefore attracts requests, unless `eject` or `reconnect` excludes it. A retry goes to the least loaded of the other nodes.',
    example: 'least-connections',
    arguments: {},
  },
  {
    name: 'power-of-d',
    about:
      'Samples the given number of nodes at random, and chooses the node with the fewest pending requests from this caller.',
    example: 'power-of-d(2)',
    arguments: { of: { kind: 'count', default: '2', positive: true, max: 10_000 } },
  },
  {
    name: 'peak-ewma',
    about:
      'Chooses the node with the lowest product of latency and pending requests. The latency is a moving average with the time constant `decay`.',
    example: 'peak-ewma(decay=10s)',
    arguments: { decay: { kind: 'duration', default: '10s', positive: true } },
  },
  {
    name: 'hash',
    about: 'Hashes the key, so that the same key always goes to the same node.',
    example: 'hash',
    arguments: {},
  },
  {
    name: 'by-key',
    about:
      'Chooses the owner of the key according to the caller’s routing table. Requires a model with a router.',
    example: 'by-key',
    arguments: {},
  },
  {
    name: 'primary',
    about:
      'Sends all requests to the primary. After a promotion, the caller keeps using the old primary for the duration `failoverDelay`, as with a cached DNS record. A write that reaches any other node fails immediately and has no effect. Requires a model with a primary.',
    example: 'primary(failoverDelay=5s)',
    arguments: { failoverDelay: { kind: 'duration', default: '0s' } },
  },
  {
    name: 'read-replicas',
    about:
      'Sends writes to the primary, as `primary` does, and sends reads to the other nodes in turn. If a replica refuses the connection, the read goes to another replica, or to the primary if none is left, without counting as a retry. A replica that stops responding is skipped for 1 s at first, and for up to 8 s if it stays silent.',
    example: 'read-replicas(failoverDelay=5s)',
    arguments: { failoverDelay: { kind: 'duration', default: '0s' } },
  },
];

/** Chooses members, and learns from the outcomes of requests. */
export interface Balancer {
  pick(request: RequestSpec): NodeId;
  /** Chooses the member for a retry, for algorithms that apply only to first attempts (round robin, keys). */
  next?(member: NodeId, request: RequestSpec): NodeId;
  /** Chooses the best of the allowed members, for a retry if `pick` keeps returning a member that was tried. */
  among?(isAllowed: (member: NodeId) => boolean): NodeId | undefined;
  sent?(to: NodeId): void;
  /** Called when an attempt ends. `latency` is `undefined` if the attempt did not succeed. */
  ended?(by: NodeId, latency: Duration | undefined, now: Instant): void;
  /** Called for each redirect. If it returns false, the attempt fails because `from` is not the primary. */
  follows?(from: NodeId, to: NodeId | undefined, request: RequestSpec, sentAt: Instant): boolean;
  /** Called when a redirect names this member as the target of the request. */
  named?(member: NodeId, request: RequestSpec): void;
  /** Called when the member has responded successfully. */
  prefer?(member: NodeId): void;
  /** Called when the member has failed or has not responded. */
  avoid?(member: NodeId): void;
  /** Chooses the member for an operation's first retry or hedge. Omitted if `next` makes that choice. */
  second?(first: NodeId): NodeId;
  /**
   * Called when an attempt fails. If it returns another member, the request is resent there without counting as a
   * retry.
   */
  failed?(member: NodeId, cause: Cause, request: RequestSpec, sentAt: Instant): NodeId | undefined;
  /** Whether the caller knows that no member accepts connections. */
  isDown?(): boolean;
  /** Whether the balancer's choice for a retry is used even if that member has already been tried. */
  readonly isFinal?: true;
  /** Receives the routing information that a redirect carries in its `routing` field. */
  learned?(routing: Json): void;
}

export interface BalancePort {
  readonly members: readonly NodeId[];
  /** Index of the caller in its group, so that callers start with different members. */
  readonly place: number;
  readonly uniform: () => number;
  readonly router: () => Router;
  readonly now: () => Instant;
  /** A number that grows with the distance of a member from the caller. */
  readonly rankOf: (member: NodeId, level: 'zone' | 'region') => number;
  /** The name of the callee's group, and the way to declare an episode of the caller. */
  readonly group?: string;
  readonly episode?: DeclareEpisode;
}

/** Returns the member that follows `member` in the list. Retries use this order. */
export const memberAfter = (members: readonly NodeId[], member: NodeId): NodeId =>
  members[(positionOf(members, member) + 1) % members.length]!;

/** The nodes of a whole group have consecutive ids, so most lists need no search. */
export function positionOf(members: readonly NodeId[], member: NodeId): number {
  const offset = member - members[0]!;
  return offset >= 0 && members[offset] === member ? offset : members.indexOf(member);
}

export function createBalancer(data: Exclude<Balance, PrimaryBalance>, port: BalancePort): Balancer {
  const { members, place, uniform } = port;
  const next = (member: NodeId): NodeId => memberAfter(members, member);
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
      return roundRobin(members, place);
    case 'weighted': {
      const picker = smoothWeighted(serversOf(members, data.weights));
      return { pick: () => picker.pick(always)!.id };
    }
    case 'least-connections': {
      // The first member in the list wins a tie, so each caller starts the list at a different member.
      const start = place % members.length;
      return byLoad([...members.slice(start), ...members.slice(0, start)], leastConnections);
    }
    case 'power-of-d':
      return byLoad(members, (all) => powerOfChoices(all, Math.min(data.of, all.length), 'first', uniform));
    case 'peak-ewma':
      return byLoad(members, (all) => peakEwma(all, data.decay, port.now));
    case 'hash':
      return { pick: ({ key }) => members[placeOfKey(key, members.length)]!, next };
    case 'by-key': {
      let router = port.router();
      return {
        pick: (request) => router.nodeFor(request),
        next,
        learned(routing) {
          router = router.learn(routing);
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
      if (contact === member) contact = memberAfter(members, member);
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
      current = isConnected && member !== members[0] ? members[0]! : memberAfter(members, member);
      isConnected = false;
    },
  };
}

/**
 * Round robin. After a redirect to a leader, later requests for the same type of operation go directly to that leader.
 */
function roundRobin(members: readonly NodeId[], place: number): Balancer {
  let leaders: Map<string, NodeId> | undefined;
  let turn = place;
  let second = place;
  return {
    pick: (request) => leaders?.get(request.f) ?? members[turn++ % members.length]!,
    // Vary the retry target. Otherwise the next member in the list would get all the load of a member that is down.
    second: (first) =>
      members[(positionOf(members, first) + 1 + (second++ % (members.length - 1))) % members.length]!,
    next: (member) => memberAfter(members, member),
    named(member, { f }) {
      leaders = (leaders ?? new Map()).set(f, member);
    },
    avoid(member) {
      if (leaders !== undefined) for (const [f, leader] of leaders) if (leader === member) leaders.delete(f);
    },
  };
}

interface Server extends Candidate {
  readonly id: NodeId;
}

const always = (): boolean => true;

/** Pairs each member with a weight. The list of weights repeats if it is shorter than the list of members. */
const serversOf = (members: readonly NodeId[], weights: readonly number[]): Server[] =>
  members.map((id, index) => ({ id, index, weight: weights[index % weights.length]!, load: 0, penalty: 0 }));

/** Builds a load-aware balancer. The load of a member is the number of this caller's pending requests to it. */
function byLoad(
  members: readonly NodeId[],
  create: (servers: readonly Server[]) => Picker<Server>,
): Balancer {
  const servers = serversOf(members, [1]);
  const byId = new Map(servers.map((server) => [server.id, server]));
  const picker = create(servers);
  /** The server that was picked last, as long as no request has been sent to it. */
  let unused: Server | undefined;
  return {
    pick() {
      // If the previous pick was not used, the caller rejected it. Move that member behind others with the same load.
      if (unused !== undefined) picker.loadChanged?.(unused);
      unused = picker.pick(always)!;
      return unused.id;
    },
    among: (isAllowed) => picker.pick(({ id }) => isAllowed(id))?.id,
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

/** The remainder of a key's hash. The quotient of a number below 2^52 is exact, and `%` on such a number is a slow library call. */
export function placeOfKey(key: Json | undefined, places: number): number {
  const hash = mix(typeof key === 'number' ? key : hashOf(JSON.stringify(key ?? null)), 0);
  return (hash - Math.floor(hash / places) * places) | 0;
}

type Penalties = Extract<Balance, { readonly kind: 'penalties' }>;

/**
 * Weighted balancing in which connection errors lower a member's weight, as measured for undici's `BalancedPool`.
 *
 * Only a new connection raises a weight. A member that has recovered therefore receives little traffic until it needs
 * more connections. Members are picked by interleaved weighted round robin, as in Linux Virtual Server.
 */
function withPenalties({ weight, penalty, idle }: Penalties, members: readonly NodeId[], now: () => Instant) {
  const states = members.map((id) => ({ id, weight, connections: 0, inFlight: 0, usedAt: 0 }));
  const byId = new Map(states.map((state) => [state.id, state]));
  let turn = -1;
  let level = 0;
  const connected = (id: NodeId): void => {
    const state = byId.get(id);
    if (state === undefined || state.connections >= state.inFlight) return;
    state.connections++;
    state.weight = Math.min(weight, state.weight + penalty);
  };
  return {
    isFinal: true as const,
    /**
     * Picks the next member. Each round lowers a threshold and uses the members whose weight is at least that
     * threshold.
     */
    pick(): NodeId {
      for (;;) {
        turn = (turn + 1) % states.length;
        if (turn === 0) {
          const highest = states.reduce((most, state) => Math.max(most, state.weight), 1);
          level -= states.reduce((divisor, state) => gcd(divisor, state.weight), 0);
          if (level <= 0 || level > highest) level = highest;
        }
        if (states[turn]!.weight >= level) return states[turn]!.id;
      }
    },
    sent(id: NodeId): void {
      const state = byId.get(id);
      if (state !== undefined && state.inFlight++ === 0 && now() - state.usedAt >= idle)
        state.connections = 0;
    },
    ended(id: NodeId): void {
      const state = byId.get(id);
      if (state === undefined) return;
      state.inFlight--;
      state.usedAt = now();
    },
    prefer: connected,
    failed(id: NodeId, cause: Cause): undefined {
      if (cause !== 'refused') connected(id);
      const state = byId.get(id);
      if (state === undefined || (cause !== 'refused' && cause !== 'reset')) return;
      state.connections = cause === 'refused' ? 0 : state.connections - 1;
      state.weight = Math.max(1, state.weight - penalty);
    },
  };
}

const gcd = (a: number, b: number): number => (b === 0 ? a : gcd(b, a % b));
