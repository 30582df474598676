/** Finds the group or edge that made an expectation fail, which the system diagram shows in red. */
import type { Evaluation } from '../../../analysis/check/evaluation.js';
import { edgeName } from '../../../analysis/format.js';
import type { Diagram, DiagramEdge } from '../../../analysis/results/diagram.js';
import type { System } from '../../../analysis/results/system.js';
import type { RunRecord } from '../../../analysis/run-record.js';
import type { Verdict } from '../../../analysis/verdict.js';
import { greatest } from '../../../kernel/collect.js';
import { groupOf, withoutWindow } from '../../../scenario/expectations/index.js';
import { isOfMeasure } from '../../../scenario/expectations/metrics.js';
import type { Scenario } from '../../../scenario/scenario.js';

export interface Evidence {
  readonly record: RunRecord;
  /** The verdicts of the scenario's expectations, in order. They may cover more runs than this one. */
  readonly expectations: readonly { readonly verdict: Verdict }[];
  /** The evaluations of the same expectations in this run. */
  readonly evaluations: readonly Pick<Evaluation, 'value' | 'window'>[];
  /** The result of span tracing, if the run was traced. */
  readonly system: System | undefined;
}

/** Returns `undefined` if no expectation failed and no invariant was violated. */
export function blame(scenario: Scenario, run: Evidence, edges: readonly DiagramEdge[]): Diagram['failure'] {
  const { record, expectations, evaluations, system } = run;
  const index = expectations.findIndex(({ verdict }) => verdict === 'fail');
  const stated = scenario.expect[index];
  if (stated === undefined) {
    const [violation] = record.violations;
    const expectation = `invariant(${violation?.group}.${violation?.rule})`;
    return violation && { expectation, at: violation.group, evidence: 'subject', time_s: 0 };
  }
  const failed = withoutWindow(stated);
  const whole = { expectation: stated.text, time_s: 0 };
  const { value, window: witnesses } = evaluations[index]!;
  const subject = groupOf(failed);
  const client = scenario.clients.find(({ name }) => name === subject);
  // Saturation and errors explain a missed target, but not a violated guarantee such as linearizability.
  const isStuck = system?.timeline.some(({ kind }) => kind === 'not recovered');
  const hasMetric = value !== undefined;
  if (
    failed.kind === 'bound' ||
    failed.kind === 'measured' ||
    ((isStuck || hasMetric) && witnesses.length === 0)
  ) {
    const timeline = system?.timeline ?? [];
    const isLatency = failed.kind === 'bound' && isOfMeasure(failed.metric);
    // A percentile is infinite if it falls on an operation that failed.
    const isOfErrors = isLatency
      ? value === Infinity
      : failed.kind === 'bound' && ['availability', 'errors'].includes(failed.metric.kind);
    // High latency is blamed on the saturated resource, even if some calls failed earlier.
    const first =
      (isOfErrors
        ? undefined
        : timeline.find((event) => event.kind === 'full' || event.kind === 'backlog')) ??
      timeline.find(
        (event) =>
          event.kind === 'full' ||
          event.kind === 'backlog' ||
          event.kind === 'failing' ||
          event.kind === 'breaker',
      );
    const evidence = (['full', 'backlog', 'failing', 'breaker'] as const).find(
      (kind) => kind === first?.kind,
    );
    if (first && evidence) return { ...whole, at: first.at, evidence, time_s: first.time_s };
    const calls = greatest(
      edges.filter(({ from }) => from === subject),
      ({ failed: share }) => share,
    );
    if (client && calls && failed.kind === 'bound') {
      if (isOfErrors && calls.failed > 0)
        return { ...whole, at: edgeName(originOf(calls, edges)), evidence: 'failing' };
      const tail = system?.paths.find((path) => path.client === subject && path.among === 'slowest')?.hops[0];
      if (isLatency && tail) return { ...whole, at: tail.at, evidence: 'tail' };
    }
  }
  const isAlone =
    client === undefined || edges.every(({ from, to }) => from !== client.target || to === from);
  return { ...whole, ...(isAlone && { at: client?.target ?? subject }), evidence: 'subject' };
}

/** Follows errors downstream as long as the next edge has at least half as many errors. */
function originOf(edge: DiagramEdge, edges: readonly DiagramEdge[]): DiagramEdge {
  const errors = ({ rate_per_s, failed }: DiagramEdge) => rate_per_s * failed;
  const others = edges.filter((each) => each !== edge);
  const next = greatest(
    others.filter(({ from }) => from === edge.to),
    errors,
  );
  return next && 2 * errors(next) >= errors(edge) ? originOf(next, others) : edge;
}
