/** Warns about caches that are not in their steady state. */

import { SECOND } from '../../../src/model/index.js';
import type { NodeGroup, Scenario, Warning, WarningCheck } from '../../../src/plugin.js';
import { changeOf, measureWindows, stepOfWindows, wholeWindows } from '../../../src/plugin-private.js';
import { hasPlainRatio } from '../plain-ratio.js';
import { trendOf, type Window } from './trend.js';
import type { StartFacts } from './warm-start/facts.js';

export const cacheWarnings: WarningCheck = (scenario, { runs }) =>
  scenario.nodes.flatMap((group): Warning | Warning[] => {
    const { name } = group;
    const windows = measureWindows(runs, name, 'hit');
    if (windows.every(({ count }) => count === 0)) return [];
    const hasCrashed = runs
      .flatMap(({ faults }) => faults)
      .some(
        ({ kind, nodes }) =>
          (kind === 'crash' || kind === 'outage') && nodes.some((node) => node.split('/')[0] === name),
      );
    if (isPlain(group)) return hasCrashed ? { kind: 'fixed hit ratio', group: name } : [];
    const start = runs.at(-1)!.prepared?.get(name) as StartFacts | undefined;
    return [startWarning(group, start) ?? [], trendWarning(scenario, group, windows, start) ?? []].flat();
  });

const isPlain = ({ params }: NodeGroup): boolean => 'hitRatio' in params && hasPlainRatio(params);

function startWarning({ name, params }: NodeGroup, start: StartFacts | undefined): Warning | undefined {
  // With a `ttl` of 0, entries expire immediately, so a warm start makes no difference.
  if (start?.flaw === undefined || params.ttl === 0) return undefined;
  return { kind: 'inexact warm start', group: name, isWarm: start.isWarm, explanation: start.flaw };
}

/** Finds a trend in the hit ratio before the first fault, unless a change of the load explains it. */
function trendWarning(
  scenario: Scenario,
  group: NodeGroup,
  windows: readonly Window[],
  start: StartFacts | undefined,
): Warning | undefined {
  const { warmUp, duration, faults, clients } = scenario;
  // A fault that lasts for the whole run changes nothing during the run.
  const starts = faults.filter((fault) => fault.at > 0 || fault.duration !== undefined).map(({ at }) => at);
  const end = Math.min(duration, ...starts, ...clients.map(({ until }) => until));
  const step = stepOfWindows(duration);
  const trend = trendOf(
    wholeWindows({ warmUp, duration: end, step }, windows),
    wholeWindows({ warmUp: warmUp / 2, duration: warmUp, step }, windows),
  );
  if (trend === undefined) return undefined;
  const isRising = trend.last > trend.first;
  const isLoadConstant = changeOf({ ...scenario, faults: [], duration: end }) === undefined;
  if (!isLoadConstant && !(isRising && isIndependentOfLoad(scenario, group, start?.isWarm))) return undefined;
  return {
    kind: 'unsettled hit ratio',
    group: group.name,
    ...trend,
    from_s: warmUp / SECOND,
    to_s: end / SECOND,
    canStartWarm: isRising && 'start' in group.params && start === undefined,
  };
}

/** If no entry expires and one client group sends all requests, the request rate does not affect the hit ratio. */
function isIndependentOfLoad(
  { clients, duration, nodes }: Scenario,
  { params }: NodeGroup,
  isWarm = false,
): boolean {
  const hasHeaders = nodes.some((each) => 'headers' in each.params);
  return clients.length === 1 && !hasHeaders && Number(params.ttl) >= (isWarm ? Infinity : duration);
}
