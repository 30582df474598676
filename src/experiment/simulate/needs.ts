/** What a run must record for its expectations and charts, beyond histories and metrics. */

import { cached } from '../../kernel/cached.js';
import type { Duration } from '../../kernel/time.js';
import { type Expectation, targetsOf } from '../../scenario/expectations/index.js';
import type { NodeGroup, Scenario } from '../../scenario/scenario.js';
import type { ClientGroup } from '../../sim/workload/client-group.js';
import { groupsNamed } from '../hunt/asks.js';

export interface Needs {
  /** Node groups whose order of versions is recorded, also to explain how stale a read is. */
  readonly orders: ReadonlySet<string>;
  /** Node groups whose replicas are compared, and the shortest time in which they must converge. */
  readonly contents: ReadonlySet<string>;
  readonly convergesWithin: Duration;
  /** Defined if the deliveries of messages are recorded: the sources that claims name. */
  readonly deliveries: readonly string[] | undefined;
  /** Whether stations measure each operation separately: if clients send several kinds, or a claim names one. */
  readonly byOperation: boolean;
}

export const needsOf = ({ expect, judge, clients, nodes, report }: Scenario): Needs =>
  derived(expect, judge, clients, nodes, report);

const derived = cached(
  (
    expect: readonly Expectation[],
    judge: readonly Expectation[],
    clients: readonly ClientGroup[],
    nodes: readonly NodeGroup[],
    report: Scenario['report'],
  ): Needs => {
    const [orders, contents] = [new Set<string>(), new Set<string>()];
    let convergesWithin = Infinity;
    let deliveries: readonly string[] | undefined;
    if (report.some((chart) => chart === 'backlog' || chart === 'deliveries')) deliveries = [];
    let byOperation = hasSeveralKinds(clients);
    for (const claim of [...expect, ...judge]) {
      for (const target of targetsOf(claim, 'orders', clients))
        for (const group of reachedFrom(nodes, target)) orders.add(group);
      for (const target of targetsOf(claim, 'contents', clients)) contents.add(target);
      if (targetsOf(claim, 'deliveries', clients).length > 0)
        deliveries = (deliveries ?? []).concat('source' in claim ? claim.source : []);
      if (claim.kind === 'converges') convergesWithin = Math.min(convergesWithin, claim.within);
      if (claim.kind === 'bound')
        byOperation ||= claim.station !== undefined && claim.operation !== undefined;
    }
    return { orders, contents, convergesWithin, deliveries, byOperation };
  },
);

const hasSeveralKinds = (clients: readonly ClientGroup[]): boolean =>
  clients.some(({ operations }) => operations.some(({ f }) => f !== clients[0]!.operations[0]!.f));

/** A node group, and all groups that its requests may be forwarded to. */
const reachedFrom = cached((nodes: readonly NodeGroup[], target: string): ReadonlySet<string> => {
  const reached = new Set([target]);
  for (const name of reached) {
    const { params = {}, calls = {} } = nodes.find((group) => group.name === name) ?? {};
    const named = Object.values(params).flatMap(groupsNamed);
    for (const next of [...named, ...Object.keys(calls)]) reached.add(next);
  }
  return reached;
});
