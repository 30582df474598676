/** Evaluates the demand of one request: it tallies what the request uses, and returns its time without queueing. */

import { makespan } from '../../../analysis/stats/makespan.js';
import { sumOf } from '../../../kernel/collect.js';
import { SECOND } from '../../../kernel/time.js';
import type { Affected, Demand, DemandNode, Load } from '../../../model/demand.js';
import type { Policy } from '../../../model/policy.js';
import { bytesPerEntry, waitingShareOf } from '../../../sim/pods/memory-use.js';
import { CORES, CPU_LIMIT, MEMORY, THREADS } from '../../../sim/pods/resources.js';
import { atLeast, type Fetched, meanFetched, mixed, type Progress } from './fetched-size.js';
import type { Member } from './groups.js';
import { HEAP, machineUse, quotaUse, throttledTime, usesOfWork } from './pods.js';
import { added, atBusiest, NOWHERE, type Skew, type Spread, spreadOf, totalOf } from './spread.js';
import {
  type Awaited,
  merged,
  NOTHING,
  type Outcome,
  resourceKeyOf,
  SLOWEST_CALL,
  type Usage,
  type Visit,
  withShare,
} from './visit.js';

const ROUNDING = 1e-9;
const PARTIAL_BATCHES = 'the extra work of batches that are not full';

/** A position in the demand of a visit. */
export interface DemandPosition {
  readonly visit: Visit;
  /** How often one request reaches this position. */
  readonly times: number;
  readonly spread: Spread;
  readonly busiest?: Skew | undefined;
  readonly items: number;
  /** Collects what the enclosing work waits for. */
  readonly awaited: Awaited;
  /** The probability that the last result is null. */
  readonly missing: number;
  /** Absent if the scenario has no sizes. */
  readonly fetched?: Fetched | undefined;
  /** Whether the position is within an `if missing` step. */
  readonly isAfterMiss?: boolean;
  /** Within a name service, the policy that the caller has for the name. */
  readonly policy?: Partial<Policy> | undefined;
  /** Whether the position is within a job, whose time is billed on each node that does a part of it. */
  readonly isInJob?: boolean;
  readonly system: Surroundings;
}

export interface Surroundings {
  member(name: string): Member;
  load(visit: Visit): Load;
  call(node: Extract<DemandNode, { kind: 'call' }>, at: DemandPosition): Outcome;
  push(node: Extract<DemandNode, { kind: 'push' }>, at: DemandPosition): void;
  replicate(node: Extract<DemandNode, { kind: 'replicate' }>, at: DemandPosition): void;
  fetch(at: DemandPosition): void;
  ignore(what: string, group: string, affects?: Affected): void;
  /** The time for which a request waits for a resource before it uses it. */
  waitFor(resource: Pick<Usage, 'group' | 'resource'>): number;
  /** Set only while the system is evaluated with the delays that an estimate leaves out. */
  readonly delays: { ofBatcher(servers: number, batches: Batches): number } | undefined;
}

/** The batches of one node. `size` is what they reach within their time limit, and `timeOf` is in ns. */
export interface Batches {
  readonly perNs: number;
  readonly size: number;
  readonly sizeMax: number;
  timeOf(size: number): number;
}

