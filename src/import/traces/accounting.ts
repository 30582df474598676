/** Says what became of the spans, and why the traces may mislead. */
import { formatCount, formatRatio } from '../../analysis/format.js';
import { listed } from '../../kernel/text.js';
import { toScenarioName } from '../names.js';
import type { SpanStore } from './spans.js';
import { MISCELLANEOUS, type System, servicesOf } from './system.js';

const TRACES_MIN = 30;

const REASONS: Readonly<Record<Exclude<keyof System['spans'], 'used'> | 'unreadable', string>> = {
  incomplete: 'in traces that lack a parent span',
  abandoned: 'in requests that a timeout cut short',
  polling: 'polling a broker',
  duplicate: 'repeating another span',
  unreachable: 'in a cycle of parents or nested too deeply',
  unreadable: 'unreadable',
};

/** For example, `Used 78 of 80 spans in 20 traces. Left out: 2 repeating another span.` */
export function accountOf({ count, unreadable }: SpanStore, { spans, traces }: System): string {
  const counts = { ...spans, unreadable };
  const left = (Object.keys(REASONS) as (keyof typeof REASONS)[]).flatMap((key) =>
    counts[key] === 0 ? [] : `${formatCount(counts[key])} ${REASONS[key]}`,
  );
  const used = `Used ${formatCount(spans.used)} of ${formatCount(count + unreadable, 'span')} in ${formatCount(traces, 'trace')}.`;
  return left.length === 0 ? used : `${used} Left out: ${listed(left)}.`;
}

/** Says which group stands for each service whose name cannot be recognised in that of the group. */
export function renamingsOf({ services }: SpanStore, { names }: System): readonly string[] {
  const renamed = [...services].filter(
    (each) => /\P{ASCII}/u.test(each) || names.of(each) !== toScenarioName(each),
  );
  return renamed.map((each) => `The service ${each} is named ${names.of(each)}.`);
}

export function warningsAbout(system: System): readonly string[] {
  const { traces, incomplete, lostServerSpans, detached } = system;
  const effect = 'Where spans are lost, the arrival rate and the shares of calls may be too low.';
  const warnings: string[] = [];
  if (incomplete > 0)
    warnings.push(
      `${formatCount(incomplete, 'trace')} (${formatRatio(incomplete / traces)}) lacked a parent span, so no times were taken from them. ${effect}`,
    );
  else if (lostServerSpans > 0)
    warnings.push(`${formatCount(lostServerSpans, 'call')} lacked the server span. ${effect}`);
  if (detached > 0)
    warnings.push(
      `For ${formatCount(detached, 'span')}, the parent was not exported. Such a span is placed in the span that was open at its start, or else is a request of its own.`,
    );
  if (traces < TRACES_MIN)
    warnings.push(
      `${formatCount(traces, 'trace')} cannot show the rate, the branches or the tail of the latency.`,
    );
  const reached = servicesOf(system);
  const traced = [...system.services.values()].filter(({ instances }) => instances.size > 0);
  const brokers = Array.from(system.topics.values(), ({ operation }) => operation.service);
  const unreached = new Set([...traced, ...brokers].filter((each) => !reached.includes(each)));
  for (const { name } of unreached)
    warnings.push(`${name} is left out, because no imported call leads to it.`);
  for (const { name, operations } of reached)
    if (operations.has(MISCELLANEOUS))
      warnings.push(
        `${name} has many rare operations, whose names may contain ids. They are merged as ${MISCELLANEOUS}.`,
      );
  return warnings;
}

/** The shortest time that counts as work, in ns. Tracers round an instant up to 1 µs. */
const INSTANT_MAX = 1000;

/** Whether any operation of the imported services takes time. */
export const hasWork = (system: System): boolean =>
  servicesOf(system).some(({ operations }) =>
    [...operations.values()].some(({ selfTimes, inferred, censored, seen }) =>
      [selfTimes, inferred, censored, seen.ok, seen.failed].some((times) =>
        times.some((time) => time > INSTANT_MAX),
      ),
    ),
  );
