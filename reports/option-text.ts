/** The sentences about the options of a file: which meet the objectives, and where they differ. */

import { formatCount, formatNumber, formatRatio, trimZeros } from '../src/analysis/format.js';
import type { Latency, Limit, OptionResult, OptionsResult } from '../src/analysis/results/options.js';
import { listed } from '../src/kernel/text.js';
import { brief, capital, counted, number, quantileName, quantity } from './charts/text.js';

export const isChecked = <Entry extends object>(
  entry: Entry,
): entry is Exclude<Entry, { unchecked: string }> => !('unchecked' in entry);

export const loadText = ({ unit }: Pick<Limit, 'unit'>, load: number): string =>
  unit === 'count' ? counted(Math.round(load), 'client') : `${number(load)}/s`;

export const subjectText = ({ subject }: Latency): string => subject.replace('.', ' ');

/** `p99 latency of app write` */
export const latencyName = (latency: Latency): string =>
  `${quantileName(latency.quantile)} latency of ${subjectText(latency)}`;

export const percentileIn = ({ percentiles }: Latency['places'][number], wanted: number) =>
  percentiles.find(({ quantile }) => quantile === wanted);

/** A fault without the time at which it begins. */
const faultName = (text: string): string => text.replace(/ at \S+(?=$| for )/, '');

/** The value of an option, and the range in which the true value may lie. */
interface Entry {
  readonly name: string;
  readonly value: number;
  readonly low: number;
  readonly high: number;
}

type Estimate = {
  readonly value: number | null;
  readonly ciLow?: number | null;
  readonly ciHigh?: number | null;
};

function entriesOf(
  { variants }: OptionsResult,
  estimateOf: (option: OptionResult) => Estimate | false | undefined,
): Entry[] {
  return variants.flatMap((option) => {
    const { value = null, ciLow = null, ciHigh = null } = estimateOf(option) || {};
    return value === null ? [] : { name: option.text, value, low: ciLow ?? value, high: ciHigh ?? value };
  });
}

/**
 * The best and the worst options, if their ranges do not overlap. Each end also has the options that cannot be told from it, but
 * can from the other end.
 */
function endsOf(
  entries: readonly Entry[],
  better: 'lower' | 'higher',
): readonly [Entry[], Entry[]] | undefined {
  const sorted = entries.toSorted((a, b) => (better === 'lower' ? a.value - b.value : b.value - a.value));
  const isAlike = (a: Entry, b: Entry) => a.low <= b.high && b.low <= a.high;
  const best = sorted[0];
  const worst = sorted.at(-1);
  if (best === undefined || worst === undefined || isAlike(best, worst)) return undefined;
  const near = (end: Entry, other: Entry) =>
    sorted.filter((each) => isAlike(each, end) && !isAlike(each, other));
  return [near(best, worst), near(worst, best).reverse()];
}

/** `async has the lowest p99 latency (16 ms), and raft-3 and raft-5 the highest (about 104 ms)` */
function contrast(
  entries: readonly Entry[],
  better: 'lower' | 'higher',
  what: string,
  format: (value: number) => string,
): string | undefined {
  const ends = endsOf(entries, better);
  if (ends === undefined) return undefined;
  const [best, worst] = ends.map((end) => {
    const values = [...new Set(end.toSorted((a, b) => a.value - b.value).map(({ value }) => format(value)))];
    return {
      names: listed(end.map(({ name }) => name)),
      value: values.length > 1 ? `${values[0]} to ${values.at(-1)}` : values[0],
    };
  });
  const [first, last] = better === 'lower' ? ['lowest', 'highest'] : ['highest', 'lowest'];
  const verb = ends[0].length > 1 ? 'have' : 'has';
  return `${best!.names} ${verb} the ${first} ${what} (${best!.value}), and ${worst!.names} the ${last} (${worst!.value})`;
}

const firstLatency = ({ variants }: OptionsResult): Latency | undefined =>
  variants.map(({ latency }) => latency).find(isChecked);

const tailsOf = (result: OptionsResult, first: Latency): Entry[] =>
  entriesOf(
    result,
    ({ latency }) =>
      isChecked(latency) &&
      latencyName(latency) === latencyName(first) &&
      percentileIn(latency.places[0]!, first.quantile),
  );

export function tailFinding(result: OptionsResult): string | undefined {
  const first = firstLatency(result);
  if (first === undefined) return undefined;
  const tails = tailsOf(result, first);
  const found = contrast(tails, 'lower', latencyName(first), (value) => brief(value, 'ms'));
  return found ?? (tails.length > 1 ? `The runs show no difference in the ${latencyName(first)}` : undefined);
}

