/** The one figure of a scenario by which guesses are ranked, and its value in runs. */

import {
  formatDuration,
  formatMissing,
  formatNumber,
  formatRate,
  formatRatio,
} from '../../analysis/format.js';
import { measure, p99Of, type What } from '../../analysis/metrics/measure.js';
import type { Answer } from '../../analysis/results/sensitivity.js';
import { figuresIn, judgeMeasured, type Measured } from '../../scenario/expectations/measured.js';
import type { Scenario } from '../../scenario/scenario.js';
import { besideOf } from '../size/judge.js';
import { unitOf } from '../size/outcome.js';
import type { RunSummary } from '../summary.js';

export interface Figure {
  readonly name: string;
  readonly unit: string;
  /** Of one run, or of several merged. */
  read(runs: Pick<RunSummary, 'metrics' | 'measures'>): Pick<Answer, 'value' | 'text'>;
}

/** The figure of the first bound that the scenario expects; else the p99 of its first client group. */
export function figureOf({ expect, clients }: Pick<Scenario, 'expect' | 'clients'>): Figure {
  const first = expect.find((each) => each.kind === 'bound' || each.kind === 'measured');
  const name = first?.text.replace(/\s*[<>]=?\s*\S+/, '') ?? '';
  if (first !== undefined) return first.kind === 'bound' ? ofMetrics(name, first) : ofModel(name, first);
  const [client] = clients;
  if (client !== undefined) return ofMetrics(`p99(${client.name})`, p99Of(client.name));
  return {
    name: 'the verdict (expect has no bound whose figure could rank them)',
    unit: 'count',
    read: () => ({ value: null, text: '' }),
  };
}

const NONE = { value: null, text: 'no figure' };
const NS_PER_MS = 1e6;

export function textOf(value: number, unit: string): string {
  if (unit === 'ms') return formatDuration(value * NS_PER_MS);
  if (unit === '1/s') return formatRate(value);
  return unit === 'ratio' ? formatRatio(value) : formatNumber(value);
}

function ofMetrics(name: string, what: What): Figure {
  const { unit, scale } = unitOf(what.metric);
  return {
    name,
    unit,
    read({ metrics }) {
      const found = measure(metrics, what);
      if (found.kind !== 'measured')
        return { value: null, text: formatMissing(besideOf(found)) ?? NONE.text };
      return { value: found.value / scale, text: textOf(found.value / scale, unit) };
    },
  };
}

function ofModel(name: string, measured: Measured): Figure {
  const [unit, scale] = measured.unit === 'duration' ? ['ms', NS_PER_MS] : [measured.unit, 1];
  return {
    name,
    unit,
    read({ measures }) {
      const { value } = judgeMeasured(measured, figuresIn(measured, measures));
      return value === undefined ? NONE : { value: value / scale, text: textOf(value / scale, unit) };
    },
  };
}
