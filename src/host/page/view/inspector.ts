/** The inspector: the metrics and the parameters of the selected group or edge. */

import { ms, percentileText } from '../../../../reports/charts/system/text.js';
import { capital, number, percent, seconds } from '../../../../reports/charts/text.js';
import { edgeName } from '../../../analysis/format.js';
import type { Result } from '../../../analysis/results/result.js';
import type { EdgeMetrics, NodeMetrics } from '../../../analysis/results/system.js';
import { byId, html, refill } from '../dom.js';
import type { Outline, Part } from '../messages.js';
import { type Change, createControls } from './controls.js';
import { tile, tiles } from './tiles.js';

export type Selection = Pick<Part, 'name' | 'ends'>;

/** @param selected called when the user chooses a part from the inspector's list */
export function createInspector(change: Change, selected: (part: Selection) => void) {
  const choice = byId<HTMLSelectElement>('parts');
  const showControls = createControls(byId('parameters'), change);
  let parts: readonly Part[] = [];
  let result: Result | undefined;
  let selection: Selection = { name: '' };

  const showMetrics = () => refill(byId('part-metrics'), result ? partTiles(selection, result) : []);

  function show(): void {
    const { name } = selection;
    const known = parts.find((part) => part.name === name);
    const network = parts.find(({ about }) => about === 'network')?.groups ?? [];
    // The diagram can have edges without a call policy, such as the replication between two groups.
    const part = known ?? { name, about: 'messages', groups: network };
    refill(
      choice,
      (known ? parts : [...parts, part]).map((each) => html('option', {}, each.name)),
    );
    choice.value = name;
    byId('part-about').textContent = part.about;
    showControls(part.groups);
    showMetrics();
  }

  choice.onchange = () => selected(parts.find(({ name }) => name === choice.value) ?? selection);
  return {
    select(next: Selection): void {
      selection = next;
      show();
      byId('inspector').scrollTop = 0;
    },
    showOutline(outline: Outline): void {
      parts = outline.parts;
      const exists = (group: string) => parts.some((part) => part.name === group);
      if (!(selection.ends ?? [selection.name]).every(exists)) selection = parts[0] ?? selection;
      show();
    },
    showResult(next: Result): void {
      result = next;
      showMetrics();
    },
  };
}

type Entry = readonly [title: string, value: string] | false;

/** The maximum number of extra metrics, such as a model's own measures. The limit leaves room for the parameters. */
const ROWS_MAX = 3;

/** The metrics of one group or edge, for the inspector. Metrics that are zero are omitted. */
function partTiles(
  { name, ends = [name] }: Selection,
  { system, rows, resources = [] }: Result,
): readonly HTMLElement[] {
  const edge = system?.edges.find((each) => edgeName(each) === name);
  const node = system?.nodes.find((each) => each.name === name);
  const entries: readonly Entry[] = [
    ...(edge ? edgeEntries(edge) : node ? nodeEntries(node) : []),
    ...resources
      .filter(({ group }) => group === name)
      .flatMap(({ resource, utilisation, queue, rejected_per_s }): Entry[] => [
        utilisation !== null && [capital(resource), `${percent(utilisation)} busy`],
        queue >= 0.01 && [resource === 'queue' ? 'Queue length' : `Queue for ${resource}`, number(queue)],
        rejected_per_s > 0 && ['Rejected', `${number(rejected_per_s)}/s`],
      ]),
  ];
  const known = entries.filter((entry) => entry !== false).map(([title, value]) => tile(title, value));
  // The rows of a client group also describe its edge, if the run did not trace calls.
  const client = edge ? [] : rows.filter(({ of }) => of === ends[0]);
  if (client.some(({ metric }) => metric === 'availability')) return [...tiles(client), ...known];
  const own = rows.filter(
    ({ of, measured, value }) => of === name && (node === undefined || measured !== undefined) && value !== 0,
  );
  return [...known, ...tiles(own).slice(0, ROWS_MAX)];
}

const callEntries = ({ rate_per_s, p50, p99, failed, degraded }: EdgeMetrics): readonly Entry[] =>
  rate_per_s === 0
    ? []
    : [
        ['Requests', `${number(rate_per_s)}/s`],
        ['Latency p50', percentileText(p50)],
        ['Latency p99', percentileText(p99)],
        failed > 0 && ['Error rate', percent(failed)],
        degraded > 0 && ['Fallbacks', percent(degraded)],
      ];

const nodeEntries = ({ rate_per_s, times }: NodeMetrics): readonly Entry[] => [
  rate_per_s > 0 && ['Requests', `${number(rate_per_s)}/s`],
  times !== undefined && times.waiting_ms >= 0.01 && ['Mean wait', ms(times.waiting_ms)],
  times !== undefined && times.abandoned >= 0.01 && ['Wasted work', percent(times.abandoned)],
];

const edgeEntries = (edge: EdgeMetrics): readonly Entry[] => [
  ...callEntries(edge),
  edge.oneWay_per_s > 0 && ['One-way', `${number(edge.oneWay_per_s)}/s`],
  edge.retriesPerCall > 0 && ['Retries per call', number(edge.retriesPerCall)],
  edge.hedgesPerCall > 0 && ['Hedges per call', number(edge.hedgesPerCall)],
  (edge.breakerOpen_s ?? 0) > 0 && ['Breaker open', seconds(edge.breakerOpen_s!, 1)],
];
