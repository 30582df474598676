/** Reads the values of `--measured` and `--fit`. */

import { existsSync } from 'node:fs';
import { basename } from 'node:path';
import type { Level } from '../../../experiment/search/calibrate/level.js';
import type { Unknown } from '../../../experiment/search/calibrate/run.js';
import type { Measurement } from '../../../import/found.js';
import { measurementOfTraces } from '../../../import/traces/measurement.js';
import { log, pow } from '../../../kernel/math.js';
import { listed, quantileNamed } from '../../../kernel/text.js';
import { parseQuantity } from '../../../language/quantity.js';
import { durationNotation } from '../../../language/quantity-format.js';
import { readMeasurements } from '../../files/measurements.js';
import { UsageError } from '../exit.js';
import { settingOf } from '../settings.js';

const EXAMPLE = 'rate=135/s,mean=130ms,p99=728ms';
/** The assumed length of a measurement that is given as numbers. */
const ASSUMED_SECONDS = 60;
/** The ratio between neighbouring candidates of a parameter. */
const STEP = 1.02;

function quantity(kind: 'rate' | 'duration', text: string, where: string): number {
  const read = parseQuantity(kind, text);
  if (read.ok && read.value > 0 && read.value < Infinity) return read.value;
  throw new UsageError(
    `${where}: expected a ${kind} above 0, such as ${kind === 'rate' ? '135/s' : '130ms'}, not "${text}"`,
  );
}

/** Parses `PATH`, `PATH@RATE` or numbers. If the data may be misleading, it adds a message to `warnings`. */
export async function levelOf(text: string, warnings: string[]): Promise<Level> {
  const where = `--measured ${text}`;
  if (!existsSync(text) && /^[\w.]+=/.test(text)) return levelOfNumbers(text, where);
  const [, path = text, stated] = existsSync(text) ? [] : (/^(.+)@([^@]+)$/.exec(text) ?? []);
  const found = await readMeasurements([path]);
  const problems = found.problems.map(
    ({ file, line, reason }) => `${file}${line === undefined ? '' : `:${line}`}: ${reason}.`,
  );
  // Prefer a load test to traces, because it measures latency at the clients.
  const [richest, ...others] = found.measurements.toSorted((a, b) => b.quantiles.length - a.quantiles.length);
  const measurement = richest ?? measurementOfTraces(found, path);
  if (measurement === undefined || (measurement.mean === undefined && measurement.quantiles.length === 0))
    throw new UsageError([`${where}: found no latencies`, ...problems].join('\n'));
  const rate = stated === undefined ? measurement.rate : quantity('rate', stated, where);
  if (rate === undefined)
    throw new UsageError(`${where}: the data holds no rate; add it as in ${path}@135/s`);
  const files = [...new Set(found.problems.map(({ file }) => basename(file)))];
  if (files.length > 0)
    warnings.push(`${listed(files, 3)} could not be read in full; foretell import says why.`);
  warnings.push(...found.warnings);
  if (others.length > 0)
    warnings.push(
      `${path} holds several load tests, but a path can supply only one load level. Only ${measurement.source} is used.`,
    );
  return { ...measurement, rate };
}

function levelOfNumbers(text: string, where: string): Level {
  const { rate, mean, requests, spacing, ...rest } = Object.fromEntries(
    text.split(',').map((part) => part.trim().split('=')),
  ) as Record<string, string | undefined>;
  const quantiles = Object.entries(rest).map(([key, value = '']) => {
    const quantile = quantileNamed(key);
    if (quantile === undefined)
      throw new UsageError(
        `${where}: expected rate, mean, requests, spacing or a percentile such as p99, not "${key}"`,
      );
    return { quantile, value: quantity('duration', value, where) };
  });
  if (rate === undefined || (mean === undefined && quantiles.length === 0))
    throw new UsageError(`${where}: expected a rate and a latency, as in ${EXAMPLE}`);
  if (!/^(constant|poisson)$/.test(spacing ?? 'poisson') || !/^[1-9]\d*$/.test(requests ?? '1'))
    throw new UsageError(`${where}: spacing is constant or poisson, and requests is a whole number`);
  const perSecond = quantity('rate', rate, where);
  return {
    source: text,
    tool: 'numbers',
    rate: perSecond,
    failed: undefined,
    includesFailures: false,
    spacing: spacing as Measurement['spacing'],
    requests: Number(requests ?? perSecond * ASSUMED_SECONDS),
    mean: mean === undefined ? undefined : quantity('duration', mean, where),
    quantiles: quantiles.sort((a, b) => a.quantile - b.quantile),
  };
}

/**
 * Parses `PATH=LOW..HIGH`. The range may be part of a value, as in `pool(1..8)`. For a `limit`, `1..8` means
 * `pool(1..8)`.
 */
export function unknownOf(text: string): Unknown {
  const { path, value } = settingOf(text, '--fit');
  const where = `--fit ${text}`;
  const written = path.endsWith('.limit') && /^\d+\.\.\d+$/.test(value) ? `pool(${value})` : value;
  const [, before, from = '', to = '', after] =
    /^(.*?)(\d+(?:\.\d+)?[a-zµ]*)\.\.(\d+(?:\.\d+)?[a-zµ]*)(.*)$/.exec(written) ?? [];
  const isDuration = /[a-z]$/.test(from + to);
  const [low, high] = [from, to].map((end) =>
    isDuration ? quantity('duration', end, where) : Number(end),
  ) as [number, number];
  if (!(low > 0 && low < high && Number.isSafeInteger(low) && Number.isSafeInteger(high)))
    throw new UsageError(
      `${where}: expected a rising range of whole numbers or durations above 0, such as 1..16 or 1ms..50ms`,
    );
  const steps = Math.ceil(log(high / low) / log(STEP));
  const values = Array.from({ length: steps + 1 }, (_, i) => low * pow(high / low, i / steps)).map((each) =>
    isDuration ? durationNotation(Math.round(Number(each.toPrecision(3)))) : Math.round(each),
  );
  return {
    path,
    values: [...new Set(values)].map((each) => `${before}${each}${after}`),
    startsAtLeast: low === 1,
  };
}
