/** Charts a cache's hit ratio, the load on its store and the clients' results over time, with one column per variant. */

import {
  frame,
  highest,
  measuredText,
  notDrawn,
  number,
  quantity,
  variantsOf,
  windowStep,
} from '../../../reports/charts/toolkit.js';
import { listed } from '../../../src/analysis/toolkit.js';
import { type FamilyChart, type SweepResult, sumOf } from '../../../src/plugin.js';
import { cacheData } from './cache-data.js';
import { type CacheVariant, cacheGrid, hitRatioOf, isFailing, measuredOf } from './cache-grid.js';

const COLUMNS_MAX = 5;
/** A fall of the hit ratio is reported if it is at least this large. */
const FALL_MIN = 0.1;
/** Chance moves the hit ratio of one of 60 windows by up to this many standard errors. */
const CHANCE_MAX = 4;

const about = {
  dataset: cacheData,
  title: 'The cache over time',
  question: 'When does the cache miss, and what does that do to the store and to the clients?',
  howToRead: () =>
    'When the hit ratio falls, more requests reach the store. When the store reaches its capacity, requests queue, latency rises, and clients time out. Latency is not drawn while over 1 % of the requests fail.',
};

export const cacheOverTime: FamilyChart = {
  ...about,
  name: 'cache-over-time',
  needs: 'reads from a cache',
  applies: (data) => cacheData.in(data)?.windows.some(({ reads }) => reads > 0) ?? false,
  spec(data) {
    const { result } = data;
    const variant = { ...cacheData.in(data)!, name: '', fullName: '', expectations: result.expectations };
    return frame(result, { title: courseOf(variant), subtitle: [] }, cacheGrid([variant], outcomeOf));
  },
};

export const cacheByVariant: FamilyChart<SweepResult> = {
  ...about,
  name: 'cache-by-variant',
  needs: 'cache metrics over time (list this chart under "report" in the scenario to record them)',
  applies: (result) => cachesOf(result).length > 0,
  spec(result) {
    const all = cachesOf(result);
    const drawn = all.slice(0, COLUMNS_MAX);
    const notes = [notDrawn(all.length - drawn.length, 'more design')];
    return frame(result, { title: comparisonOf(drawn), subtitle: [], notes }, cacheGrid(drawn, outcomeOf));
  },
};

function cachesOf(result: SweepResult): readonly CacheVariant[] {
  // The name of an alternative speaks for itself, but the value of a parameter needs its label.
  const isLabelled = result.parameters.some(({ path, values }) => values.length > 1 && path.includes('.'));
  return variantsOf(result, undefined).flatMap(({ name, fullName, points: [first] }) => {
    const cache = cacheData.in(first!.point);
    const { expectations = [] } = first!.point;
    return cache === undefined
      ? []
      : { ...cache, name: isLabelled ? fullName : name, fullName, expectations };
  });
}

const neverRecovers = (variant: CacheVariant): boolean => isFailing(measuredOf(variant).at(-1)!);
const failingSeconds = (variant: CacheVariant): number =>
  measuredOf(variant).filter(isFailing).length * windowStep(variant.windows);
const worstP99 = (variant: CacheVariant): number =>
  highest(measuredOf(variant).map(({ p99_ms }) => p99_ms ?? 0));

function outcomeOf(variant: CacheVariant): string {
  if (neverRecovers(variant)) return 'errors until the end';
  if (failingSeconds(variant) > 0) return `errors for ${number(failingSeconds(variant))} s`;
  return worstP99(variant) > 0 ? `p99 up to ${number(worstP99(variant))} ms` : '';
}

/** Describes the hit ratio of one run and its effect on the clients. */
function courseOf(variant: CacheVariant): string {
  const windows = measuredOf(variant).filter(({ reads }) => reads > 0);
  const ratios = windows.map((window) => hitRatioOf(window)!);
  const share = (value: number) => measuredText(Number(value.toFixed(2)), 'ratio');
  const mean = sumOf(windows, ({ hits }) => hits) / sumOf(windows, ({ reads }) => reads);
  const isChance = (ratio: number, i: number) =>
    Math.abs(ratio - mean) <= CHANCE_MAX * Math.sqrt((mean * (1 - mean)) / windows[i]!.reads);
  if (windows.length > 0 && ratios.every(isChance))
    return `The hit ratio of ${variant.cache} stays near ${share(mean)}`;
  const lowest = ratios.reduce((a, b) => Math.min(a, b), 1);
  const before = highest(ratios.slice(0, ratios.indexOf(lowest)));
  // A dip is not the news if the ratio later rises by more.
  const course =
    before - lowest >= Math.max(FALL_MIN, highest(ratios) - before)
      ? `falls from ${share(before)} to ${share(lowest)}`
      : `is between ${share(Math.min(lowest, highest(ratios)))} and ${share(highest(ratios))}`;
  const seconds = failingSeconds(variant);
  const effect =
    seconds === 0
      ? ''
      : `, and requests fail ${neverRecovers(variant) ? 'until the end of the run' : `for ${number(seconds)} s`}`;
  return `The hit ratio of ${variant.cache} ${course}${effect}`;
}

/** Names the designs in which requests fail, or else the one with the highest latency. */
function comparisonOf(variants: readonly CacheVariant[]): string {
  if (variants.length === 1) return courseOf(variants[0]!);
  const where = (some: readonly CacheVariant[]) =>
    some.length === variants.length
      ? `in all ${variants.length} designs`
      : some.length > 2
        ? `in ${some.length} of ${variants.length} designs`
        : `only with ${listed(some.map(({ fullName }) => fullName))}`;
  const stuck = variants.filter(neverRecovers);
  const failing = variants.filter((each) => failingSeconds(each) > 0);
  if (stuck.length > 0) return `Requests keep failing until the end ${where(stuck)}`;
  if (failing.length > 0) return `Over 1 % of the requests fail for a time ${where(failing)}`;
  const slowest = variants.toSorted((a, b) => worstP99(b) - worstP99(a))[0]!;
  return worstP99(slowest) === 0
    ? 'The error rate stays below 1 % in all designs'
    : `The p99 latency peaks highest with ${slowest.fullName}, at ${quantity(worstP99(slowest), 'ms')}`;
}