export function walk(node: Demand, at: DemandPosition): Outcome {
  if (node === false) return NOTHING;
  if (!('kind' in node)) return inOrder(flat(node), at);
  const { visit, system, times, items } = at;
  const { group, tally } = visit;
  switch (node.kind) {
    case 'use':
      return walkUse(node, at);
    case 'limit': {
      const { resource, perSecond: capacity, unit = 'requests', per = 'node', amount: each = 1 } = node;
      const isMovable = node.rejects && (per === 'node' || per === 'key at node');
      use(isMovable ? afterRejections(at, capacity) : at, { group, resource, capacity, unit, per, each });
      return NOTHING;
    }
    case 'wait':
      return { ...NOTHING, time: node.time + node.perItem * items };
    case 'call':
      return system.call(node, at);
    case 'push':
      system.push(node, at);
      return NOTHING;
    case 'times': {
      if (node.times <= 1) return oneOf([[node.times, node.each]], at);
      const inner = walk(node.each, { ...at, times: times * node.times });
      return { ...inner, time: inner.time * node.times };
    }
    case 'one of':
      return oneOf(node.ways, at);
    case 'together':
      return walkTogether(node, at);
    case 'later':
      walk(node.each, { ...at, awaited: [], isInJob: false });
      return NOTHING;
    case 'on':
      return walkOn(node, at);
    case 'job':
      return walkJob(node, at);
    case 'partitioned':
      return walk(node.each, { ...at, busiest: node.busiest });
    case 'batch':
      return walkBatch(node, at);
    case 'if':
      return node.last === 'failed' ? NOTHING : walkIfMissing(node, at);
    case 'answer':
      return { ...NOTHING, missing: node.missing, bytes: node.bytes, requestBytes: node.requestBytes };
    case 'end':
      return { ...NOTHING, going: 0, fails: node.fails ? 1 : 0 };
    case 'replicate':
      system.replicate(node, at);
      return NOTHING;
    case 'fetch':
      system.fetch(at);
      return NOTHING;
    case 'store':
      return walkStore(node, at);
    case 'cache':
      tally.caches.push({ ...node, times });
      return NOTHING;
    case 'needs':
      return {
        ...NOTHING,
        needs: [{ group: group.name, nodes: node.nodes, of: node.of ?? group.nodes, share: 1 }],
      };
    case 'ignores':
      if (times > 0) system.ignore(node.what, group.name, node.affects);
      return NOTHING;
  }
}

type NodeOf<Kind> = Extract<DemandNode, { kind: Kind }>;

function walkStore(node: NodeOf<'store'>, at: DemandPosition): Outcome {
  const { times, spread, items } = at;
  const { group, tally } = at.visit;
  tally.sums.push({
    group: group.name,
    what: 'stored',
    amount:
      Math.max(
        node.bytes + (node.perItem ?? 0) * items,
        (node.copies ?? 1) * at.visit.payload.bytes * items,
      ) *
      times *
      totalOf(spread, group.nodes),
  });
  tally.retention = node.retention;
  return NOTHING;
}

function walkUse(node: NodeOf<'use'>, at: DemandPosition): Outcome {
  const { visit, system, items } = at;
  const { group, tally } = visit;
  const tallied = () => tally.uses.length + tally.calls.length;
  const before = tallied();
  const waitsFor: Awaited = [];
  at.awaited.push(waitsFor);
  const inner = walk(node.during ?? false, { ...at, awaited: waitsFor });
  const time = node.time + (node.perItem ?? 0) * items + (node.rounds ?? 1) * inner.time;
  const owner = node.group === undefined ? group : system.member(node.group);
  const per = node.per ?? (owner === group ? 'node' : 'group');
  use(at, {
    group: owner,
    resource: node.resource,
    capacity: node.servers,
    unit: 'servers',
    per,
    each: time / SECOND,
    isHeld: tallied() > before,
    waitsFor,
    growsWith: node.growsWith,
  });
  const quota = node.resource === CORES ? quotaUse(owner, time) : [];
  const shared = node.resource === CORES ? machineUse(owner, time, (name) => system.member(name)) : [];
  for (const usage of [...quota, ...shared]) use(at, usage);
  for (const { group: pool, placed } of shared)
    if (placed === undefined && pool.nodes > 1) system.ignore('the uneven load of machines', pool.name);
  const waits = [node.resource, ...(quota.length > 0 ? [CPU_LIMIT] : [])];
  const stopped = quota.length > 0 ? throttledTime(owner, time) : 0;
  return {
    ...inner,
    time: time + stopped + sumOf(waits, (resource) => system.waitFor({ group: owner, resource })),
  };
}

