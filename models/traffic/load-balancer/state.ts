/** Creates the initial state of a load balancer, in which all servers are healthy. */
import {
  type Connection,
  type Duration,
  type NodeId,
  type Policy,
  type Request,
  rankByPlace,
  SECOND,
  type Ticket,
  tiersByRank,
} from '../../../src/model/index.js';
import { changesSize } from '../../kit/changing.js';
import { isHaproxy, isNginx } from '../../kit/proxy-versions.js';
import { waitsForOne } from './choose.js';
import { listedOf, resizeSlots, rotationOf } from './endpoints.js';
import { isHash } from './params.js';
import { groupOf } from './pick.js';
import { createQueue } from './queue.js';
import { shareOut } from './rotation.js';
import type { Ctx, Job, Level, Server, Slots, State } from './types.js';

export function createState(ctx: Ctx): State {
  const { timeout, checkTimeout, checkInterval } = ctx.params;
  const weights = weightsOf(ctx);
  const byLevel = levelsOf(ctx).map((ids, level) =>
    ids.map((id) => createServer(id, level, weights.get(id) ?? 1, ctx)),
  );
  const known = new Map(byLevel.flat().map((server) => [server.id, server]));
  const request = { ...policyOf(timeout, ctx), connection: connectionOf(ctx) };
  const state: State = {
    slots: openSlots([...known.keys()], ctx),
    known,
    servers: listedOf(known),
    levels: byLevel.map((servers): Level => ({ usable: 0, share: 0, ...rotationOf(servers, ctx) })),
    queue: createQueue(),
    places: new Map(),
    nextPlace: 0,
    bindings: new Map(),
    attempts: 0,
    panic: false,
    checkError: undefined,
    policies: {
      request,
      name: { ...request, balance: { kind: balanceWithinName(ctx) } },
      // The balancer only copies the frames of an open session.
      tunnel: policyOf(Infinity, ctx),
      check: policyOf(checkTimeout === Infinity ? checkInterval : checkTimeout, ctx),
    },
  };
  shareOut(state, ctx);
  resizeSlots(state, ctx);
  return state;
}

function openSlots(ids: readonly NodeId[], ctx: Ctx): Slots | undefined {
  const { maxConnections, upstream: servers, backup, balancePer: per } = ctx.params;
  if (maxConnections === Infinity) return undefined;
  const isByServer = waitsForOne(ctx.params) || per !== 'request';
  const regular = Math.max(1, servers.filter((id) => !backup.includes(id)).length);
  const isPerServer = isByServer || changesSize(ids, ctx);
  const meter = ctx.meter({
    name: 'connection slots',
    capacity: maxConnections * (isPerServer ? 1 : regular),
  });
  return { meter, isByServer, divisor: 1, taken: 0, waiting: 0 };
}

export const createJob = (request: Request, client: Job['client'], ticket: Ticket | undefined): Job => ({
  request,
  client,
  ticket,
  server: undefined,
  since: 0,
  tried: [],
  result: undefined,
});

/** The call policy is pinned, so that a redirect does not divert later requests from the selected server. */
const policyOf = (timeout: Duration, { params: { resolve } }: Ctx): Partial<Policy> => ({
  timeout,
  balance: { kind: 'pinned' },
  ...(resolve !== 'ttl' && {
    resolve:
      resolve === 'once'
        ? { kind: 'once' }
        : { kind: 'every', interval: SECOND, negative: SECOND, hold: 30 * SECOND, cached: false },
  }),
});

/** A server of HAProxy has one address. nginx puts a name on its ring as a whole, and uses its addresses in turn. */
function balanceWithinName({ params }: Ctx) {
  const { like, balance, balancePer } = params;
  if (isHaproxy(like) || balancePer !== 'request') return 'pinned';
  return !isHash(params) || (isNginx(like) && balance === 'consistent-hash') ? 'round-robin' : 'pinned';
}

