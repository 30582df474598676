/** The pictures of a system. Import this module lazily: it loads dagre. */
import type { Chart } from '../../src/analysis/results/chart.js';
import { criticalPathSpec } from './system/critical-path.js';
import { graphSpec } from './system/graph.js';
import { hopByHopSpec } from './system/hop-by-hop.js';
import type { Variant } from './system/text.js';
import type { Source } from './text.js';

/** Maximum number of variants that get a graph each. */
const GRAPHS_MAX = 6;

/** Named `critical-path`, `hop-by-hop` and `system-graph`; for named variants `system-graph-1` and so on. */
export function systemCharts(variants: readonly Variant[]): readonly Chart<Source>[] {
  const { name, system } = variants[0]!;
  const graphs = variants.map(
    (variant, i): Chart<Source> => ({
      name: name === '' ? 'system-graph' : `system-graph-${i + 1}`,
      title: 'The system',
      question: 'Who calls whom, how often, and how well does it go?',
      howToRead: () =>
        'A box is a group of nodes: how long a request works and waits there. An arrow shows calls as the caller sees them, with retries and all that happens further down. A percentile is "no answer" if it falls on a failed call. Wasted work is for callers that no longer wait. Tail latency: the time of the slowest 1 % of the answered operations.',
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
      question: 'Where does the time go, and which hop makes the p99?',
      howToRead: () =>
        'Each instant of an operation is charged to the one hop that it was waiting for; of parallel calls only the last that was needed counts. So the hops add up to the latency, which percentiles do not. A hop with a larger share of the slowest operations than of all makes the tail.',
      needs: 'operations',
      applies: () => variants.some((variant) => variant.system.paths.length > 0),
      spec: (source) => criticalPathSpec(source, variants),
    },
    {
      name: 'hop-by-hop',
      title: 'Hop by hop',
      question: 'What happened to a typical operation, to slow ones, and to the first that failed?',
      howToRead: () =>
        'A row is a call, an attempt, or the stay at a node, indented below its cause. A grey bar that outlasts the one above it is work for a caller that has given up; very long ones are cut off. For the median and the p99, unanswered operations count as slowest.',
      needs: 'operations',
      applies: () => name === '' && system.traces.length > 0,
      spec: (source) => hopByHopSpec(source, system.traces),
    },
  ];
}
