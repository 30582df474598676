/** The SLO of `foretell limit` if the command states none. */
import type { Scenario } from '../../scenario/scenario.js';

/**
 * The bounds that the file expects; without any, that nearly all operations are answered.
 *
 * @param ofLoad whether the load is varied. A lower bound on throughput or use then only describes the file's load.
 */
export function sloOf(
  { expect, clients }: Scenario,
  ofLoad: boolean,
): { readonly slo: readonly string[]; readonly notes: readonly string[] } {
  const slo = expect
    .filter((each) => each.kind === 'bound')
    .filter(
      ({ metric, comparison }) =>
        !ofLoad ||
        (metric.kind !== 'throughput' && (metric.kind === 'availability') === comparison.startsWith('>')),
    )
    .map(({ text }) => text);
  const others = expect.map(({ text }) => text).filter((text) => !slo.includes(text));
  const notes = others.length === 0 ? [] : [`Not part of the SLO: ${others.join('; ')}`];
  if (slo.length > 0) return { slo, notes };
  return {
    slo: clients.map(({ name }) => `availability(${name}) > 99%`),
    notes: [
      'The file states no SLO, so a load holds if 99 % are answered and no backlog grows; state one with --slo',
      ...notes,
    ],
  };
}