/** A handshake with a server takes a round trip. A policy under `calls` can give it further costs. */
function connectionOf({ params: { connections, connectTimeout } }: Ctx): Connection {
  if (connections === 'open') return { kind: 'none' };
  return {
    kind: 'tcp',
    idle: connections === 'close' ? 0 : Infinity,
    min: 0,
    streams: 1,
    maxAge: Infinity,
    connectTimeout,
    heartbeat: Infinity,
    heartbeatTimeout: Infinity,
    roundTrips: 1,
    cpu: 0,
    memory: 0,
    callerCpu: 0,
    hint: false,
    closeOnError: false,
    maxIdle: Infinity,
    single: false,
    keepTrying: false,
    loginTimeout: Infinity,
    capPause: false,
    validateAfter: Infinity,
    validationTimeout: Infinity,
  };
}

/** Groups the servers into priority levels: first the local servers, then the other upstream servers, then the backups. */
function levelsOf(ctx: Ctx): readonly (readonly NodeId[])[] {
  const { upstream: servers, local, backup, backups } = ctx.params;
  const spare =
    backups === 'all' ? [backup] : backups === 'first' ? backup.map((id) => [id]) : byGroup(backup, ctx);
  const levels = [
    local,
    ...byDistance(
      servers.filter((id) => !backup.includes(id)),
      ctx,
    ),
    ...spare,
  ];
  const seen = new Set<NodeId>();
  return levels
    .map((ids) => ids.filter((id) => !seen.has(id) && seen.add(id)))
    .filter((ids) => ids.length > 0);
}

function byDistance(ids: readonly NodeId[], ctx: Ctx): readonly (readonly NodeId[])[] {
  const { prefer } = ctx.params;
  const control = ctx.controlPlane();
  const own = control.placeOf(ctx.self);
  if (prefer === 'none' || own === undefined) return [ids];
  return tiersByRank(ids, (id) =>
    rankByPlace(own, control.placeOf(id), prefer, control.distance(ctx.self, id)),
  );
}

function weightsOf(ctx: Ctx): ReadonlyMap<NodeId, number | undefined> {
  const { upstream: servers, backup, weights } = ctx.params;
  const groups = byGroup(servers, ctx);
  if (groups.length > 1 && groups.length === weights.length)
    return new Map(groups.flatMap((ids, i) => ids.map((id) => [id, weights[i]])));
  return new Map([...new Set([...servers, ...backup])].map((id, i) => [id, weights[i]]));
}

function byGroup(ids: readonly NodeId[], ctx: Ctx): readonly (readonly NodeId[])[] {
  const groups = ids.map((id) => groupOf(id, ctx));
  return [...new Set(groups)].map((group) => ids.filter((_, i) => groups[i] === group));
}

/**
 * HAProxy places a server by its id, which is its place in the configuration. The model lacks HAProxy's hash function, so
 * each seed draws one, through an address that all balancers of these servers share.
 */
function addressOf(id: NodeId, ctx: Ctx): string {
  const { like, upstream, local, backup } = ctx.params;
  if (!isHaproxy(like)) return ctx.address(id);
  const listed = [...upstream, ...local, ...backup];
  return `${ctx.address(Math.min(...listed))} ${listed.indexOf(id)}`;
}

const createServer = (id: NodeId, level: number, weight: number, ctx: Ctx): Server => ({
  id,
  level,
  index: 0,
  listed: ctx.controlPlane().isListed(id),
  isName: ctx.controlPlane().isName(id),
  isChecked: false,
  weight: 0,
  load: 0,
  active: 0,
  limit: ctx.params.maxConnections,
  attempts: 0,
  fails: 0,
  queue: createQueue(),
  accepted: 0,
  reported: 0,
  name: ctx.name(id),
  address: addressOf(id, ctx),
  configured: weight,
  nominal: weight,
  penalty: 0,
  admin: 'enabled',
  passing: true,
  streak: 0,
  ejected: false,
  ejections: 0,
  returnedAt: 0,
  failedAt: -Infinity,
  checkedAt: -Infinity,
  up: ctx.controlPlane().isListed(id),
  warming: undefined,
});