/** Tallies what a request, record or job that stays for `time` ns uses of its node's limits. */
export function useLimits(at: DemandPosition, time: number): void {
  const { visit, system } = at;
  const { name, stated } = visit.group;
  const { memory, gc } = stated?.runtime ?? {};
  if (memory === undefined) return;
  const share = waitingShareOf(memory);
  const saved = share === 1 ? 0 : (1 - share) * system.waitFor({ group: visit.group, resource: THREADS });
  for (const usage of usesOfWork(visit.group, Math.max(0, time - saved), at.awaited, () =>
    system.load(visit).rate(),
  ))
    use({ ...at, awaited: [] }, usage);
  if (gc !== undefined && memory.perRequest > 0)
    system.ignore('the growth of the heap under load', name, { resources: [MEMORY] });
  if (bytesPerEntry(memory, visit.group.model!, stated!.params) > 0)
    system.ignore('the memory of the entries', name, { resources: gc ? [MEMORY, HEAP] : [MEMORY] });
  if (memory.leak !== undefined)
    system.ignore('the leak', name, { resources: gc ? [MEMORY, HEAP] : [MEMORY] });
}

function walkIfMissing({ each }: NodeOf<'if'>, at: DemandPosition): Outcome {
  const found = { ...at, missing: 0, isAfterMiss: true };
  const fetched = at.fetched && { ...at.fetched, found: at.fetched.missing };
  return oneOf([[at.missing, each]], { ...found, fetched }, found);
}

function walkOn(node: NodeOf<'on'>, at: DemandPosition): Outcome {
  const { group, source, tally } = at.visit;
  if (node.nodes === 'every replica' && group.nodes === 1) return NOTHING;
  if (node.nodes === 'key') noteRoughSpread(at, group);
  const spread = spreadOf(node.nodes, source.hottest);
  const outcome = walk(node.each, { ...at, spread, busiest: undefined });
  // The job counts this time for each node that runs it, but other nodes do this part.
  const moved = totalOf(spread, group.nodes) - totalOf(at.spread, group.nodes);
  if (at.isInJob)
    tally.sums.push({ group: group.name, what: 'jobTime', amount: at.times * moved * outcome.time });
  return { ...outcome, isAtPrimary: node.nodes === 'primary' && at.spread === at.visit.spread };
}

function walkJob(node: NodeOf<'job'>, at: DemandPosition): Outcome {
  const { group, tally } = at.visit;
  const outcome = walk(node.each, { ...at, isInJob: true });
  useLimits(at, outcome.time);
  const jobs = at.times * totalOf(at.spread, group.nodes);
  tally.sums.push(
    { group: group.name, what: 'jobs', amount: jobs },
    { group: group.name, what: 'jobTime', amount: jobs * outcome.time },
  );
  return outcome;
}

function walkTogether(node: NodeOf<'together'>, at: DemandPosition): Outcome {
  const listed = node.branches.map((branch) => walk(branch, at));
  const parts = listed.toSorted((a, b) => a.time - b.time);
  const { need = parts.length } = node;
  const awaited = parts.slice(0, need < 1 ? Math.ceil(need * parts.length) : need);
  if (at.times > 0 && awaited.length > 1) at.awaited.push(SLOWEST_CALL);
  // If only some branches must succeed, no single group is required.
  const needs =
    need === parts.length && (need > 1 || node.need === undefined) ? parts.flatMap((part) => part.needs) : [];
  const fetched = at.fetched && atLeast(at.fetched, Math.max(...awaited.map(meanFetched)));
  const outcome = { ...(awaited.at(-1) ?? NOTHING), going: 1, fetched, needs: merged(needs, Math.max) };
  if (node.limit === undefined) return outcome;
  const times = listed.flatMap(({ time }, i) => Array<number>(widthOf(node.branches[i]!, at)).fill(time));
  const time = makespan(times, node.limit);
  const delayed = outcome.ways?.map((way) => ({ ...way, time: way.time + time - outcome.time }));
  return { ...outcome, time, ...(delayed && { ways: delayed }) };
}

