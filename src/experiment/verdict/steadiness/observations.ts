/** What the runs so far show about the queues of a scenario. */

import {
  emptyResource,
  mergeResource,
  type ResourceMetrics,
  resourcesIn,
} from '../../../analysis/metrics/resource.js';
import { stationKey } from '../../../analysis/metrics/station.js';
import type { Stock } from '../../../analysis/record/stocks.js';
import type { DeploymentRecord } from '../../../analysis/run-record.js';
import { put } from '../../../kernel/collect.js';
import type { StatedQueue } from '../../predict/stated-queue.js';
import { changeOf, changeWith } from '../../run/constant-load.js';
import type { PlannedScenario } from '../../run/run-plan.js';
import type { RunSummary } from '../../run/summary.js';
import { FLOOR } from '../constants.js';
import { behindQueues } from '../hazards/index.js';
import { trackClients } from './clients.js';
import { addStation, createSums, type StationSums } from './station.js';
import { trackStocks } from './stocks.js';

export type Observed = ReturnType<typeof createObserved>;

export interface AtGuard extends Pick<RunSummary, 'endedAt'> {
  readonly queues: readonly Stock[];
}

export function createObserved(scenario: PlannedScenario, loads: ReadonlyMap<string, StatedQueue>) {
  const { clients, keyClasses } = scenario;

  return {
    scenario,
    loads,
    change: changeOf(scenario),
    /** For each deployment, the number of runs in which it changed after the warm-up. */
    changed: new Map<string, number>(),
    isClosed: clients.length > 0 && clients.every(({ arrivals }) => arrivals.kind === 'closed'),
    asynchronous: new Map(clients.map((group) => [group.name, behindQueues(scenario, group)])),
    stocks: trackStocks(scenario),
    /** The queues of each of the first runs. */
    samples: [] as Stock[],
    /** The first run that a guard has stopped. */
    atGuard: undefined as AtGuard | undefined,
    resources: new Map<string, ResourceMetrics & { readonly queueLimit: number }>(),
    stations: new Map<string, StationSums>(),
    clients: trackClients(clients, loads, keyClasses),
    runs: 0,
  };
}

export function observeRun(observed: Observed, run: RunSummary): void {
  const { resources, stations } = observed;
  const { metrics, deployments = [] } = run;
  observed.runs += 1;
  observeChanges(observed, deployments);
  observed.stocks.add(run);
  if (run.isAtGuard)
    observed.atGuard ??= { queues: run.stocks.filter(({ kind }) => kind === 'queue'), endedAt: run.endedAt };
  if (observed.runs <= FLOOR.seeds && run.stopped === undefined)
    observed.samples.push(...run.stocks.filter(({ kind }) => kind === 'queue'));
  for (const each of resourcesIn(metrics)) {
    const key = stationKey(each.group, each.name);
    const { queueLimit = Infinity } = metrics.stations.get(key) ?? each;
    mergeResource(resources.get(key) ?? put(resources, key, { ...emptyResource(each), queueLimit }), each);
  }
  for (const [key, station] of metrics.stations)
    addStation(stations.get(key) ?? put(stations, key, createSums(station)), station, metrics);
  observed.clients.add(metrics);
}

/**
 * A deployment that could change, but in most runs does not, needs a steady state like a group of fixed size. Versions
 * always count as a change, because a release can alter the behaviour of nodes without replacing them.
 */
function observeChanges(observed: Observed, deployments: readonly DeploymentRecord[]): void {
  const { scenario, changed, runs } = observed;
  if (deployments.length === 0) return;
  for (const { group, hasChanged } of deployments)
    changed.set(group, (changed.get(group) ?? 0) + Number(hasChanged));
  const changing = scenario.nodes.filter(
    ({ name, versions }) => versions !== undefined || 2 * (changed.get(name) ?? 0) >= runs,
  );
  observed.change = changeWith(scenario, changing);
}

export const usedStations = ({ stations }: Observed): readonly StationSums[] =>
  [...stations.values()].filter(({ arrivals }) => arrivals > 0);

export const awaitedStations = (observed: Observed, client: string, operation?: string) =>
  usedStations(observed).filter((station) => observed.clients.waitsFor(client, operation, station));
