/** What the runs so far show about the queues of a scenario. */

import type { Metrics } from '../../../analysis/metrics/metrics.js';
import type { DeploymentRecord } from '../../../analysis/run-record.js';
import { put } from '../../../kernel/collect.js';
import type { Scenario } from '../../../scenario/scenario.js';
import { calmPeriod, changeOf, changeWith, examinedPeriod, finalPeriods } from '../../run/constant-load.js';
import { addBacklogs, type BacklogSums, windowsIn } from './backlog.js';
import { selectedClasses, trackClasses } from './classes.js';
import { behindQueues, trackClients } from './clients.js';
import { addStation, createSums, type StatedQueue, type StationSums } from './station.js';

export type Observed = ReturnType<typeof createObserved>;

export function createObserved(scenario: Scenario, loads: ReadonlyMap<string, StatedQueue>) {
  const { clients, keyClasses } = scenario;
  const during = <T>(period: T) => ({ period, backlogs: new Map<string, BacklogSums>() });
  return {
    scenario,
    loads,
    change: changeOf(scenario),
    /** For each deployment, the number of runs in which it changed after the warm-up. */
    changed: new Map<string, number>(),
    isClosed: clients.length > 0 && clients.every(({ arrivals }) => arrivals.kind === 'closed'),
    asynchronous: new Map(clients.map((group) => [group.name, behindQueues(scenario, group)])),
    examined: during(examinedPeriod(scenario)),
    finals: finalPeriods(scenario).map(during),
    calm: during(calmPeriod(scenario)),
    stations: new Map<string, StationSums>(),
    clients: trackClients(clients, loads, keyClasses),
    classes: trackClasses(selectedClasses(scenario)),
    runs: 0,
    /** The number of runs at whose end a group was still growing. */
    scalingOut: 0,
  };
}

export function observeRun(
  observed: Observed,
  metrics: Metrics,
  deployments: readonly DeploymentRecord[],
): void {
  const { examined, finals, calm, stations } = observed;
  observed.runs += 1;
  if (deployments.some(isScalingOut)) observed.scalingOut += 1;
  observeChanges(observed, deployments);
  observed.classes.add(metrics);
  for (const { period, backlogs } of [examined, ...finals, calm])
    if (period) addBacklogs(backlogs, metrics, period);
  if (examined.period === undefined) return;
  const windows = windowsIn(examined.period, metrics.step);
  for (const [key, station] of metrics.stations)
    addStation(stations.get(key) ?? put(stations, key, createSums(station)), station, metrics, windows);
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

/** Whether nodes are starting at the end of the run, or the group has grown in its last quarter. */
function isScalingOut({ windows }: DeploymentRecord): boolean {
  const earlier = windows[Math.floor(0.75 * (windows.length - 1))]!;
  const last = windows.at(-1)!;
  return Math.min(last.desired, last.billed) > last.ready || last.ready > earlier.ready;
}
