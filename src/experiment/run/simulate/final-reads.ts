/**
 * Ends a run with a read of each written key, so that a check of its history sees the writes that were lost.
 *
 * The record of the run is taken before, so the reads change neither its statistics nor its digest. The run cannot go on afterwards.
 */

import { specificationOf } from '../../../analysis/check/objects/index.js';
import { jsonKey } from '../../../analysis/check/objects/value.js';
import { sharedHistory } from '../../../analysis/check/sharing.js';
import { stepsOf as microOpsOf } from '../../../analysis/check/transactions/of-run.js';
import type { Operation } from '../../../analysis/history/history.js';
import { isObjectName } from '../../../analysis/history/object-names.js';
import { isOwnKeys } from '../../../analysis/history/own-keys.js';
import { keyOf } from '../../../analysis/observed.js';
import type { RunRecord } from '../../../analysis/run-record.js';
import type { Json } from '../../../kernel/json.js';
import { type Duration, END_OF_TIME, type Instant, MILLISECOND, SECOND } from '../../../kernel/time.js';
import { groupOf, isMetric, keywordAndDataOf } from '../../../scenario/expectations/index.js';
import type { Scenario } from '../../../scenario/scenario.js';
import type { Fault } from '../../../sim/faults/index.js';
import type { FaultPlan } from '../../../sim/faults/schedule.js';
import type { ClientGroup } from '../../../sim/workload/client-group.js';
import type { Clients } from '../../../sim/workload/clients.js';
import { type FinalRead, startFinalReads } from '../../../sim/workload/final-reads.js';
import { RECOVERY } from '../../../sim/workload/maelstrom/index.js';
import type { World } from '../../../sim/world/world.js';
import { lostWritesOf } from './lost-writes.js';
import { needsOf } from './needs.js';
import type { RunDriver } from './run-to-end.js';

declare function structuredClone<T>(data: T): T;

/** The most keys that are read for one history. */
export const FINAL_READS_MAX = 10_000;
/** The cases of a hunt are many, so with at most this many keys, the clients of some case read a lost write again. */
const REREAD_KEYS_MAX = 1000;
/** Each wait lasts at most this long, or as long as the run. It exceeds the ordinary time of a failover. */
const PATIENCE_MIN: Duration = 60 * SECOND;

/** The longest time for the final reads of a workload. */
const READING_MAX: Duration = 3600 * SECOND;

/** Without a duration, these faults take nodes away for good, with the writes that only they had. */
const DESTROYING: readonly string[] = ['crash', 'outage'];

/** The reads that return a whole object. */
const WHOLE_READS: readonly string[] = ['read', 'r', 'get', 'poll'];

export interface EndingRun {
  readonly world: World;
  readonly driver: RunDriver;
  readonly faults: FaultPlan;
  /** In the order of the scenario's client groups. */
  readonly clients: readonly Clients[];
  /** Takes a record of the run as it is now. */
  record(): RunRecord;
}

/** The final reads of one history, and the client group that sends them. */
interface Plan {
  readonly sender: ClientGroup;
  readonly reads: readonly FinalRead[];
}

