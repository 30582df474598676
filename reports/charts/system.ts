/** Defines the charts of a system of services. */
import type { Chart } from '../../src/analysis/results/chart.js';
import type { Diagram } from '../../src/analysis/results/diagram.js';
import { criticalPathSpec } from './system/critical-path.js';
import { graphSpec } from './system/graph.js';
import { hopByHopSpec } from './system/hop-by-hop.js';
import { type Part, partsOf } from './system/parts.js';
import type { Variant } from './system/text.js';
import type { Source } from './text.js';

/** Maximum number of variants that get a graph each. */
const GRAPHS_MAX = 6;
const DIAGRAM = 'system-graph';

/** Whether the chart with this name is the diagram `of`, or a further part of it. */
export const isOfDiagram = (name: string, of = DIAGRAM): boolean =>
  name === of || name.startsWith(`${of}-part-`);

/**
 * Creates the charts `system-graph`, `critical-path` and `hop-by-hop`. Named variants get `system-graph-1` and so on.
 * The further parts of a large diagram are `system-graph-part-2` and so on.
 *
 * @param diagram the diagram of a single run
 */
export function systemCharts(variants: readonly Variant[], diagram?: Diagram): readonly Chart<Source>[] {
  const graphs = diagram
    ? graphCharts(DIAGRAM, diagram, '')
    : variants.flatMap(({ name, system }, i) =>
        system.diagram && variants.length <= GRAPHS_MAX
          ? graphCharts(`${DIAGRAM}-${i + 1}`, system.diagram, name)
          : [],
      );
  if (variants.length === 0) return graphs;
  const { name, system } = variants[0]!;
  return [
    ...graphs,
    {
      name: 'critical-path',
      title: 'Critical path',
      question: 'Where does the time go, and which hop dominates the p99?',
      howToRead: () =>
        'Each instant of an operation is charged to the one hop that it was waiting for. Among parallel calls, only the last required call counts, so the hops add up to the latency. A hop causes tail latency if its share is larger in the slowest operations than in all operations.',
      needs: 'operations',
      applies: () => variants.some((variant) => variant.system.paths.length > 0),
      spec: (source) => criticalPathSpec(source, variants),
    },
    {
      name: 'hop-by-hop',
      title: 'Traces',
      question: 'What happened to a typical operation, to slow ones, and to the first that failed?',
      howToRead: () =>
        'Each row is a call, an attempt, or the time spent at a node, indented below its parent span. A grey bar that outlasts the one above it is work for a caller that has given up. Very long bars are cut off. For the median and the p99, failed operations count as slowest.',
      needs: 'operations',
      applies: () => name === '' && system.traces.length > 0,
      spec: (source) => hopByHopSpec(source, system.traces),
    },
  ];
}

function graphCharts(name: string, diagram: Diagram, variant: string): Chart<Source>[] {
  const parts = diagram.edges.length > 0 ? partsOf(diagram) : [{ diagram }];
  return parts.map((part, i) => graphChart(i === 0 ? name : `${name}-part-${i + 1}`, diagram, part, variant));
}

const graphChart = (name: string, diagram: Diagram, part: Part, variant: string): Chart<Source> => ({
  name,
  title: 'System diagram',
  question: 'Which components call each other, at what rate, and how busy are they?',
  howToRead: () =>
    'A box is a group of nodes, and its bar shows the utilisation of its busiest resource at the busiest node. An arrow shows the rate of calls and their latency as the caller sees it, or their error rate if calls fail. On a dashed arrow, the sender does not wait for a response. Amber marks faults and errors. Red marks what made an expectation fail.' +
    (diagram.links
      ? ' A dotted arrow carries no requests. It leads to a group that is controlled, named or looked up, or to the machines of a group.'
      : '') +
    (diagram.groups.some(({ places }) => places)
      ? ' A frame is a region, and the tags in a box count the initial nodes in each zone.'
      : '') +
    (part.excerpt ? ' The system is too large for one page, so each arrow is in one of several parts.' : ''),
  needs: 'calls',
  applies: () => diagram.edges.length > 0,
  spec: (source) => graphSpec(source, part, variant),
});
