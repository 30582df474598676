/** What a run must record for its expectations and charts, beyond histories and metrics. */

import { explainersOf } from '../../../analysis/check/explainer.js';
import { isOwnKeys } from '../../../analysis/history/own-keys.js';
import { keyOf, type Recording } from '../../../analysis/observed.js';
import { cached } from '../../../kernel/cached.js';
import { greatest } from '../../../kernel/collect.js';
import type { Duration, Instant } from '../../../kernel/time.js';
import { groupsOf } from '../../../language/selectors/selector.js';
import { DATA_LOSS } from '../../../model/data-loss.js';
import { reachedFrom } from '../../../scenario/called-groups.js';
import {
  type Expectation,
  groupOf,
  keywordAndDataOf,
  targetsOf,
  withoutWindow,
} from '../../../scenario/expectations/index.js';
import { datasetsOf } from '../../../scenario/family.js';
import { stepsOf } from '../../../scenario/node-group.js';
import type { NodeGroup, Scenario } from '../../../scenario/scenario.js';
import { selectorsOf } from '../../../sim/faults/index.js';
import { measuredBy } from '../../../sim/steps/measures.js';
import type { ClientGroup } from '../../../sim/workload/client-group.js';
import type { Excerpt } from '../../../sim/workload/excerpt-recorder.js';
import type { Wanted } from '../../../sim/world/family-observers.js';

export interface Needs {
  /** Node groups for which the order of versions is recorded. The order also helps to explain how stale a read is. */
  readonly orders: ReadonlySet<string>;
  /** Whether all checked clients have `keys: own`, so that reads of other keys never need an explanation. */
  readonly ownKeysOnly: boolean;
  /** Node groups whose replicas are compared, and the shortest time in which they must converge. */
  readonly contents: ReadonlySet<string>;
  readonly convergesWithin: Duration;
  /** The channels and observers of families, or `undefined` if none is needed. */
  readonly recordings: Wanted | undefined;
  /** Whether stations record metrics per operation. They do if clients send several kinds or an expectation names one. */
  readonly byOperation: boolean;
  /** Node groups with a bound on a station metric. The run waits until their measured customers have finished. */
  readonly stations: ReadonlySet<string>;
  /** For each node group, the measures on which expectations put a bound. */
  readonly measures: ReadonlyMap<string, readonly string[]>;
}

export const needsOf = ({ expect, observe, clients, nodes, report, families }: Scenario): Needs =>
  derived(expect, observe, clients, nodes, report, families);

/**
 * Whether the results depend on the whole history of a client group. Checkers read it, and plugins may read it.
 * Transactions and scripts have operations that do not begin at their intended times.
 */
export const needsHistory = ({ expect, observe, plugins, clients }: Scenario, group: ClientGroup): boolean =>
  plugins.length > 0 ||
  group.transactions !== undefined ||
  group.script !== undefined ||
  [...expect, ...observe].some((expectation) => {
    if (expectation.kind === 'recovers') return false;
    const [keyword] = keywordAndDataOf(expectation) ?? [];
    const subject = clients.find(({ name }) => name === groupOf(expectation));
    // The subject has private keys, so the histories of other groups cannot affect it.
    if (subject?.name !== group.name && isOwnKeys(subject?.keys)) return false;
    return keyword?.groups === 'clients' || keyword?.needs.some((need) => typeof need === 'string');
  });

/** What is kept of the operations of a group that needs no history. */
export const excerptOf = ({ expect, observe, faults }: Scenario, isShown: boolean): Excerpt => ({
  around: isShown ? (firstFaultAt(faults) ?? 0) : undefined,
  hasTimings: [...expect, ...observe].some(({ kind }) => kind === 'recovers'),
});

export const firstFaultAt = (faults: Scenario['faults']): Instant | undefined =>
  greatest(faults, ({ at }) => -at)?.at;
/**
 * Whether the results can depend on old records on a disk. A history shows the values of a node that is replaying its
 * log after a fault, and corruption can cut a log anywhere.
 */