/** Adds `afterFinalReads` and `lostWrites` to the record of a run, if a check of the scenario needs them. */
export function withFinalReads(scenario: Scenario, record: RunRecord, run: EndingRun): RunRecord {
  const all = [...scenario.expect, ...scenario.observe].filter((each) => !isMetric(each));
  const readNodesOf = (group: ClientGroup) => run.clients[scenario.clients.indexOf(group)]!.ending?.readNodes;
  const checks = all.flatMap((each) => {
    const need = keywordAndDataOf(each)![0].finalReads;
    const group = scenario.clients.find(({ name }) => name === groupOf(each))!;
    return need && !readNodesOf(group) ? { need, group } : [];
  });
  const ofNodes = scenario.clients
    .filter(({ name }) => record.stopped === undefined && all.some((each) => groupOf(each) === name))
    .flatMap((group) => readNodesOf(group) ?? []);
  if (checks.length + ofNodes.length === 0) return record;
  const isCase = scenario.timing === undefined || scenario.timing.isRecorded === true;
  const groups = [...new Set(checks.map(({ group }) => group))];
  const hasLost = (group: ClientGroup) => lostWritesOf(scenario, [group], record).length > 0;
  const due = checks.filter(
    ({ need, group }) =>
      record.stopped === undefined &&
      (!isCase || group.keys.count > REREAD_KEYS_MAX) &&
      (need !== 'after a loss' || hasLost(group)),
  );
  const plans = plansOf(new Set(due.map(({ group }) => group)), scenario, record, run.world);
  // A counterexample must show its loss in the history, so no count decides the case of a hunt.
  const counted = (...records: [RunRecord, RunRecord?]) => {
    const lostWrites = scenario.timing ? lostWritesOf(scenario, groups, ...records) : [];
    return lostWrites.length > 0 && { lostWrites };
  };
  if (plans.length + ofNodes.length === 0) return { ...record, ...counted(record) };

  const before = detached(record, scenario);
  const patience = isCase ? scenario.duration : Math.max(scenario.duration, PATIENCE_MIN);
  const settles = due.some(({ need }) => need === 'after convergence');
  if (ofNodes.length > 0) readNodes(ofNodes, run);
  if (plans.length > 0) {
    quiesce(run, patience, settles);
    read(plans, scenario, run, patience);
  }
  const after = run.record();
  const { clients, faults, orders, observed, contents, endedAt } = after;
  const afterFinalReads = { clients, faults, orders, observed, contents, endedAt, series: run.world.series };
  // A program may crash, or need what is not simulated, only during the recovery.
  const { violations, stopped, aborted } = after;
  const trouble = ofNodes.length > 0 && { violations, stopped, ...(aborted && { aborted }) };
  return { ...before, ...trouble, afterFinalReads, ...counted(record, after) };
}

function plansOf(groups: Iterable<ClientGroup>, scenario: Scenario, record: RunRecord, world: World): Plan[] {
  const plans = new Map<string, Plan>();
  for (const group of groups) {
    const isTransaction = group.transactions !== undefined;
    const history = JSON.stringify([isOwnKeys(group.keys) ? group.name : group.target, isTransaction]);
    const reader = plans.has(history) ? undefined : readerOf(group, scenario, world);
    if (reader === undefined) continue;
    const operations = sharedHistory(group, scenario.clients, record.clients).map((each) => each.operation);
    const keys = writtenKeys(operations, isTransaction, record.faults, world);
    const reads = keys.map((key): FinalRead => ({ f: reader.f, key, isTransaction }));
    if (reads.length > 0) plans.set(history, { sender: reader.sender, reads });
  }
  return [...plans.values()];
}

/** The group and the operation that read the keys of a checked group. It is `undefined` if nothing is known to return them. */
function readerOf(
  group: ClientGroup,
  scenario: Scenario,
  { kinds, groups }: World,
): { readonly sender: ClientGroup; readonly f: string } | undefined {
  if (group.script !== undefined) return undefined;
  if (group.transactions !== undefined) return { sender: group, f: Object.keys(group.transactions)[0]! };
  const sharing = scenario.clients.filter(
    ({ target, keys, script }) =>
      target === group.target && !script && !isOwnKeys(keys) && !isOwnKeys(group.keys),
  );
  for (const sender of [group, ...sharing]) {
    const [commonest] = sender.operations
      .filter(({ f }) => WHOLE_READS.includes(kinds.kindOf(f)))
      .toSorted((a, b) => b.weight - a.weight);
    if (commonest !== undefined && sender.history) return { sender, f: commonest.f };
  }
  // A service may answer a read that no client sends with anything, whereas a store declares it.
  const { object, driver, target } = group;
  const isDeclared = groups.get(target)!.model!.operations?.read !== undefined && driver === undefined;
  const isChecked = isObjectName(object) && specificationOf(object).functions.includes('read');
  return isDeclared && isChecked ? { sender: group, f: 'read' } : undefined;
}

