/** Searches for the smallest steered case that fails. */

import { type Duration, type Instant, MILLISECOND } from '../../../kernel/time.js';
import { OperationKinds } from '../../../model/operations.js';
import type { ClientGroup, ScheduledOperation } from '../../../sim/workload/client-group.js';
import { scheduled } from '../../../sim/workload/schedule.js';
import { nodeName } from '../../../sim/world/node.js';
import { wordsIn } from '../../explain/chain/disputed-values.js';
import { hasRealServer } from '../../run/determinism/unrepeatable-runs.js';
import { isSameData } from '../../run/same-data.js';
import { hasPrograms, hasSocketPrograms } from '../../run/simulate/programs.js';
import { withClients, withoutGroups } from '../candidates/parts.js';
import { numbersNamed, renumbered } from '../candidates/refer.js';
import { shorterRuns } from '../candidates/times.js';
import { SCHEDULED_PASSES } from '../candidates.js';
import { causalPast } from './causal-past.js';
import { groupOf, numberOf } from './faults.js';
import { channelOf, type Matching } from './match.js';
import { fewerFates, longerPartitions, lostInsteadOfLate, mergedFates, passing } from './messages.js';
import { WRITE } from './programs.js';
import { retimed } from './retime.js';
import { faultsIn, operationsIn, removeChunks, type Search } from './search.js';
import { isAltered, LOST, type Steered } from './steered-case.js';
import { narrowed } from './timers.js';
import type { Failing, Trials } from './trials.js';

const MATCHINGS: readonly Matching[] = ['content', 'time', 'order'];
const PARTS_FIRST = 8;

export interface Attempt {
  /** The share of the budget after which the search ends. */
  readonly share: number;
  /** How often the ranges of pinned timers are narrowed. */
  readonly narrowingsMax: number;
  /** The search ends as soon as at most this many operations remain. */
  readonly operationsEnough?: number;
}

export function smallest(
  first: Failing,
  { models, run, isValid, mayRun }: Trials,
  { share, narrowingsMax, operationsEnough = -1 }: Attempt = { share: 1, narrowingsMax: 0 },
): Failing {
  let best = first;
  const isOver = () => operationsIn(best) <= operationsEnough || !mayRun(share);
  let parts = PARTS_FIRST;
  const matchings: readonly Matching[] = hasSocketPrograms(first.scenario) ? ['operation'] : MATCHINGS;
  const accepts = (candidate: Steered, faultsMax: number): boolean =>
    matchings.some((matching) => {
      const next = isOver() ? undefined : run(candidate, matching);
      if (next === undefined) return false;
      if (operationsIn(next) === operationsIn(best) && faultsIn(next) > faultsMax) return false;
      if (next.scenario !== best.scenario && !isValid(next.scenario)) return false;
      best = next;
      return true;
    });
  const search: Search = {
    get best() {
      return best;
    },
    get parts() {
      return parts;
    },
    get isOver() {
      return isOver();
    },
    smaller: (candidate) => accepts(candidate, faultsIn(best) - 1),
    simpler: (candidate) => accepts(candidate, faultsIn(best)),
  };
  const simplerScenario = () => {
    for (const { propose } of SCHEDULED_PASSES) {
      const proposals = () => [...propose(best.scenario, { models, failedAt: best.failedAt })];
      while (proposals().some(({ scenario }) => search.simpler({ ...best, scenario })));
    }
  };
  let narrowings = 0;
  const usualTimers = () => {
    while (
      best.pins &&
      narrowings < narrowingsMax &&
      accepts({ ...best, pins: narrowed(best.pins) }, Infinity)
    )
      narrowings++;
  };
  const passes = [
    usualTimers,
    fewerOperations,
    laterAttempts,
    usualTimers,
    fewerFates,
    usualTimers,
    lostInsteadOfLate,
    mergedFates,
    longerPartitions,
    simplerScenario,
    fewerClients,
    fewerReceivers,
    usualLatency,
    lessIdleTime,
  ];
  if (hasPrograms(first.scenario)) cutToFailure(search, first);
  if (hasRealServer(first.scenario, models)) singleReset(search);
  while (!isOver()) {
    const before = best;
    for (const pass of passes) pass(search);
    if (best === before && parts >= 2 * Math.max(operationsIn(best), faultsIn(best))) break;
    parts *= 2;
  }
  return best;
}

const LATENCIES = [MILLISECOND, MILLISECOND / 10];

/** Tries the usual latency. The search starts with the shortest recorded one, which may be too short for a diagram. */
function usualLatency({ best, simpler }: Search): void {
  const { scenario } = best;
  const { latency } = scenario.network;
  for (const value of LATENCIES) {
    if (latency.kind !== 'constant' || latency.value >= value) return;
    const network = { ...scenario.network, latency: { ...latency, value } };
    if (simpler({ ...best, scenario: { ...scenario, network } })) return;
  }
}

/** Periods are cut by a multiple of this time, which keeps the phase of most heartbeats. */
const UNIT: Duration = 100 * MILLISECOND;

