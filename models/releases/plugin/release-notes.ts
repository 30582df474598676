/** Describes each release in the summary of `run`, and warns if the run ended before the release did. */
import { formatCount, shareInterval } from '../../../src/analysis/toolkit.js';
import { formatDuration, formatRatio } from '../../../src/model/index.js';
import { type NoteWriter, sumOf } from '../../../src/plugin.js';
import type { ReleaseEvent } from '../channels.js';
import { eventIn, isInProgress } from './course.js';
import { damageText, lastingDamage } from './damage.js';
import { rolloutsOf, timeText } from './groups.js';
import { lastCheck, type Observed, type ObservedRelease, releasesOver } from './observed.js';
import { rolloutData } from './rollout-chart.js';

/** The interpolation of a percentile is mentioned only if its relative error exceeds this value. */
const INTERPOLATION_MAX = 0.2;

export const releaseNotes: NoteWriter = (scenario, { rows, collected }) => {
  const runs = (collected.get(rolloutData.name) ?? []) as readonly Observed[];
  const releases = releasesOver(scenario, runs);
  const texts = rolloutsOf(scenario).flatMap(({ controller: { name } }) => {
    const own = releases.filter(({ controller }) => controller.name === name);
    const courses = own.map(({ version, target, all, hasGate }) => {
      const course = runs.length === 1 ? ofOneRun(all[0]!) : ofRuns(all, hasGate);
      const drains = target.connections?.drain
        ? ' It does not wait for old nodes to close their sessions.'
        : '';
      return `${version} of ${target.name} began at ${timeText(all[0]!.events[0]!.at)}. ${course}${drains}`;
    });
    const means = rows.filter(({ of, quantile }) => of === name && quantile === undefined);
    return [
      ...courses,
      ...damageText(
        own.flatMap(({ all }) => all),
        means,
      ),
    ];
  });
  const warnings = releases.flatMap(({ version, target, all }) => {
    const open = all.filter(isInProgress).length;
    const often = all.length === 1 ? 'the run' : `${formatCount(open)} of ${formatCount(all.length, 'run')}`;
    return [
      ...(open === 0
        ? []
        : [
            `The release of ${version} is still in progress at the end of ${often}. Its measures are incomplete until the duration is longer`,
          ]),
      ...lastingDamage(target, version, all),
    ];
  });
  return [...texts.map((text) => ({ label: 'Release', text })), ...warnings.map((text) => ({ text }))];
};

const valuesText = ({ detail }: ReleaseEvent): string => (detail === '' ? '' : ` (${detail})`);

function ofOneRun(release: ObservedRelease): string {
  const at = (what: ReleaseEvent['what']) => timeText(eventIn(release, what)!.at);
  const has = (what: ReleaseEvent['what']) => eventIn(release, what) !== undefined;
  const check = lastCheck(release);
  const verb = has('fails') ? 'stopped it' : 'passed it';
  const end = has('is complete')
    ? `It was complete at ${at('is complete')}.`
    : has('is rolled back')
      ? `The rollback was complete at ${at('is rolled back')}.`
      : isInProgress(release)
        ? 'It was still in progress at the end.'
        : `${has('fails') ? 'The rollback' : 'It'} was not completed.`;
  return [
    ...(check ? [`The gate ${verb} at ${timeText(check.at)}${valuesText(check)}.`] : []),
    ...(has('stalls') ? [`It stalled at ${at('stalls')}${valuesText(eventIn(release, 'stalls')!)}.`] : []),
    end,
    ...interpolationText(release),
  ].join(' ');
}

function ofRuns(all: Observed, hasGate: boolean): string {
  const count = all.length;
  const delays = (what: ReleaseEvent['what']) =>
    all.flatMap((each) => {
      const event = eventIn(each, what);
      return event === undefined ? [] : event.at - each.events[0]!.at;
    });
  const often = (times: readonly number[], interval = '') =>
    `in ${formatCount(times.length)} of ${formatCount(count, 'run')}${interval}${times.length === 0 ? '' : `, after ${timeText(sumOf(times) / times.length)}${new Set(times.map(timeText)).size > 1 ? ' on average' : ''}`}`;
  const stopped = delays('fails');
  const stalled = delays('stalls');
  const complete = delays('is complete');
  const { low, high } = shareInterval({ part: stopped.length, count, effect: 0, batches: count });
  const passed = all.find((each) => eventIn(each, 'passes') && !eventIn(each, 'fails'));
  const shown = passed ?? all.find((each) => eventIn(each, 'fails'));
  const check = shown && eventIn(shown, passed ? 'passes' : 'fails');
  const starved = all.find((each) => eventIn(each, 'stalls')?.detail);
  const open = all.filter(isInProgress).length;
  const interval = open > 0 ? ' so far' : ` (95 % interval: ${formatRatio(low)} to ${formatRatio(high)})`;
  return [
    ...(hasGate && open < count ? [`The gate stopped it ${often(stopped, interval)}.`] : []),
    ...(stalled.length > 0 ? [`It stalled ${often(stalled)}.`] : []),
    ...(stopped.length + open < count ? [`It was completed ${often(complete)}.`] : []),
    ...(open > 0
      ? [`It was still in progress at the end of ${formatCount(open)} of ${formatCount(count, 'run')}.`]
      : []),
    ...(check?.detail
      ? [`With seed ${shown!.seed}, the gate ${passed ? 'passed' : 'failed'}: ${check.detail}.`]
      : []),
    ...(starved
      ? [
          `With seed ${starved.seed}, the gate saw too few requests${valuesText(eventIn(starved, 'stalls')!)}.`,
        ]
      : []),
    ...(shown ? interpolationText(shown) : []),
  ].join(' ');
}

/**
 * Reports a large interpolation error in the gate's percentile. If the true value lies in another bucket, nothing is
 * reported, because the difference then has another cause, such as a change after the check.
 */
function interpolationText(release: ObservedRelease): string[] {
  const { truePercentile: truth } = release;
  const { percentile, version } = lastCheck(release) ?? {};
  if (percentile === undefined || truth === undefined) return [];
  const {
    name,
    value,
    bucket: [from, to],
  } = percentile;
  if (truth <= from || truth > to || Math.abs(value - truth) <= INTERPOLATION_MAX * truth) return [];
  return [
    `The gate's ${name} is interpolated within the bucket from ${formatDuration(from)} to ${formatDuration(to)}; the true ${name} of ${version} is ${formatDuration(truth)}.`,
  ];
}
