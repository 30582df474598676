/** Reports the hit ratio and the start of each cache. A cache gets at most one warning, so that the advice is consistent. */
import { wholeWindows, windowStep } from '../../../src/analysis/toolkit.js';
import { formatRatio } from '../../../src/model/index.js';
import {
  allSteps,
  changeOf,
  durationNotation,
  type NodeGroup,
  type NoteWriter,
  type Scenario,
  stepsOf,
} from '../../../src/plugin.js';
import { hasPlainRatio } from '../plain-ratio.js';
import { trendOf, type Window } from './trend.js';
import type { StartFacts } from './warm-start/facts.js';

export const cacheNotes: NoteWriter = (scenario, { rows, series, crashed, prepared }) => {
  const caches = series.flatMap(({ group, key, windows }) => {
    if (key !== 'hit') return [];
    const start = prepared.get(group) as StartFacts | undefined;
    return { windows, start, group: scenario.nodes.find(({ name }) => name === group)! };
  });
  const ratios = caches.flatMap(({ group, start }) => {
    const { value } = rows.find(({ of, measured }) => of === group.name && measured === 'hit') ?? {};
    const remark = isPlain(group) ? ' (fixed)' : start?.isWarm ? ' (warm start)' : '';
    return value == null ? [] : `${formatRatio(value)} at ${group.name}${remark}`;
  });
  const warnings = caches.flatMap(({ group, windows, start }) => {
    if (windows.every(({ count }) => count === 0))
      return 'cachedOperations' in group.params && !crashed.has(group.name) && !carriesPushes(scenario, group)
        ? unusedText(group)
        : [];
    if (isPlain(group)) return crashed.has(group.name) ? crashText(group) : [];
    const flaw = flawText(group, start);
    const trend = trendText(scenario, group, windows, start);
    if (trend !== undefined) return flaw === undefined ? trend : `${flaw}. ${trend}`;
    if (flaw === undefined) return [];
    return `${flaw}. ${start!.isWarm ? 'Check the hit ratio with a longer warmUp' : 'Use a warmUp in which the cache can fill, and set start: cold to remove this warning'}`;
  });
  return [
    ...warnings.map((text) => ({ text })),
    ...(ratios.length === 0 ? [] : [{ label: 'Hit ratio', text: ratios.join(', ') }]),
  ];
};

const isPlain = ({ params }: NodeGroup): boolean => 'hitRatio' in params && hasPlainRatio(params);

const carriesPushes = ({ nodes }: Scenario, { name }: NodeGroup): boolean =>
  nodes
    .flatMap(stepsOf)
    .some(({ steps }) => [...allSteps(steps)].some((step) => 'via' in step && step.via === name));

const unusedText = ({ name }: NodeGroup): string =>
  `The cache ${name} received no reads. If your reads have another name, declare it, as in operations: { view: read }`;

const crashText = ({ name }: NodeGroup): string =>
  `A crash does not empty ${name}, because its hit ratio is fixed. To see the load after a cold restart, replace hitRatio with capacity`;

function flawText({ name, params }: NodeGroup, start: StartFacts | undefined): string | undefined {
  // With a `ttl` of 0, entries expire immediately, so a warm start makes no difference.
  if (start?.flaw === undefined || params.ttl === 0) return undefined;
  const state = start.isWarm
    ? `The warm start of ${name} is approximate`
    : `The cache ${name} could not start warm`;
  return `${state}, because ${start.flaw}`;
}

/** Describes a trend in the hit ratio before the first fault, unless a change of the load explains it. */
function trendText(
  scenario: Scenario,
  group: NodeGroup,
  windows: readonly Window[],
  start: StartFacts | undefined,
): string | undefined {
  const { warmUp, duration, faults, clients } = scenario;
  // A fault that lasts for the whole run changes nothing during the run.
  const starts = faults.filter((fault) => fault.at > 0 || fault.duration !== undefined).map(({ at }) => at);
  const end = Math.min(duration, ...starts, ...clients.map(({ until }) => until));
  const step = windowStep(duration);
  const trend = trendOf(
    wholeWindows({ warmUp, duration: end, step }, windows),
    wholeWindows({ warmUp: warmUp / 2, duration: warmUp, step }, windows),
  );
  if (trend === undefined) return undefined;
  const isRising = trend.last > trend.first;
  const isLoadConstant = changeOf({ ...scenario, faults: [], duration: end }) === undefined;
  if (!isLoadConstant && !(isRising && isIndependentOfLoad(scenario, group, start?.isWarm))) return undefined;
  const verb = trend.continues
    ? `is still ${isRising ? 'rising' : 'falling'}`
    : `${isRising ? 'rises' : 'falls'} after the warm-up`;
  const period = [warmUp, end].map((at: number) => durationNotation(at)).join(' to ');
  const remedy =
    isRising && 'start' in group.params && start === undefined
      ? `Set start: warm on ${group.name}, or increase warmUp`
      : 'Increase warmUp and duration';
  return (
    `The hit ratio of ${group.name} ${verb}: ${formatRatio(trend.first)} in the first third of the time from ${period}, ` +
    `and ${formatRatio(trend.last)} in the last. The results ${isRising ? 'overstate' : 'understate'} the steady-state load behind the cache. ${remedy}`
  );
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
