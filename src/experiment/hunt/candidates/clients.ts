/**
 * Shrinks the workload: fewer operations, types, keys and clients, no retries, and a constant rate. Candidates that
 * are not smaller by `measure.ts` are discarded later.
 */

import { formatCount, formatDuration, trimZeros } from '../../../analysis/format.js';
import { isOwnKeys } from '../../../analysis/history/own-keys.js';
import { sumOf } from '../../../kernel/collect.js';
import {
  roundedDown,
  rounderAbove,
  rounderBelow,
  smallerCounts,
  smallerNumbers,
} from '../../../kernel/samples.js';
import { type Duration, MILLISECOND } from '../../../kernel/time.js';
import { dailyRate } from '../../../language/arrivals/daily.js';
import { type Arrivals, printArrivals } from '../../../language/arrivals/index.js';
import type { Keys } from '../../../language/keys/index.js';
import { groupOf } from '../../../scenario/expectations/index.js';
import type { Scenario } from '../../../scenario/scenario.js';
import { isOfSessions } from '../../../sim/calls/connection.js';
import { policyOf } from '../../../sim/calls/defaults.js';
import { plainClients } from '../../../sim/calls/longest.js';
import { shrinkPolicies } from '../../../sim/calls/policy.js';
import { type ClientGroup, isListener } from '../../../sim/workload/client-group.js';
import { emptyKeyClasses, keyClassesOf } from '../../../sim/workload/key-classes.js';
import { printTransaction, shorterTransactions } from '../../../sim/workload/transaction-kinds/index.js';
import { keyClassOf } from '../../run/key-classes.js';
import { isAboutLoad, isAboutSafety, withClients, withoutGroups } from './parts.js';
import { numbersNamed } from './refer.js';
import type { ShrinkCandidate } from './step.js';

/** The limits on the number of operations to try if the client group has no limit yet. */
const LIMITS = [1, 10, 100, 1000, 10_000];

/** Minimum time during which clients are active. */
const SHORTEST: Duration = 10 * MILLISECOND;

/** The operations of a schedule are shrunk one by one, in `explicit/smallest-case.ts`. */
const unscheduled = ({ clients }: Scenario) => clients.filter(({ schedule }) => schedule === undefined);

export function* fewerOperations(scenario: Scenario): Iterable<ShrinkCandidate> {
  for (const { name } of scenario.clients) {
    const rest = withoutGroups(scenario, name);
    if (rest !== undefined) yield { scenario: rest, what: `without ${name}` };
  }
  for (const group of unscheduled(scenario)) {
    if (isListener(group)) continue;
    const { name, maxOperations: limit } = group;
    const steady = { ...group, maxOperations: Infinity, from: 0, until: scenario.duration };
    yield { scenario: withClients(scenario, steady), what: `${name} sends for the whole run` };
    for (const maxOperations of limit === Infinity ? LIMITS : smallerCounts(limit))
      yield {
        scenario: withClients(scenario, { ...group, maxOperations }),
        what: `${name}: ${formatCount(maxOperations, 'operation')}${limit === Infinity ? '' : `, not ${formatCount(limit)}`}`,
      };
  }
}

/** Beyond this number of operations, a run is too expensive for a guess. */
const GUESSED_MAX = 16;

/**
 * Keeps only the first 2, 4, 8, … operations. A bisection needs fewer runs, but begins with the longest ones. Few operations
 * may need a fault that many do not, so the faults are removed first. On one or two keys, a race is likeliest without them.
 */
export function* firstOperations(scenario: Scenario): Iterable<ShrinkCandidate> {
  const prefixes: ClientGroup[] = [];
  for (const group of isAboutLoad(scenario) ? [] : unscheduled(scenario))
    for (let count = 2; count < group.maxOperations && group.maxOperations < Infinity; count *= 2)
      prefixes.push({ ...group, maxOperations: count });
  const sending = (base: Scenario, group: ClientGroup) => ({
    scenario: withClients(base, group),
    what: `${group.name}: ${formatCount(group.maxOperations, 'operation')} on ${formatCount(group.keys.count, 'key')}`,
  });
  const faultless = { ...scenario, faults: [] };
  for (const few of prefixes.filter(({ maxOperations }) => maxOperations <= GUESSED_MAX))
    for (const count of [...shrinkKeys(few.keys)].length === 0 ? [] : [1, 2]) {
      const contended: ClientGroup = { ...few, keys: { kind: 'uniform', count } };
      if (count <= few.keys.count && keepsClasses(scenario, contended)) yield sending(faultless, contended);
    }
  yield { scenario: faultless, what: 'without faults' };
  for (const few of prefixes) yield sending(scenario, few);
}

