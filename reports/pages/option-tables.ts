/** The tables that compare the options of a file. Each has one row for an option. */

import { formatCount } from '../../src/analysis/format.js';
import type { Latency, OptionResult, OptionsResult } from '../../src/analysis/results/options.js';
import { listed } from '../../src/kernel/text.js';
import { brief, capital, joinedRange, quantileName, quantity } from '../charts/text.js';
import {
  availabilityIn,
  faultsOf,
  isChecked,
  loadText,
  percentileIn,
  subjectText,
  writesText,
} from '../option-text.js';
import { estimateCell } from './failure-modes.js';
import { type Cell, left, right, type Table, table, verdictCell } from './page.js';
import { column, type StudyColumn, studyTable } from './study-table.js';

const UNCHECKED: Cell = { text: 'not checked' };
const MET = { pass: 'met', fail: 'missed', inconclusive: 'undecided' };
const NAME = column<OptionResult>(left('Option', 10), ({ text }) => text);

const ENTRIES = {
  latency: 'the latency',
  limit: 'the load limit',
  availability: 'the availability in faults',
  lostWrites: 'lost writes',
  staleness: 'the staleness',
  cost: 'the cost',
} as const;

/** One sentence for each reason why entries of the table have no value. */
export function uncheckedTexts({ variants }: OptionsResult): string[] {
  const all = Object.entries(ENTRIES).flatMap(([key, name]) => {
    const open = variants.flatMap((option) => {
      const entry = option[key as keyof typeof ENTRIES];
      return 'unchecked' in entry ? { option: option.text, why: entry.unchecked } : [];
    });
    return Array.from(
      Map.groupBy(open, ({ why }) => why),
      ([why, own]) => ({
        why,
        what: own.length === variants.length ? name : `${name} of ${listed(own.map(({ option }) => option))}`,
      }),
    );
  });
  return Array.from(
    Map.groupBy(all, ({ why }) => why),
    ([why, own]) => capital(`${listed(own.map(({ what }) => what))}, because ${why}`),
  );
}

export function decisionTable(result: OptionsResult): Table {
  const faults = faultsOf(result);
  return studyTable(result.variants, [
    NAME,
    column(left('Objectives', 10, { brief: 'SLO' }), ({ verdict }) =>
      verdictCell(verdict, { text: MET[verdict], brief: MET[verdict] }),
    ),
    ...latencyColumns(result),
    column(right('Load limit', 8, { brief: 'Limit' }), limitCell),
    ...(faults.length > 0
      ? faults.map((fault, i) =>
          availabilityColumn(fault, faults.length > 1 ? `In fault ${i + 1}` : 'In fault'),
        )
      : [column(right('Availability in faults', 1), () => UNCHECKED)]),
    column(right('Lost writes', weightOf(result, 'lostWrites', 6), { brief: 'Lost' }), lossCell),
    column(right('Staleness', weightOf(result, 'staleness', 5), { brief: 'Stale' }), ({ staleness }) =>
      isChecked(staleness)
        ? staleness.max_ms === 0
          ? 'none seen'
          : brief(staleness.max_ms, 'ms')
        : UNCHECKED,
    ),
    column(right('Cost', weightOf(result, 'cost', 7)), ({ cost }) =>
      isChecked(cost) ? quantity(cost.value, cost.unit) : UNCHECKED,
    ),
  ]);
}

/** A terminal has no room for a column without values. The reasons stand below the table. */
const weightOf = ({ variants }: OptionsResult, key: keyof typeof ENTRIES, weight: number): number =>
  variants.some((option) => isChecked(option[key])) ? weight : 0;

const latenciesOf = ({ variants }: OptionsResult): Latency[] =>
  variants.map(({ latency }) => latency).filter(isChecked);

const quantilesOf = (result: OptionsResult): number[] => [
  ...new Set([0.5, latenciesOf(result)[0]?.quantile ?? 0.99]),
];

function percentileCell(place: Latency['places'][number], quantile: number): Cell {
  const found = percentileIn(place, quantile);
  return found ? estimateCell({ ...found, unit: 'ms' }) : { text: 'too few' };
}