export function needsWholeLogs(scenario: Scenario, group: string): boolean {
  const { clients, faults } = scenario;
  const isHit = () =>
    faults.some(({ action }) =>
      selectorsOf(action).some((each) => groupsOf(each).size === 0 || groupsOf(each).has(group)),
    );
  return (
    clients.some((each) => each.history && (needsHistory(scenario, each) || isHit())) ||
    faults.some(({ action }) => action.kind === 'disk' && action.corrupt > 0)
  );
}

const derived = cached(
  (
    expect: readonly Expectation[],
    observe: readonly Expectation[],
    clients: readonly ClientGroup[],
    nodes: readonly NodeGroup[],
    report: Scenario['report'],
    families: Scenario['families'],
  ): Needs => {
    const orders = new Set<string>();
    const contents = new Set<string>();
    const stations = new Set<string>();
    const measures = new Map<string, readonly string[]>();
    let convergesWithin = Infinity;
    let byOperation = hasSeveralKinds(clients);
    for (const expectation of [...expect, ...observe].map(withoutWindow)) {
      for (const target of targetsOf(expectation, 'orders', clients))
        for (const group of reachedFrom(nodes, target)) orders.add(group);
      for (const target of targetsOf(expectation, 'contents', clients)) contents.add(target);
      if (expectation.kind === 'converges') convergesWithin = Math.min(convergesWithin, expectation.within);
      if (expectation.kind === 'bound' && expectation.station !== undefined) stations.add(expectation.of);
      if (expectation.kind === 'measured')
        measures.set(expectation.group, [...(measures.get(expectation.group) ?? []), expectation.measure]);
      if (expectation.kind === 'rpo')
        measures.set(expectation.of, [...(measures.get(expectation.of) ?? []), DATA_LOSS]);
      if (expectation.kind === 'bound')
        byOperation ||= expectation.station !== undefined && expectation.operation !== undefined;
    }
    const all = [...expect, ...observe];
    const sharing = clients.filter(({ keys }) => !isOwnKeys(keys));
    const ownKeysOnly = all.every((expectation) => targetsOf(expectation, 'orders', sharing).length === 0);
    const recordings = recordingsOf(families, all, {
      charts: [
        ...datasetsOf(families, report).flatMap(({ needs = [] }) => needs),
        ...measuredBy(nodes.flatMap(stepsOf)).map(({ by }) => by),
      ],
      explanations: orders.size > 0 ? explainersOf({ families }).flatMap(({ needs = [] }) => needs) : [],
      ownKeysOnly,
    });
    return { orders, ownKeysOnly, contents, convergesWithin, recordings, byOperation, stations, measures };
  },
);

function recordingsOf(
  families: Scenario['families'],
  expectations: readonly Expectation[],
  {
    charts,
    explanations,
    ownKeysOnly,
  }: Record<'charts' | 'explanations', readonly Recording[]> & Pick<Needs, 'ownKeysOnly'>,
): Wanted | undefined {
  const needed = expectations.flatMap((expectation) => {
    const [keyword, spec = {}] = keywordAndDataOf(expectation) ?? [];
    return (keyword?.needs ?? []).flatMap((need) =>
      typeof need === 'string' ? [] : { need, expectation: spec },
    );
  });
  const complete = [...charts, ...needed.map(({ need }) => need)];
  const all = [...explanations, ...complete];
  if (all.length === 0) return undefined;
  const observers = families
    .flatMap((family) => family.observers)
    .filter((observer) => all.some((need) => keyOf(need) === keyOf(observer)))
    .map((observer) => ({
      observer,
      needsAll: [...charts, ...explanations].some((need) => keyOf(need) === keyOf(observer)),
      expectations: needed.flatMap(({ need, expectation }) =>
        keyOf(need) === keyOf(observer) ? expectation : [],
      ),
    }));
  const limited = explanations.filter(
    ({ name }) => ownKeysOnly && complete.every((each) => each.name !== name),
  );
  const channels = all.filter(({ kind }) => kind === 'channel');
  return { channels, observers, ownKeysOnly: limited.map(({ name }) => name) };
}

const hasSeveralKinds = (clients: readonly ClientGroup[]): boolean =>
  clients.some(({ operations }) => operations.some(({ f }) => f !== clients[0]!.operations[0]!.f));
