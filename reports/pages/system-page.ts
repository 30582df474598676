/** The sections of a page that show a system, or several variants of it. */

import type { ReportData, Result } from '../../src/analysis/results/result.js';
import type { ComparisonResult, SweepResult } from '../../src/analysis/results/sweep.js';
import type { System, TimelineEvent } from '../../src/analysis/results/system.js';
import { firstFew } from '../../src/kernel/text.js';
import { settingsText, varyingParameters } from '../charts/sweep-variants.js';
import { longestHop, type Variant } from '../charts/system/text.js';
import { seconds } from '../charts/text.js';
import { type Block, type Drawn, left, note, only, type TimelineLine, table, titled } from './page.js';
import { edgeTable, nodeTable, resourceTable } from './system-tables.js';

const TIMELINE_MAX = 40;
const SATURATED_MAX = 3;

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

const picture = ({ system = [] }: Drawn, name: string): Block[] =>
  system.filter((chart) => chart.name === name);

export function systemInDetail({ result: { system } }: ReportData, drawn: Drawn): Block[] {
  if (system === undefined) return [];
  const members = system.nodes.flatMap((node) => node.members);
  const each = [
    ...nodeTable(members),
    ...resourceTable(members, []),
    note('For large groups, the table lists only the nodes in which requests spent the most time.'),
  ];
  return [
    ...titled('Latency breakdown', [...picture(drawn, 'critical-path'), ...picture(drawn, 'hop-by-hop')]),
    ...titled('Edges and nodes', tables(system)),
    ...only(
      'pages',
      members.length === 0 ? [] : [{ kind: 'details', summary: 'Node by node', blocks: each }],
    ),
  ];
}

/** Builds one summary line per variant, followed by the critical paths, and by each variant's timeline and metrics. */
export function systemVariants(variants: readonly Variant[], drawn: Drawn): Block[] {
  if (variants.length === 0) return [];
  const rows = variants.map(({ name, system: { timeline, paths } }) => {
    const end = timeline.find(({ kind }) => kind === 'recovered' || kind === 'not recovered');
    return [
      name,
      firstFew(saturatedIn(timeline), SATURATED_MAX) || 'nothing',
      end === undefined ? '–' : end.kind === 'recovered' ? `at ${seconds(end.time_s, 1)}` : 'no',
      longestHop(paths.find(({ among }) => among === 'slowest')),
    ];
  });
  const details = variants.map(
    ({ name, system }, i): Block => ({
      kind: 'details',
      summary: `${name}: timeline, edges and nodes`,
      blocks: [
        { kind: 'story', lines: timelineLines(system.timeline).slice(0, TIMELINE_MAX) },
        ...(system.timeline.length > TIMELINE_MAX
          ? [note(`${system.timeline.length - TIMELINE_MAX} more events are not shown.`)]
          : []),
        ...picture(drawn, `system-graph-${i + 1}`),
        ...tables(system),
      ],
    }),
  );
  // A terminal is too narrow for all columns. It shows saturation if there is any, and otherwise the longest hop.
  const saturated = Number(variants.some(({ system }) => saturatedIn(system.timeline).length > 0));
  return titled('Saturation and latency breakdown', [
    table(
      [
        'Variant',
        left('Saturated', saturated),
        left('Recovered', saturated),
        left('Longest hop of the slowest 1 %', 1 - saturated),
      ],
      rows,
    ),
    note(`One run of each variant, with seed ${variants[0]!.system.seed}.`),
    ...only('pages', [...details, ...picture(drawn, 'critical-path')]),
  ]);
}

/** The groups and edges at which a resource was full or had a backlog. */
const saturatedIn = (timeline: readonly TimelineEvent[]): string[] => [
  ...new Set(timeline.filter(({ resource }) => resource !== undefined).map(({ at }) => at)),
];

export function timelineLines(timeline: readonly TimelineEvent[]): TimelineLine[] {
  return timeline.map(({ time_s, until_s, kind, text }) => {
    if (kind === 'fault' || kind === 'load') return { time_s, text, tone: 'fault' };
    const until = until_s === undefined || until_s === time_s ? '' : ` Until ${seconds(until_s, 2)}.`;
    const tone = kind === 'not recovered' ? 'failing' : 'plain';
    return { time_s, text: `${text}${until}`, tone };
  });
}

const SAMPLED =
  'This run is long, so the breakdown of latency and the wasted work are estimated from a weighted sample of requests. All other values cover every request.';

const tables = ({ seed, sampled, edges, nodes }: System): Block[] => [
  ...edgeTable(edges),
  ...only('pages', [
    ...nodeTable(nodes),
    ...resourceTable(nodes, edges),
    note(
      `These values are from the run with seed ${seed}, excluding warm-up. An edge counts calls as the caller sees them; a node counts every request that reaches it. Waiting, working, calling and network are means that add up to the latency. The waiting time of an edge includes pool waits and backoff. Failures count as slowest in percentiles.`,
    ),
    ...(sampled ? [note(SAMPLED)] : []),
  ]),
];