/** A limit lies between the load that passes and the one that fails. */
const limitsOf = (result: OptionsResult): Entry[] =>
  entriesOf(
    result,
    ({ limit }) =>
      isChecked(limit) && { value: limit.held, ciLow: limit.held, ciHigh: limit.failed ?? Infinity },
  );

export function capacityFinding(result: OptionsResult): string | undefined {
  const limits = limitsOf(result);
  const first = result.variants.map(({ limit }) => limit).find(isChecked);
  if (limits.length === 0) return undefined;
  const format = (load: number) => loadText(first!, load);
  const least = format(Math.min(...limits.map(({ value }) => value)));
  return (
    contrast(limits, 'higher', 'load limit', format) ??
    (limits.length === 1
      ? `${limits[0]!.name} sustains ${least}`
      : `${listed(limits.map(({ name }) => name))} sustain at least ${least}, and the runs show no difference`)
  );
}

/** The faults of all options, in the order of their first appearance. */
export const faultsOf = ({ variants }: OptionsResult): string[] => [
  ...new Set(
    variants.flatMap(({ availability }) =>
      isChecked(availability) ? availability.faults.map(({ text }) => faultName(text)) : [],
    ),
  ),
];

export const availabilityIn = ({ availability }: OptionResult, fault: string) =>
  isChecked(availability) ? availability.faults.find(({ text }) => faultName(text) === fault) : undefined;

/** Names the options that have a flaw, and those in whose runs it was not seen. */
function flawText(
  entries: readonly Entry[],
  textOf: (entry: Entry) => string,
  absent: string,
): string | undefined {
  const flawed = entries.filter(({ value }) => value > 0);
  const others = entries.filter(({ value }) => value === 0).map(({ name }) => name);
  if (flawed.length === 0) return undefined;
  return `${listed(flawed.map(textOf))}${others.length === 0 ? '' : `. No run of ${listed(others, Infinity, 'or')} ${absent}`}`;
}

/** The entries in which the options differ by more than chance. */
export function differencesOf(result: OptionsResult): { readonly label: string; readonly text: string }[] {
  const latency = firstLatency(result);
  const cost = result.variants.map(({ cost }) => cost).find(isChecked);
  const all = [
    ['Latency', latency && endsOf(tailsOf(result, latency), 'lower') && tailFinding(result)],
    ['Load limit', endsOf(limitsOf(result), 'higher') && capacityFinding(result)],
    ...faultsOf(result).map((fault) => [
      'Availability',
      contrast(
        entriesOf(result, (option) => availabilityIn(option, fault)),
        'higher',
        `availability during ${fault}`,
        formatRatio,
      ),
    ]),
    [
      'Lost writes',
      flawText(
        entriesOf(result, ({ lostWrites }) => isChecked(lostWrites) && lostWrites),
        ({ name, value }) =>
          `${name} loses ${writesText(value)} acknowledged ${value === 1 ? 'write' : 'writes'} on average`,
        'lost one',
      ),
    ],
    [
      'Staleness',
      flawText(
        entriesOf(result, ({ staleness }) => isChecked(staleness) && { value: staleness.max_ms }),
        ({ name, value }) => `${name} has reads that are up to ${brief(value, 'ms')} old`,
        'had a stale read',
      ),
    ],
    [
      'Cost',
      cost &&
        contrast(
          entriesOf(
            result,
            (option) => isChecked(option.cost) && option.cost.unit === cost.unit && option.cost,
          ),
          'lower',
          'cost',
          (value) => quantity(value, cost.unit),
        ),
    ],
  ] as const;
  return all.flatMap(([label, text]) => (label && text ? { label, text } : []));
}

export const writesText = (count: number): string =>
  count >= 100 ? formatCount(Math.round(count)) : trimZeros(formatNumber(count, 2));

/** Which options meet their objectives. */
export function choiceText({ variants, objectives }: OptionsResult): string {
  const passing = variants.filter(({ verdict }) => verdict === 'pass').map(({ text }) => text);
  const all = formatCount(variants.length, 'option');
  const claim = (isOne: boolean) =>
    objectives.length > 0
      ? `${isOne ? 'meets' : 'meet'} the objectives`
      : `${isOne ? 'keeps' : 'keep'} up with the load`;
  if (passing.length === 0)
    return `None of the ${all} ${variants.every(({ verdict }) => verdict === 'fail') ? claim(true) : `is shown to ${claim(false)}`}`;
  return passing.length === variants.length && passing.length > 1
    ? capital(`all ${all} ${claim(false)}`)
    : `${passing.length} of ${all} ${claim(passing.length === 1)}: ${listed(passing)}`;
}
