/** States expectations for readers who do not know the scenario language. */

import { currencyOf, formatCost } from '../../analysis/cost.js';
import { formatBytes, formatDuration, formatNumber, formatRate, trimZeros } from '../../analysis/format.js';
import { boundedBy } from './bounded.js';
import type { Expectation } from './index.js';

const time = (ns: number): string => trimZeros(formatDuration(ns));
const percent = (share: number): string => `${Number((100 * share).toPrecision(8))} %`;

/** Returns a noun phrase, such as `p99 latency of users below 800 ms in every 10 s`. */
export function inWords(expectation: Expectation): string {
  if (expectation.kind === 'in every')
    return `${inWords(expectation.inner)} in every ${time(expectation.window)}`;
  const metric = boundedBy(expectation);
  const name = subjectInWords(expectation);
  if (metric === undefined) return name;
  const { unit, bound, comparison } = metric;
  const currency = currencyOf(unit);
  const format = currency ? formatCost(currency) : (FORMATS[unit] ?? formatNumber);
  return `${name} ${RELATIONS[comparison]} ${trimZeros(format(bound))}`;
}

/** Returns what the expectation is about, such as `p99 latency of users in the worst 10 s`. */
export function subjectInWords(expectation: Expectation): string {
  if (expectation.kind === 'in every')
    return `${subjectInWords(expectation.inner)} in the worst ${time(expectation.window)}`;
  const metric = boundedBy(expectation);
  const isLatency = expectation.kind === 'bound' && metric!.unit === 'duration';
  return (metric?.name ?? expectation.text).replace(
    /^([\w.-]+)\(([^()]*)\)/,
    (_, keyword: string, of: string) =>
      `${NOUNS[keyword] ?? keyword.replaceAll('-', ' ')}${isLatency ? ' latency' : ''} ${metric ? 'of' : 'for'} ${of.replaceAll('.', ' ')}`,
  );
}

const RELATIONS = { '<': 'below', '<=': 'at most', '>': 'above', '>=': 'at least' };
const FORMATS: Readonly<Record<string, (value: number) => string>> = {
  duration: time,
  ratio: percent,
  rate: formatRate,
  memory: formatBytes,
};
const NOUNS: Readonly<Record<string, string>> = {
  rto: 'recovery time',
  rpo: 'data loss',
  recovers: 'recovery',
  max: 'maximum',
  linearizable: 'linearizability',
  serializable: 'serializability',
};
