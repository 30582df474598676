/** Defines the charts of a system of services. Import this module lazily, because it loads dagre. */
import type { Chart } from '../../src/analysis/results/chart.js';
import { criticalPathSpec } from './system/critical-path.js';
import { graphSpec } from './system/graph.js';
import { hopByHopSpec } from './system/hop-by-hop.js';
import type { Variant } from './system/text.js';
import type { Source } from './text.js';

/** Maximum number of variants that get a graph each. */
const GRAPHS_MAX = 6;

/**
 * Creates the charts `critical-path`, `hop-by-hop` and `system-graph`. Named variants get `system-graph-1` and so on.
 */
export function systemCharts(variants: readonly Variant[]): readonly Chart<Source>[] {
  const { name, system } = variants[0]!;
  const graphs = variants.map(
    (variant, i): Chart<Source> => ({
      name: name === '' ? 'system-graph' : `system-graph-${i + 1}`,
      title: 'System diagram',
      question: 'Which services call each other, at what rate, and with what latency and errors?',
      howToRead: () =>
        'A box is a node group, with the time that a request works and waits there. An arrow shows calls as the caller sees them, including retries and downstream calls. A percentile reads "no response" if too many calls failed to measure it. Wasted work is work for callers that have stopped waiting. Tail latency is the latency of the slowest 1 % of successful operations.',
      needs: 'calls',
      applies: () => variants.length <= GRAPHS_MAX && variant.system.edges.length > 0,
      spec: (source) => graphSpec(source, variant),
    }),
  );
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