/** A branch that is only a call to every node of a group takes one worker for each node. */
function widthOf(branch: Demand, { system }: DemandPosition): number {
  const [only, ...others] = [branch].flat();
  const isCall = only && others.length === 0 && 'kind' in only && only.kind === 'call';
  return isCall && only.to === 'every' ? Math.ceil(system.member(only.group).nodes) : 1;
}

function walkBatch(node: NodeOf<'batch'>, at: DemandPosition): Outcome {
  const { visit, system, times, spread, items } = at;
  const { group, tally } = visit;
  const perNs = (system.load(visit).rate(visit.operation) * times * atBusiest(spread, group.nodes)) / SECOND;
  const wait = perNs === 0 ? 0 : Math.min(node.wait, (node.size - 1) / perNs);
  const uses = tally.uses.length;
  const calls = tally.calls.length;
  walk(node.each, { ...at, times: times / node.size, items: items * node.size });
  tally.batch = Math.max(tally.batch ?? 1, node.size);
  const batcher = flat(node.each).find((each) => each.kind === 'use');
  const ofSize = (size: number) => walk(node.each, { ...at, times: 0, items: items * size });
  const size = Math.round(1 + perNs * wait);
  const usual = ofSize(size);
  const batches = { perNs, size, sizeMax: node.size, timeOf: (count: number) => ofSize(count).time };
  const delay = batcher && system.delays?.ofBatcher(batcher.servers, batches);
  if (times > 0 && node.size > 1) {
    // A run measures the batcher itself, which is held throughout, as if its batches were full.
    const inner = tally.uses.slice(uses).filter(({ resource }) => resource !== batcher?.resource);
    const isFull = 1 + perNs * wait >= node.size * (1 - ROUNDING);
    system.ignore(PARTIAL_BATCHES, group.name, {
      resources: isFull ? [] : inner.map(({ resource }) => resource),
    });
    for (const { to } of isFull ? [] : tally.calls.slice(calls))
      system.ignore(PARTIAL_BATCHES, to.group.name, 'all');
  }
  return { ...usual, going: 1, time: usual.time + wait / 2 + (delay ?? 0) };
}

/** A sticky caller moves to the next node when it is rejected, so the limits of all nodes are available to it. */
function afterRejections(at: DemandPosition, capacity: number): DemandPosition {
  const { busiest, spread, times, visit, system } = at;
  if (busiest?.affinity !== 'sticky') return at;
  const { name, nodes } = visit.group;
  // The note also applies to a single node that needs a second one.
  const size = nodes === 1 && system.load(visit).rate() > capacity ? 2 : nodes;
  if (times > 0 && busiest(size) > 1 / size)
    system.ignore('the rejections that move a sticky caller to another node', name);
  return { ...at, spread: added(NOWHERE, spreadOf('any', 0), totalOf(spread, nodes)), busiest: undefined };
}

/** Reports that the keys are too few for the assumption that they fall evenly on the nodes of the group. */
export function noteRoughSpread(
  { visit, times, system }: DemandPosition,
  { name, nodes }: Member,
  hash?: Parameters<Load['keys']['spreadOver']>[1],
): void {
  if (times > 0 && visit.source.keys.spreadOver(nodes, hash).isRough)
    system.ignore('the uneven spread of keys over nodes', name, { resources: 'all' });
}

/** Tallies one use of a resource. Nothing waits for an unlimited resource. */
export function use(
  { visit, times, spread, busiest, awaited }: DemandPosition,
  usage: Omit<Usage, 'times' | 'spread'>,
): void {
  const share = usage.per === 'key' || usage.per === 'key at node' ? visit.source.hottest : 1;
  if (!(times > 0)) return;
  const isLimited = usage.capacity < Infinity;
  visit.tally[isLimited ? 'uses' : 'unlimited'].push({ ...usage, spread, busiest, times: times * share });
  if (isLimited) awaited.push(resourceKeyOf(usage));
}

const flat = (node: Demand): readonly DemandNode[] =>
  node === false ? [] : 'kind' in node ? [node] : node.flatMap(flat);

