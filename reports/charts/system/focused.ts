/** Restricts the system diagram to the focus of a run. */

import type { Span } from '../../../src/analysis/results/chart.js';
import type {
  Diagram,
  DiagramEdge,
  DiagramGroup,
  DiagramResource,
} from '../../../src/analysis/results/diagram.js';
import type { ReportData } from '../../../src/analysis/results/result.js';
import { extremesOf, type Focus, focusOf, meanIn, type Subject, windowsDuring } from '../focus.js';

/** `node` is the busiest node, if the utilisation is of that node alone. */
type ShownResource = DiagramResource & { readonly node?: string | undefined };

export interface ShownGroup extends DiagramGroup {
  readonly resources: readonly ShownResource[];
  /** Present if the finding is about a resource of this group. */
  readonly subject?: Subject;
}

/** A diagram whose means cover `focus.averaged` instead of the whole run, if the focus has a period. */
export interface ShownDiagram extends Diagram {
  readonly groups: readonly ShownGroup[];
  readonly focus?: Focus & { readonly period: Span; readonly averaged: Span };
}

/** The diagram of a run, as reports and the page show it. */
export function shownDiagram(data: ReportData): ShownDiagram | undefined {
  const { diagram, detail } = data;
  const focus = focusOf(data);
  if (diagram === undefined || focus === undefined) return diagram;
  const { step_s, groups, edges } = diagram;
  const { period } = focus;
  if (period === undefined)
    return { ...diagram, groups: groups.map((group) => withNode(group, focus.subject)) };
  const windows = windowsDuring(diagram, period);
  return {
    ...diagram,
    focus: {
      ...focus,
      period,
      averaged: [windows[0] * step_s, Math.min(detail.duration_s, windows[1] * step_s)],
    },
    groups: groups.map((group) => {
      const subject = focus.subject?.group === group.name ? focus.subject : undefined;
      const resources = group.resources.map((each) => resourceDuring(each, windows, subject));
      return { ...group, resources, ...(subject && { subject }) };
    }),
    edges: edges.map((edge) => edgeDuring(edge, windows)),
  };
}

/** The utilisation of an unevenly loaded group over the whole run is already that of its busiest node. */
const withNode = (group: DiagramGroup, subject: Subject | undefined): ShownGroup => ({
  ...group,
  resources: group.resources.map((each) =>
    group.name === subject?.group && each.name === subject.resource ? { ...each, node: subject.node } : each,
  ),
});

function resourceDuring(
  resource: DiagramResource,
  windows: Span,
  subject: Subject | undefined,
): ShownResource {
  const queue = meanIn(resource.queues, windows);
  if (resource.utilisation === null) return { ...resource, queue };
  const stated =
    subject?.resource === resource.name && subject.utilisation !== undefined ? subject : undefined;
  const busiest = stated ?? extremesOf(resource, windows)?.most;
  const utilisation = busiest?.utilisation ?? meanIn(resource.utilisations, windows);
  return { ...resource, queue, utilisation, node: busiest?.node };
}

function edgeDuring(edge: DiagramEdge, windows: Span): DiagramEdge {
  const attempts = edge.rates_per_s.map((rate, i) => rate + (edge.retryRates_per_s[i] ?? 0));
  const failures = attempts.map((rate, i) => rate * (edge.failures[i] ?? 0));
  return {
    ...edge,
    rate_per_s: meanIn(edge.rates_per_s, windows),
    retries_per_s: meanIn(edge.retryRates_per_s, windows),
    failed: meanIn(failures, windows) / (meanIn(attempts, windows) || 1),
  };
}
