/** The table of phases agrees with the raw operations, calls and states of stations, in generated systems with faults. */
import { expect, test } from 'vitest';
import { builtinModels } from '../../../../models/index.js';
import { phasesOf } from '../../../../src/experiment/explain/phases.js';
import { simulate } from '../../../../src/experiment/run/simulate.js';
import { numbersFrom } from '../../../../src/kernel/collect.js';
import { faultySystemOf } from '../../../generator/systems.js';
import { parsed } from '../../../support/evaluated.js';
import { rawLog, recomputed } from './raw.js';

const models = new Map(builtinModels.map((model) => [model.name, model]));

/** Compares each cell with the raw data of a period that is `shift` ns later. */
function compared(number: number, shift = 0) {
  const read = parsed(JSON.stringify(faultySystemOf(number).scenario));
  if (!read.ok) throw new Error(JSON.stringify(read.problems));
  const scenario = {
    ...read.scenario,
    clients: read.scenario.clients.map((each) => ({ ...each, history: true })),
  };
  const log = rawLog();
  const { record } = simulate(scenario, models, { seed: '1', ...log.options });
  log.flush();
  const { rows, columns } = phasesOf(
    scenario,
    record,
    scenario.expect.map(() => ({ verdict: 'fail' })),
  );
  return rows.flatMap(({ values, ...series }) =>
    columns.flatMap(({ from_s, to_s }, i) => {
      const raw = recomputed(
        log,
        record,
        series,
        Math.round(from_s * 1e9) + shift,
        Math.round(to_s * 1e9) + shift,
      );
      if (raw === undefined) return [];
      const { value } = values[i]!;
      // Only percentiles are approximate, by half the width of a bucket.
      const tolerance = series.unit === 'ms' ? 1 / 256 : 1e-9;
      const agrees =
        raw === null || value === null ? raw === value : Math.abs(value - raw) <= tolerance * raw;
      return {
        number,
        source: series.source,
        cell: `${series.of} ${series.label} from ${from_s}`,
        value,
        raw,
        agrees,
      };
    }),
  );
}

test('each value is that of the raw data', () => {
  const cells = numbersFrom(0, 10).flatMap((i) => compared(4 * i));
  expect(cells.filter(({ agrees }) => !agrees)).toEqual([]);
  for (const source of ['client', 'edge', 'group', 'resource'])
    expect(cells.filter((each) => each.source === source).length, source).toBeGreaterThan(10);
});

test('control: periods that are 100 ms late disagree', () => {
  const wrong = compared(0, 1e8).filter(({ agrees }) => !agrees);
  expect(wrong.map(({ source }) => source)).toEqual(expect.arrayContaining(['client', 'resource']));
});