function inOrder(nodes: readonly DemandNode[], at: DemandPosition): Outcome {
  let all = NOTHING;
  const ended: (Progress & { share: number })[] = [];
  for (const [i, node] of nodes.entries()) {
    const { going } = all;
    const handler = handlerAfter(nodes, i, at);
    // If the preceding node is a condition, the failure handler applies only to the last step nested in it.
    const handled = handler && node.kind === 'if' ? { ...node, each: [node.each, handler] } : node;
    const part = walk(handled, {
      ...at,
      times: at.times * going,
      missing: all.missing ?? at.missing,
      fetched: all.fetched ?? at.fetched,
    });
    const needs = handler && node.kind !== 'if' ? [] : withShare(part.needs, going);
    all = {
      time: all.time + going * part.time,
      going: going * part.going,
      missing: part.missing ?? all.missing,
      bytes: part.bytes ?? all.bytes,
      fetched: part.fetched ?? all.fetched,
      isAtPrimary: part.isAtPrimary || all.isAtPrimary,
      requestBytes: part.requestBytes ?? all.requestBytes,
      needs: merged([...all.needs, ...needs], Math.max),
      fails: (all.fails ?? 0) + going * (part.fails ?? 0),
      ways: [...(all.ways ?? []), ...waysOf(part, going)],
    };
    if (at.fetched && part.going < 1)
      ended.push({ ...all, share: going * (1 - part.going - (part.fails ?? 0)) });
    if (all.going === 0) break;
  }
  return ended.length === 0 ? all : { ...all, fetched: mixed([...ended, { ...all, share: all.going }], at) };
}

/** Finds the `if failed` step that handles a failure of the node at `index`. A handler that always fails is ignored. */
function handlerAfter(nodes: readonly DemandNode[], index: number, at: DemandPosition): DemandNode | false {
  for (const next of nodes.slice(index + 1)) {
    if (next.kind === 'if' && next.last === 'failed')
      return walk(next.each, { ...at, times: 0 }).fails !== 1 && next;
    if (next.kind !== 'if' && next.kind !== 'ignores') break;
  }
  return false;
}

/** `otherwise` is the position of the requests that take none of the ways. */
function oneOf(ways: readonly (readonly [number, Demand])[], at: DemandPosition, otherwise = at): Outcome {
  const parts = ways.flatMap(([share, each]) =>
    share > 0 ? { share, ...walk(each, { ...at, times: at.times * share }) } : [],
  );
  const rest = Math.max(0, 1 - sumOf(parts, ({ share }) => share));
  const meanOf = (of: (part: Outcome) => number) => sumOf(parts, (part) => part.share * of(part));
  const sized = parts.filter(({ bytes }) => bytes !== undefined);
  return {
    time: meanOf(({ time }) => time),
    going: rest + meanOf(({ going }) => going),
    missing: rest * at.missing + meanOf(({ missing }) => missing ?? at.missing),
    fetched:
      at.fetched &&
      mixed(
        [
          ...parts.map((part) => ({ ...part, share: part.share * (1 - (part.fails ?? 0)) })),
          { fetched: otherwise.fetched, share: rest },
        ],
        at,
      ),
    bytes:
      sized.length === 0
        ? undefined
        : sumOf(sized, ({ share, bytes }) => share * bytes!) / sumOf(sized, ({ share }) => share),
    needs: merged(
      parts.flatMap(({ needs, share }) => withShare(needs, share)),
      (a, b) => a + b,
    ),
    fails: meanOf(({ fails }) => fails ?? 0),
    ways: parts.flatMap((part) => waysOf(part, part.share)),
  };
}

const waysOf = ({ time, ways = [{ share: 1, time }] }: Outcome, share: number) =>
  ways.map((way) => ({ ...way, share: way.share * share }));

/** The mean time for which a caller with this timeout waits for an outcome. */
export const timeUntil = (outcome: Outcome, timeout: number): number =>
  Math.min(
    timeout,
    outcome.time - sumOf(waysOf(outcome, 1), ({ share, time }) => share * Math.max(0, time - timeout)),
  );