function latencyColumns(result: OptionsResult): StudyColumn<OptionResult>[] {
  const subjects = [...new Set(latenciesOf(result).map(subjectText))];
  const cellOf = (latency: Latency, quantile: number): Cell => {
    const { places } = latency;
    const slowest = percentileCell(places[0]!, quantile);
    const values = places.flatMap((place) => percentileIn(place, quantile)?.value ?? []);
    const [low, high] = [Math.min(...values), Math.max(...values)].map(
      (value) => estimateCell({ value, unit: 'ms' }).text,
    );
    // A terminal has room only for the slowest place.
    return values.length < places.length || low === high
      ? { ...slowest, ...(subjects.length > 1 && { small: `of ${subjectText(latency)}` }) }
      : { text: joinedRange(low!, high!), brief: `≤ ${high}`, small: '(by leader)' };
  };
  return quantilesOf(result).map((quantile, i) => {
    const name = quantileName(quantile);
    const title = subjects.length === 1 ? `${name} of ${subjects[0]}` : `${name} latency`;
    return column(right(title, i === 0 ? 2 : 9, { brief: name }), ({ latency }) =>
      isChecked(latency) ? cellOf(latency, quantile) : UNCHECKED,
    );
  });
}

function limitCell({ limit }: OptionResult): Cell {
  if (!isChecked(limit)) return UNCHECKED;
  const { held, failed } = limit;
  if (held === null) return { text: failed === null ? 'undecided' : 'no load passes' };
  const load = loadText(limit, held);
  const isOpen = failed === null || failed > BRACKET_MAX * held;
  return {
    ...(isOpen ? { text: `at least ${load}`, brief: `≥ ${load}` } : { text: load, brief: load }),
    ...(failed !== null && { small: `(${loadText(limit, failed)} fails)` }),
  };
}

/** If the next failure is further away than this factor, the loads in between are undecided. */
const BRACKET_MAX = 1.2;

const availabilityColumn = (fault: string, brief: string) =>
  column<OptionResult>(right(`Availability in ${fault}`, 7, { brief }), (option) => {
    if (!isChecked(option.availability)) return UNCHECKED;
    const found = availabilityIn(option, fault);
    if (found === undefined) return 'no such fault';
    return found.value === null
      ? { ...UNCHECKED, small: '(it hit nothing)' }
      : estimateCell({ ...found, unit: 'ratio' });
  });

function lossCell({ lostWrites, runs }: OptionResult): Cell {
  if (!isChecked(lostWrites)) return UNCHECKED;
  const { value, ciLow, ciHigh, rpo_ms } = lostWrites;
  const notes = [
    ...(rpo_ms > 0 ? [`RPO ${brief(rpo_ms, 'ms')}`] : []),
    ...(lostWrites.runs < runs ? [`known in ${lostWrites.runs} of ${formatCount(runs, 'run')}`] : []),
  ];
  return {
    text: value === 0 ? 'none seen' : writesText(value!),
    brief: writesText(value!),
    ...(ciLow !== null && { interval: `${writesText(ciLow)} to ${writesText(ciHigh!)}` }),
    ...(notes.length > 0 && { small: `(${notes.join(', ')})` }),
  };
}

/** The value and the result of each objective. It has no rows if there are no objectives. */
export function objectivesTable({ objectives, variants }: OptionsResult): Table {
  const cellOf = ({ expectations }: OptionResult, objective: string): Cell => {
    const own = expectations.find(({ text }) => text === objective);
    if (own === undefined) return UNCHECKED;
    const result = own.isCutShort ? 'met so far' : MET[own.verdict];
    const { text: value, interval } = estimateCell(own.metric);
    return {
      ...(own.metric ? { text: `${value}, ${result}`, ...(interval && { interval }) } : { text: result }),
      ...(!own.isCutShort && { verdict: own.verdict }),
    };
  };
  return studyTable(objectives.length === 0 ? [] : variants, [
    NAME,
    ...objectives.map(({ text, words }) =>
      column<OptionResult>(right(/^p\d/.test(words) ? words : capital(words)), (option) =>
        cellOf(option, text),
      ),
    ),
  ]);
}

/** It has no rows if no option has a choice of places. */
export function placesTable(result: OptionsResult): Table {
  const quantiles = quantilesOf(result);
  const rows = result.variants.flatMap(({ text, latency }) =>
    isChecked(latency) && latency.places.length > 1
      ? latency.places
          .toReversed()
          .map((place, i) => [
            i === 0 ? text : '',
            place.leader!,
            ...quantiles.map((each) => percentileCell(place, each)),
          ])
      : [],
  );
  return table(
    ['Option', 'Leader in', ...quantiles.map((each) => right(`${quantileName(each)} latency`))],
    rows,
  );
}

export const changesTable = ({ variants }: OptionsResult): Table =>
  studyTable(variants, [
    NAME,
    column(left('Differences from the scenario file'), ({ changes }) => changes.join('; ') || 'none'),
  ]);