/** Generates candidates in which clients start later, because operations long before the failure may not matter. */
export function* laterClients(scenario: Scenario): Iterable<ShrinkCandidate> {
  for (const group of unscheduled(scenario)) {
    const { name, from, until } = group;
    for (const length of smallerNumbers(until - from, SHORTEST)) {
      if (length > (until - from) / 2) break;
      const later = roundedDown(until - length, 2);
      if (later > from)
        yield {
          scenario: withClients(scenario, { ...group, from: later }),
          what: `${name} from ${trimZeros(formatDuration(later))} on`,
        };
    }
  }
}

export function* fewerClients(scenario: Scenario): Iterable<ShrinkCandidate> {
  for (const group of unscheduled(scenario)) {
    const named = numbersNamed(scenario, group.name).at(-1) ?? 1;
    for (const [candidate, what] of shrinkClients(group, named))
      if (
        keepsClasses(scenario, candidate) &&
        (!isAboutLoad(scenario) || !isMore(candidate.arrivals, group.arrivals))
      )
        yield { scenario: withClients(scenario, candidate), what: `${group.name}: ${what}` };
  }
}

/** Whether the key classes stay valid: none becomes empty, and the group keeps those that its expectations select. */
function keepsClasses(scenario: Scenario, group: ClientGroup): boolean {
  const { expect, observe, keyClasses } = scenario;
  const emptyIn = ({ clients }: Scenario) => emptyKeyClasses(clients, keyClasses).length;
  if (keyClasses !== undefined && emptyIn(withClients(scenario, group)) > emptyIn(scenario)) return false;
  const selected = [...expect, ...observe].flatMap(
    (each) => (groupOf(each) === group.name && keyClassOf(each)) || [],
  );
  return selected.every((name) => keyClassesOf(group, keyClasses).includes(name));
}

/** @param named the highest client number that a fault or link refers to; the group must keep that many clients */
function* shrinkClients(group: ClientGroup, named: number): Iterable<readonly [ClientGroup, string]> {
  const { operations, keys, count } = group;
  if (operations.length > 1) {
    for (const { f } of operations) yield [{ ...group, operations: [{ f, weight: 1 }] }, `only ${f}`];
    for (const { f } of operations) yield [{ ...group, operations: mixWithout(operations, f) }, `no ${f}`];
    yield [{ ...group, operations: evenly(operations) }, 'equal shares of operations'];
  }
  yield* shrinkTransactions(group);
  for (const fewer of shrinkKeys(keys)) yield [{ ...group, keys: fewer }, formatCount(fewer.count, 'key')];
  for (const fewer of smallerCounts(count))
    if (fewer >= named) yield [{ ...group, count: fewer }, `${formatCount(fewer, 'client')}, not ${count}`];
  const { sessions } = group;
  if (sessions !== undefined)
    for (const fewer of smallerCounts(sessions.count))
      yield [{ ...group, sessions: { ...sessions, count: fewer } }, formatCount(fewer, 'session')];
  for (const arrivals of shrinkArrivals(group.arrivals))
    yield [{ ...group, arrivals }, printArrivals(arrivals)];
}

const ATTEMPTS = [1, 2, 3, 5, 10];

/**
 * Lets clients give up earlier. To the nodes, this is the same as the loss of the further attempts, so it cannot cause a
 * new violation of safety. Any other change of a call policy can, such as a change of the balancing.
 */
export function* fewerAttempts(scenario: Scenario): Iterable<ShrinkCandidate> {
  for (const group of isAboutSafety(scenario) ? scenario.clients : [])
    for (const attempts of ATTEMPTS.filter((fewer) => fewer < group.attempts))
      yield {
        scenario: withClients(scenario, { ...group, attempts }),
        what: `${group.name}: ${formatCount(attempts, 'attempt')}`,
      };
}

