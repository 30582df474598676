/** The sections of a page that show a system, or several variants of it. */

import type { ReportData, Result } from '../../src/analysis/results/result.js';
import type { ComparisonResult, SweepResult } from '../../src/analysis/results/sweep.js';
import type { System } from '../../src/analysis/results/system.js';
import { greatest } from '../../src/kernel/collect.js';
import { settingsText, varyingParameters } from '../charts/sweep-variants.js';
import { longestHop, type Variant } from '../charts/system/text.js';
import { isOfDiagram } from '../charts/system.js';
import { number, percent } from '../charts/text.js';
import { type Block, type Drawn, left, note, only, table, titled } from './page.js';
import { edgeTable, namedResources, nodeTable, resourceTable } from './system-tables.js';

/** The traced run may miss a bound that the pooled runs meet. In that case, remove the failure from its diagram. */
function followed(name: string, { system, verdict }: Pick<Result, 'system' | 'verdict'>): Variant[] {
  if (system?.diagram === undefined || verdict === 'fail') return system ? [{ name, system }] : [];
  const { failure: _, ...diagram } = system.diagram;
  return [{ name, system: { ...system, diagram } }];
}

export const variantsOfRun = ({ result }: ReportData) => followed('', result);
export const variantsOfComparison = ({ a, b }: ComparisonResult) => [
  ...followed(`A (${a.name})`, a),
  ...followed(`B (${b.name})`, b),
];
export const variantsOfSweep = (result: SweepResult) =>
  result.points.flatMap((point) =>
    followed(settingsText(result, varyingParameters(result), point.at, true) || result.scenario, point),
  );

/** A chart, with its further parts if it is a large diagram. */
const picture = ({ system = [] }: Drawn, name: string): Block[] =>
  system.filter((chart) => isOfDiagram(chart.name, name));

export function systemInDetail({ result: { system } }: ReportData, drawn: Drawn): Block[] {
  if (system === undefined || system.edges.length === 0) return [];
  const members = system.nodes.flatMap((node) => node.members);
  const each = [
    ...nodeTable(members),
    ...resourceTable(members),
    note('For large groups, the table lists only the nodes with the most requests.'),
  ];
  return [
    ...titled('Latency breakdown', [...picture(drawn, 'critical-path'), ...picture(drawn, 'hop-by-hop')]),
    // The metrics of the clients already describe a single edge.
    ...titled('Edges and nodes', system.edges.length > 1 ? tables(system) : only('pages', tables(system))),
    ...only(
      'pages',
      members.length === 0 ? [] : [{ kind: 'details', summary: 'Node by node', blocks: each }],
    ),
  ];
}

/** Builds one summary line per variant, followed by the critical paths, and by each variant's diagram and metrics. */
export function systemVariants(variants: readonly Variant[], drawn: Drawn): Block[] {
  if (variants.length === 0) return [];
  const rows = variants.map(({ name, system: { nodes, paths } }) => {
    const busiest = greatest(namedResources(nodes), ({ utilisation }) => utilisation ?? 0);
    const longest = greatest(namedResources(nodes), ({ queueMax }) => queueMax);
    return [
      name,
      busiest?.utilisation ? `${busiest.name} (${percent(busiest.utilisation)})` : '–',
      longest?.queueMax ? `${longest.name} (${number(longest.queueMax)})` : '–',
      longestHop(paths.find(({ among }) => among === 'slowest')),
    ];
  });
  const details = variants.map(
    ({ name, system }, i): Block => ({
      kind: 'details',
      summary: `${name}: diagram, edges and nodes`,
      blocks: [...picture(drawn, `system-graph-${i + 1}`), ...tables(system)],
    }),
  );
  return titled('Resources and latency breakdown', [
    table(
      [
        'Variant',
        left('Highest utilisation', 1),
        left('Longest queue', 0),
        left('Longest hop of the slowest 1 %', 2),
      ],
      rows,
    ),
    note(`One run of each variant, with seed ${variants[0]!.system.seed}.`),
    ...only('pages', [...details, ...picture(drawn, 'critical-path')]),
  ]);
}

const SAMPLED =
  'This run is long, so the breakdown of latency and the wasted work are estimated from a weighted sample of requests. All other values cover every request.';

const tables = ({ seed, sampled, edges, nodes }: System): Block[] => [
  ...edgeTable(edges),
  ...only('pages', [
    ...nodeTable(nodes),
    ...resourceTable(nodes),
    note(
      `These values are from the run with seed ${seed}, excluding warm-up. An edge counts calls as the caller sees them; a node counts every request that reaches it. Waiting, working and calling are means that add up to the response time of a node. Failures count as slowest in percentiles.`,
    ),
    ...(sampled ? [note(SAMPLED)] : []),
  ]),
];
