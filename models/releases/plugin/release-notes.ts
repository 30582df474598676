/** Describes the course of each release on the first screen of `run`. */
import { formatCount, formatRatio, shareInterval } from '../../../src/analysis/toolkit.js';
import { type NoteWriter, type Row, sumOf } from '../../../src/plugin.js';
import type { ReleaseEvent } from '../channels.js';
import { type Course, eventIn, type Released } from './course.js';
import { rolloutsOf, timeText } from './groups.js';
import { rolloutData } from './rollout-chart.js';

export const releaseNotes: NoteWriter = (scenario, { rows, collected }) => {
  const runs = (collected.get(rolloutData.name) ?? []) as readonly Course[];
  const texts = rolloutsOf(scenario).flatMap(({ controller, target, versions, hasGate }) => {
    const courses = versions.flatMap((version, i) => {
      const all = runs.flatMap(({ seed, releases }) => {
        const own = releases.filter(({ by }) => by === controller.name)[i];
        return own === undefined ? [] : { ...own, seed };
      });
      if (all.length === 0) return [];
      const course = runs.length === 1 ? ofOneRun(all[0]!) : ofRuns(all, hasGate);
      return `${version} of ${target.name} began at ${timeText(all[0]!.events[0]!.at)}. ${course}`;
    });
    const own = rows.filter(({ of, quantile }) => of === controller.name && quantile === undefined);
    return [...courses, ...(courses.length === 0 ? [] : costText(own, courses.length * runs.length > 1))];
  });
  return texts.map((text) => ({ label: 'Release', text }));
};

const valuesText = ({ detail }: ReleaseEvent): string => (detail === '' ? '' : ` (${detail})`);

function ofOneRun(release: Released): string {
  const at = (what: ReleaseEvent['what']) => timeText(eventIn(release, what)!.at);
  const has = (what: ReleaseEvent['what']) => eventIn(release, what) !== undefined;
  const check = eventIn(release, 'fails') ?? eventIn(release, 'passes');
  const verb = has('fails') ? 'stopped it' : 'passed it';
  const end = has('is complete')
    ? `It was complete at ${at('is complete')}.`
    : has('is rolled back')
      ? `The rollback was complete at ${at('is rolled back')}.`
      : `${has('fails') ? 'The rollback' : 'It'} was not completed.`;
  return [
    ...(check ? [`The gate ${verb} at ${timeText(check.at)}${valuesText(check)}.`] : []),
    ...(has('stalls') ? [`It stalled at ${at('stalls')}.`] : []),
    end,
  ].join(' ');
}

function ofRuns(all: readonly (Released & { readonly seed: string })[], hasGate: boolean): string {
  const count = all.length;
  const delays = (what: ReleaseEvent['what']) =>
    all.flatMap((each) => {
      const event = eventIn(each, what);
      return event === undefined ? [] : event.at - each.events[0]!.at;
    });
  const often = (times: readonly number[], interval = '') =>
    `in ${formatCount(times.length)} of ${formatCount(count, 'run')}${interval}${times.length === 0 ? '' : `, after ${timeText(sumOf(times, (each) => each) / times.length)}${new Set(times.map(timeText)).size > 1 ? ' on average' : ''}`}`;
  const [stopped, stalled, complete] = [delays('fails'), delays('stalls'), delays('is complete')];
  const { low, high } = shareInterval({ part: stopped.length, count, effect: 0, batches: count });
  const passed = all.find((each) => eventIn(each, 'passes') && !eventIn(each, 'fails'));
  const shown = passed ?? all.find((each) => eventIn(each, 'fails'));
  const check = shown && eventIn(shown, passed ? 'passes' : 'fails');
  const interval = ` (95 % interval: ${Math.floor(100 * low)} to ${Math.ceil(100 * high)} %)`;
  return [
    ...(hasGate ? [`The gate stopped it ${often(stopped, interval)}.`] : []),
    ...(stalled.length > 0 ? [`It stalled ${often(stalled)}.`] : []),
    ...(stopped.length < count ? [`It was completed ${often(complete)}.`] : []),
    ...(check?.detail
      ? [`With seed ${shown!.seed}, the gate ${passed ? 'passed' : 'failed'}: ${check.detail}.`]
      : []),
  ].join(' ');
}

function costText(rows: readonly Row[], isMean: boolean): string[] {
  const [failed, budget] = ['failed-requests', 'budget-spent'].map(
    (key) => rows.find(({ measured }) => measured === key)?.value,
  );
  if (failed == null || budget == null) return [];
  if (failed === 0) return ['No request failed after the release began'];
  const requests =
    failed < 10 && !Number.isInteger(failed)
      ? `${failed.toPrecision(2)} requests`
      : formatCount(Math.round(failed), 'request');
  return [
    `${requests} failed ${isMean ? 'per release, on average' : 'after the release began'}, which is ${formatRatio(budget, 2)} of the error budget of 30 days`,
  ];
}