function* shrinkPolicy(group: ClientGroup): Iterable<readonly [ClientGroup, string]> {
  const plain = plainClients(group);
  yield [{ ...group, ...plain }, `no retries, and ${plain.balance.kind} balancing`];
  for (const [key, value] of Object.entries(plain))
    yield [{ ...group, [key]: value }, `${key} reset to its default`];
  for (const { keyword, policy } of shrinkPolicies(policyOf(group)))
    if (group.sessions === undefined || isOfSessions(policy.connection!))
      yield [{ ...group, ...policy }, `a reduced ${keyword}`];
}

/** Simplifies the call policies of clients. A schedule already shows each attempt, so a change would only distract. */
export function* simplerPolicies(scenario: Scenario): Iterable<ShrinkCandidate> {
  for (const group of unscheduled(scenario))
    for (const [candidate, what] of shrinkPolicy(group))
      yield { scenario: withClients(scenario, candidate), what: `${group.name}: ${what}` };
}

function* shrinkTransactions(group: ClientGroup): Iterable<readonly [ClientGroup, string]> {
  const { transactions = {}, operations, restarts } = group;
  const used = Object.entries(transactions).filter(([name]) => operations.some(({ f }) => f === name));
  if (used.length > 0) yield [{ ...group, transactions: Object.fromEntries(used) }, 'no unused transactions'];
  if (restarts) yield [{ ...group, restarts: 0 }, 'no restarts'];
  for (const [name, kind] of used)
    for (const shorter of shorterTransactions(kind))
      yield [{ ...group, transactions: { ...transactions, [name]: shorter } }, printTransaction(shorter)];
}

/** Generates simpler arrival processes, with single arrivals instead of batches, without a daily cycle, or with rounder rates. */
function* shrinkArrivals(arrivals: Arrivals): Iterable<Arrivals> {
  if (arrivals.kind === 'batches') yield arrivals.of;
  if (arrivals.kind === 'daily')
    for (const rate of [arrivals.mean, dailyRate(arrivals, 0)])
      yield { kind: 'poisson', rate: Number(rate.toPrecision(2)) };
  if (arrivals.kind !== 'poisson' && arrivals.kind !== 'constant') return;
  // The rate is converted to thousandths, because the search works on whole numbers.
  const rate = Math.round(arrivals.rate * 1000);
  for (const rounder of [...rounderBelow(rate), ...rounderAbove(rate)])
    yield { ...arrivals, rate: rounder / 1000 };
}

/** Whether `a` has a higher rate than `b`. A higher rate does not count as a simplification. */
const isMore = (a: Arrivals, b: Arrivals): boolean => 'rate' in a && 'rate' in b && a.rate > b.rate;

/** Complexity of an arrival process. */
export function weightOfArrivals(arrivals: Arrivals): number {
  if (arrivals.kind === 'batches') return 100 + weightOfArrivals(arrivals.of);
  return arrivals.kind === 'daily' ? 100 : [...shrinkArrivals(arrivals)].length;
}

/** Gives all operations equal shares in whole percent. The first operation gets the remainder. */
function evenly(operations: ClientGroup['operations']): ClientGroup['operations'] {
  const each = Math.floor(100 / operations.length);
  const first = 100 - each * (operations.length - 1);
  return operations.map(({ f }, i) => ({ f, weight: (i === 0 ? first : each) / 100 }));
}

/** Whether the operations have different shares. */
export const isUneven = ({ operations }: ClientGroup): boolean =>
  evenly(operations).some(({ weight }, i) => weight !== operations[i]!.weight);

/** Removes an operation and distributes its share over the others, in whole percent. */
function mixWithout(operations: ClientGroup['operations'], gone: string): ClientGroup['operations'] {
  const rest = operations.filter(({ f }) => f !== gone);
  const total = rest.reduce((sum, { weight }) => sum + weight, 0);
  const percents = rest.map(({ weight }) => (total > 0 ? Math.floor((weight / total) * 100) : 0));
  const left = 100 - sumOf(percents);
  return rest.map(({ f }, i) => ({ f, weight: (percents[i]! + (i === 0 ? left : 0)) / 100 }));
}

function* shrinkKeys(keys: Keys): Iterable<Keys> {
  // Keep private keys and keys of one class. Replacing them would change what the scenario tests.
  if (isOwnKeys(keys) || keys.only !== undefined) return;
  const { count } = keys;
  for (const fewer of smallerCounts(count)) yield { kind: 'uniform', count: fewer };
  yield { kind: 'uniform', count };
}