/** Shortens the periods of a steered case in which no operation starts and no fault begins or ends. */
function lessIdleTime(search: Search): void {
  const { scenario } = search.best;
  if (scenario.clients.some(({ schedule }) => schedule === undefined) || scenario.warmUp > 0) return;
  const times = timesOf(search.best);
  if (times.length > 3 * search.parts) return;
  // Later periods are cut first, so that the earlier times stay valid.
  for (let i = times.length - 1; i > 0; i--) {
    const from = times[i - 1]!;
    const to = times[i]!;
    for (let units = Math.ceil((to - from) / UNIT) - 1; units > 0; units = Math.floor(0.7 * units)) {
      const start = from + Math.min(UNIT / 2, Math.ceil((to - from - units * UNIT) / 2));
      if (isAwaited(search.best, start, start + units * UNIT)) continue;
      if (search.simpler(withoutPeriod(search.best, start, units * UNIT))) break;
    }
  }
}

/**
 * Whether a pinned timer may be running in the period. If so, cutting the period would need unusually short timeouts.
 */
function isAwaited({ pins }: Steered, from: Instant, to: Instant): boolean {
  if (pins === undefined) return false;
  const longest = Math.max(...[...pins.ranges.values()].map(([, most]) => most));
  return [...pins.fired.values()].flat().some((time) => time > from && time - longest < to);
}

function timesOf({ scenario, messages, pins }: Steered): readonly Instant[] {
  const times = [
    ...scenario.clients.flatMap(({ schedule }) => schedule!.map(({ at }) => at)),
    ...scenario.faults.flatMap(({ at, duration = 0 }) => [at, at + duration]),
    ...messages.filter(isAltered).flatMap(({ at, until = at, copyUntil = at }) => [at, until, copyUntil]),
    ...[...(pins?.fired.values() ?? [])].flat(),
  ];
  return [...new Set([0, ...times])].filter((time) => time < scenario.duration).sort((a, b) => a - b);
}

function withoutPeriod(steered: Steered, start: Instant, length: Duration): Steered {
  const messages = steered.messages.filter(({ at }) => at < start || at >= start + length);
  return retimed({ ...steered, messages }, (time) => (time < start ? time : Math.max(start, time - length)));
}

/** Pairs of operations are tried only if there are at most this many operations. */
const PAIRED_MAX = 16;

const operationsOf = ({ scenario }: Steered): readonly ScheduledOperation[] =>
  scenario.clients.flatMap(({ schedule }) => schedule ?? []).sort((a, b) => a.at - b.at);

/** Keeps the operations on only one key, and then removes operations in chunks and in pairs. */
function fewerOperations(search: Search): void {
  const remove = (gone: readonly ScheduledOperation[]): boolean => {
    const rest = without(search.best, new Set(gone));
    return rest !== undefined && search.smaller(rest);
  };
  const all = operationsOf(search.best);
  const byKey = Map.groupBy(all.toReversed(), ({ key }) => JSON.stringify(key));
  if (byKey.size > 1) [...byKey.values()].some((kept) => remove(all.filter((each) => !kept.includes(each))));
  removeChunks(search, () => operationsOf(search.best), remove);
  // Two operations may matter only because they advance two counters, such as ballots, by the same amount.
  const few = operationsOf(search.best);
  if (few.length <= Math.min(PAIRED_MAX, search.parts / 2))
    few.some((first, i) => few.slice(i + 1).some((second) => remove([first, second])));
}

/**
 * Cuts a costly case by what its failure shows, before any blind search. It keeps the first of these that still fails: the
 * named operations, the writes to their keys as well, all operations on these keys, and all in the causal past of the failure.
 */
function cutToFailure(search: Search, { failedAt, failure: { named = [], explanation } }: Failing): void {
  const all = operationsOf(search.best);
  const { reads } = new OperationKinds(search.best.scenario.operations);
  const { messages } = search.best;
  const witnesses = messages.flatMap(({ operation, from }) =>
    named.includes(operation?.at ?? -1) ? from : [],
  );
  const causes = causalPast(messages, witnesses, failedAt);
  const causal = passing(
    search.best,
    messages.filter((sent) => !causes.has(sent)),
  );
  const involved = new Set([...causes].map(({ operation }) => operation));
  const past = all.filter((each) => involved.has(each) || named.includes(each.at));
  // A violated rule or query names no operation, but it usually quotes a key or a value.
  const words = wordsIn(explanation);
  const own = past.filter(({ at, key, value }) =>
    named.length > 0 ? named.includes(at) : [key, value].some((each) => words.includes(String(each))),
  );
  const onKeys = past.filter(({ key }) => own.some((each) => isSameData(each.key, key)));
  const cuts = [own, onKeys.filter((each) => own.includes(each) || !reads.includes(each.f)), onKeys, past];
  for (const [i, kept] of cuts.entries()) {
    if (kept.length === (cuts[i - 1]?.length ?? 0) || kept.length === all.length) continue;
    const rest = without(causal, new Set(all.filter((each) => !kept.includes(each))));
    if (rest !== undefined && search.smaller(rest)) break;
  }
  const [shorter] = shorterRuns(search.best.scenario, failedAt);
  if (shorter) search.simpler({ ...search.best, scenario: shorter.scenario });
}

