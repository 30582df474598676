/** Formats the results of `foretell partition` and the list of algorithms as plain text, 80 columns wide. */

import { ALGORITHMS } from '../../../../models/kit/partitioners/index.js';
import { type Block, facts, paragraph, right, type Table, table } from '../../../../reports/pages/page.js';
import { writeTerminal } from '../../../../reports/pages/terminal.js';
import { formatCount, formatNumber, formatRatio } from '../../../analysis/format.js';
import type {
  ChangeRow,
  Moved,
  NodeRow,
  PartitionResult,
  Spread,
} from '../../../analysis/results/command-results.js';

/** Maximum number of keys or nodes in a list. The output of `--json` is complete. */
const LISTED_MAX = 20;
const FLOWS_MAX = 10;

export function partitionText(result: PartitionResult, keys: readonly string[]): string {
  const { algorithm, settings, members, moved, after, shards, rings, notes, source } = result;
  const set = Object.entries(settings).map(([name, value]) => `${name} ${value}`);
  const title = `${algorithm}, ${formatCount(members, 'node')}, ${formatCount(result.keys, 'key')}`;
  const blocks: readonly Block[] = [
    ...ownerTable(result, after, keys),
    ...nodeTable(result.nodes ?? []),
    balanceTable(result, after),
    ...(rings === undefined
      ? []
      : [
          table(
            [`${rings.count} rings with other node names`, right('median'), right('best'), right('worst')],
            [['max / mean', ...[rings.median, rings.min, rings.max].map((each) => formatNumber(each))]],
          ),
        ]),
    ...(shards === undefined
      ? []
      : [
          table(
            [`${formatCount(Number(shards.count))} possible shards; two tenants`, right('probability')],
            shards.overlaps.map(({ shared, odds }) => [
              `share ${formatCount(shared, 'node')}`,
              percent(odds),
            ]),
          ),
        ]),
    ...(moved === undefined ? [] : [movedTable(moved, result.changes)]),
    facts([...notes.map((text) => ['note', text] as const), ['source', source]]),
  ];
  return writeTerminal({ title: set.length === 0 ? title : `${title} (${set.join(', ')})`, blocks });
}

/** Builds a table, omitting the columns that are empty in every row. */
function listed<Row>(
  title: string,
  rows: readonly Row[],
  label: (row: Row) => string,
  columns: Readonly<Record<string, (row: Row) => string | undefined>>,
): Table {
  const known = Object.entries(columns).filter(([, cell]) => rows.some((row) => cell(row) !== undefined));
  return table(
    [title, ...known.map(([name]) => right(name))],
    rows.map((row) => [label(row), ...known.map(([, cell]) => cell(row) ?? '')]),
  );
}

function ownerTable(before: Spread, after: Spread | undefined, keys: readonly string[]): readonly Block[] {
  if (before.owners === null || before.owners.length > LISTED_MAX) return [];
  const owners = (spread: Spread | undefined) => (i: number) =>
    spread?.replicas?.[i]?.join(', ') ?? spread?.owners?.[i]?.toString();
  const title = before.replicas === undefined ? 'owner' : 'replicas, the owner first';
  return [
    listed('Keys', [...keys.keys()], (i) => keys[i]!, {
      [title]: owners(before),
      'after the change': owners(after),
    }),
  ];
}

function nodeTable(nodes: readonly NodeRow[]): readonly Block[] {
  if (nodes.length > LISTED_MAX) return [];
  const weighted = nodes.some(({ weight }) => weight !== 1);
  return [
    listed('Nodes', nodes, ({ id }) => `${id}`, {
      keys: ({ keys }) => formatCount(keys),
      weight: ({ weight }) => (weighted ? formatNumber(weight) : undefined),
      zone: ({ zone }) => zone,
      space: ({ space }) => (space === undefined ? undefined : formatRatio(space)),
      copies: ({ copies }) => (copies === undefined ? undefined : formatCount(copies)),
      limit: ({ limit }) => (limit === undefined ? undefined : formatCount(limit)),
    }),
  ];
}

function balanceTable(before: Spread, after: Spread | undefined): Table {
  const metrics = {
    'max / mean': 'maxOverMean',
    'min / mean': 'minOverMean',
    'standard error': 'standardError',
    '99 % from': 'low99',
    '99 % to': 'high99',
  } as const;
  type Label = keyof typeof metrics;
  const of = (balance: Spread['space'] | undefined) => (label: Label) =>
    balance ? formatNumber(balance[metrics[label]], 4) : undefined;
  return listed('Balance', Object.keys(metrics) as Label[], (label) => label, {
    keys: of(before.balance),
    space: of(before.space),
    'keys after': of(after?.balance),
    'space after': of(after?.space),
  });
}

const movedTable = (moved: Moved, changes: readonly ChangeRow[]): Table =>
  table(
    [`Moved when ${changes.map(changeText).join(', and ')}`, ''],
    [
      ['keys', `${formatCount(moved.moved)} of ${formatCount(moved.keys)}, ${formatRatio(moved.movedRatio)}`],
      ['least possible', `${formatRatio(moved.leastRatio)} for fair shares`],
      ['unnecessary', formatCount(moved.strays)],
      ...moved.flows.slice(0, FLOWS_MAX).map(({ from, to, keys }) => [`${from} -> ${to}`, formatCount(keys)]),
      ...(moved.flowCount > FLOWS_MAX ? [['…', '']] : []),
    ],
  );

function changeText({ kind, id, weight }: ChangeRow): string {
  if (kind === 'add') return `${id} joins`;
  return kind === 'remove' ? `${id} leaves` : `${id} gets weight ${weight}`;
}

/** Formats a probability as a percentage, with an exponent if it would otherwise round to 0. */
const percent = (odds: number): string =>
  odds !== 0 && odds < 1e-6 ? `${(odds * 100).toExponential(2)} %` : formatRatio(odds);

/** Lists every algorithm with its source. */
export const listing = (): string =>
  writeTerminal({
    title: 'foretell partition PARTITIONER --nodes N --keys KEYS shows which node owns which key.',
    blocks: [
      facts(
        ALGORITHMS.flatMap(({ name, about, source }) => [
          [name, about],
          ['', source],
        ]),
      ),
      {
        kind: 'code',
        about: 'Example',
        text: 'foretell partition ring --nodes 10 --keys 100000 --remove 3',
      },
      paragraph('For all options and the JSON fields, run: foretell partition ring --help'),
    ],
  });