/** The keys with an acknowledged write. Writes are mostly lost where a fault begins, so those keys come first. */
function writtenKeys(
  operations: readonly Operation[],
  isTransaction: boolean,
  faults: RunRecord['faults'],
  { kinds }: World,
): readonly Json[] {
  const written = new Map<string | number, { readonly key: Json; readonly at: Instant }>();
  for (const operation of operations) {
    const { f, key, outcome, completedAt: at = 0 } = operation;
    if (outcome !== 'ok' || kinds.isRead(f) || f === 'contains' || isTransaction !== (key === undefined))
      continue;
    const keys = isTransaction ? keysWrittenIn(operation) : [key!];
    for (const each of keys) written.set(jsonKey(each), { key: each, at });
  }
  const distanceOf = (at: Instant) =>
    faults.reduce((least, { from }) => Math.min(least, Math.abs(at - from)), Number(END_OF_TIME));
  return Array.from(written.values(), ({ key, at }) => ({ key, distance: distanceOf(at) }))
    .sort((a, b) => a.distance - b.distance)
    .slice(0, FINAL_READS_MAX)
    .map(({ key }) => key);
}

const keysWrittenIn = (transaction: Operation): readonly Json[] =>
  Array.isArray(transaction.input)
    ? microOpsOf({ ...transaction, outcome: 'info' }).flatMap(([f, key]) =>
        f === 'w' || f === 'append' ? [key] : [],
      )
    : [];

/** Copies what a record shares with its run. Channels and orders only grow, so their items need no copy. */
function detached(record: RunRecord, scenario: Scenario): RunRecord {
  const channels = new Set(needsOf(scenario).recordings?.channels.map(keyOf));
  const copyOf = (data: unknown, key: string) =>
    channels.has(key) ? [...(data as readonly unknown[])] : structuredClone(data);
  return {
    ...record,
    observed: new Map(Array.from(record.observed, ([key, data]) => [key, copyOf(data, key)])),
    contents: structuredClone(record.contents),
    orders: record.orders.map(({ group, reports, served }) => ({
      group,
      reports: [...reports],
      ...(served && { served: [...served] }),
    })),
    ...(record.duringOutages && {
      duringOutages: record.duringOutages.map((each) => detached(each, scenario)),
    }),
  };
}

/**
 * Stops the clients, and waits for their operations and for the faults to end. A fault with a duration that outlasts the
 * wait ends early. With `settles`, so does any other fault that leaves its nodes alive, and the replicas then get time to converge.
 */
function quiesce({ world, driver, faults, clients }: EndingRun, patience: Duration, settles: boolean): void {
  const { kernel } = world;
  world.spans?.resume(undefined);
  for (const group of clients) group.ending?.stop();
  const last = later(world, patience);
  const isBusy = () => faults.inEffect().some(isTemporary) || clients.some((group) => group.ending?.isBusy());
  for (let step: Duration = MILLISECOND; kernel.now < last && isBusy(); step = Math.min(2 * step, SECOND)) {
    const until = Math.min(kernel.now + step, last);
    driver.runTo(until);
    // The clock of a run that was stopped stands still.
    if (kernel.now < until) return;
  }
  endFaults(faults, settles);
  if (settles) driver.runTo(later(world, patience));
}

const isTemporary = ({ fault }: { readonly fault: Fault }): boolean => fault.duration !== undefined;

function endFaults(faults: FaultPlan, settles: boolean): void {
  for (const each of faults.inEffect())
    if (isTemporary(each) || (settles && !DESTROYING.includes(each.fault.action.kind))) each.end();
}

/** Ends a run as Maelstrom does: heals the faults at once, waits for a fixed time, and reads each node. */
function readNodes(starts: readonly ((done: () => void) => void)[], run: EndingRun): void {
  const { world, driver, faults, clients } = run;
  world.spans?.resume(undefined);
  for (const group of clients) group.ending?.stop();
  endFaults(faults, true);
  driver.runTo(later(world, RECOVERY));
  let open = starts.length;
  for (const start of starts) start(() => --open === 0 && driver.stop());
  // Each reader gives up by itself, unless its requests have no timeout.
  driver.runTo(later(world, READING_MAX));
}

function read(plans: readonly Plan[], scenario: Scenario, run: EndingRun, patience: Duration): void {
  const { world, driver, clients } = run;
  let open = plans.length;
  for (const { sender, reads } of plans) {
    const { ending } = clients[scenario.clients.indexOf(sender)]!;
    startFinalReads(world.kernel, reads, ending!.read, () => --open === 0 && driver.stop());
  }
  driver.runTo(later(world, patience));
}

const later = ({ kernel }: World, by: Duration): Instant => Math.min(kernel.now + by, END_OF_TIME);