/** The most writes that may precede the reset of a single operation. */
const WRITES_MAX = 6;

/**
 * Keeps one operation whose connection was reset, and tries the reset at each of its writes. Its recorded position would be
 * wrong, because an operation that found a connection in a pool has to log in when it is alone.
 */
function singleReset({ best, smaller }: Search): void {
  const resets = best.messages.filter(
    ({ message, until, operation }) => message === WRITE && until === LOST && operation,
  );
  const byLink = Map.groupBy(resets, ({ from, to }) => `${groupOf(from)} ${groupOf(to)}`);
  for (const [reset] of [...byLink.values()].sort((a, b) => b.length - a.length)) {
    const alone = without(best, new Set(operationsOf(best).filter((each) => each !== reset!.operation)));
    for (let count = 0; alone !== undefined && count <= WRITES_MAX; count++) {
      const earlier = Array.from({ length: count }, () => ({ ...reset!, until: undefined }));
      if (smaller({ ...alone, scenario: { ...alone.scenario, faults: [] }, messages: [...earlier, reset!] }))
        return;
    }
  }
}

function without(steered: Steered, gone: ReadonlySet<ScheduledOperation | undefined>): Steered | undefined {
  let scenario: Steered['scenario'] | undefined = steered.scenario;
  for (const group of steered.scenario.clients) {
    const rest = group.schedule?.filter((each) => !gone.has(each));
    if (rest === undefined || scenario === undefined) continue;
    scenario =
      rest.length > 0 ? withClients(scenario, scheduled(group, rest)) : withoutGroups(scenario, group.name);
  }
  const messages = steered.messages.filter(({ operation }) => !gone.has(operation));
  return scenario && { ...steered, scenario, messages };
}

/**
 * Starts an operation with one of its later attempts, at the time at which that request was released. The earlier
 * attempts and the delay of the request then need no faults.
 */
function laterAttempts(search: Search): void {
  if (operationsOf(search.best).length > search.parts) return;
  for (const operation of operationsOf(search.best)) {
    const { best } = search;
    const group = best.scenario.clients.find(({ schedule }) => schedule?.includes(operation))!;
    const own = best.messages.filter((sent) => sent.operation === operation);
    for (const request of own.toReversed()) {
      const at = request.until ?? request.at;
      if (request.message.kind !== 'request' || groupOf(request.to) !== group.target) continue;
      if (request.until === LOST || at <= operation.at || at >= best.scenario.duration) continue;
      const moved = { ...operation, at, to: [numberOf(request.to), ...operation.to.slice(request.attempt)] };
      const schedule = group.schedule!.map((each) => (each === operation ? moved : each));
      const earlier = own.slice(0, own.indexOf(request));
      const messages = best.messages.filter((sent) => !earlier.includes(sent));
      if (
        search.simpler({
          ...best,
          scenario: withClients(best.scenario, scheduled(group, schedule)),
          messages,
        })
      )
        break;
    }
  }
}

/** Removes the receivers of attempts that are no longer made. */
function fewerReceivers(search: Search): void {
  const { best } = search;
  const own = Map.groupBy(best.messages, ({ operation }) => operation);
  const attempts = (operation: ScheduledOperation) =>
    Math.max(1, ...(own.get(operation) ?? []).map(({ attempt }) => attempt!));
  if (operationsOf(best).every((each) => each.to.length <= attempts(each))) return;
  const clients = best.scenario.clients.map((group) => {
    const schedule = group.schedule?.map((each) => ({ ...each, to: each.to.slice(0, attempts(each)) }));
    return schedule === undefined ? group : scheduled(group, schedule);
  });
  search.simpler({ ...best, scenario: { ...best.scenario, clients } });
}

/** Removes the clients that send nothing, and numbers the others in the order of their first operations. */
function fewerClients(search: Search): void {
  for (const group of search.best.scenario.clients) {
    if (group.schedule === undefined) continue;
    const named = numbersNamed(search.best.scenario, group.name);
    const used = [...new Set([...group.schedule.map(({ client }) => client), ...named])];
    if (used.length < group.count) search.simpler(withOnly(search.best, group, used));
  }
}

function withOnly(steered: Steered, group: ClientGroup, used: readonly number[]): Steered {
  const names = new Map(used.map((client, i) => [nodeName(group.name, client), nodeName(group.name, i + 1)]));
  const scenario = renumbered(
    steered.scenario,
    group.name,
    new Map(used.map((client, i) => [client, i + 1])),
  );
  const schedule = group.schedule!.map((each) => ({ ...each, client: used.indexOf(each.client) + 1 }));
  return {
    ...steered,
    scenario: withClients(scenario, scheduled({ ...group, count: used.length }, schedule)),
    messages: steered.messages.map((sent) => {
      const from = names.get(sent.from) ?? sent.from;
      const to = names.get(sent.to) ?? sent.to;
      return { ...sent, from, to, channel: channelOf(from, to, sent.message) };
    }),
  };
}
