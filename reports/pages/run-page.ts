/**
 * Composes the page of an experiment from its report data and rendered charts.
 *
 * The page must explain what happened to readers who do not know the scenario.
 */

import { formatPlural } from '../../src/analysis/format.js';
import type { DataTable } from '../../src/analysis/results/data-table.js';
import { groupRepeated } from '../../src/analysis/results/repeated.js';
import type { Failure, OperationRow, ReportData, Result } from '../../src/analysis/results/result.js';
import { firstFew } from '../../src/kernel/text.js';
import { period } from '../charts/fault-bands.js';
import { number, operationText, processName, quantity, seconds, seedsText } from '../charts/text.js';
import { caveatText } from '../expectation-reason.js';
import { cellText, periodText } from '../follow-up-text.js';
import { reasonText } from '../reason-text.js';
import { steadinessText } from '../steadiness-text.js';
import { searchNote } from './advice.js';
import { chainDetails } from './chain.js';
import { checkCell } from './check-table.js';
import { costBlocks } from './cost.js';
import { budgetBlocks } from './error-budget.js';
import { type Overview, type ResultPage, resultPage, sentence } from './overview.js';
import {
  type Block,
  type Cell,
  type Drawn,
  findingCell,
  left,
  note,
  only,
  paragraph,
  right,
  table,
  titled,
} from './page.js';
import { reproduce } from './reproduce.js';
import { resourceBlocks } from './resources.js';
import { runOverview, verdictOverview } from './run-overview.js';
import { clientNames } from './stations.js';
import { summaryTables } from './summary.js';
import { systemInDetail } from './system-page.js';
import { printed } from './terminal.js';
import { formatTimeline } from './timeline.js';

const FAILING_MAX = 50;
/** Maximum number of occurrences of a repeated fault, or of nodes, that are listed. */
const LISTED_MAX = 6;
const FAULTS_MAX = 200;
const OUTAGE_CLIENTS_MAX = 4;

export function composePage(data: ReportData, drawn: Drawn): ResultPage {
  const { result, detail } = data;
  const overview = runOverview(data, drawn);
  const unmet = result.reasons.filter(({ kind }) => kind === 'expectation').map(reasonText);
  const steadiness = result.steadiness.kind === 'steady' ? [] : [sentence(steadinessText(result.steadiness))];
  return resultPage(result.scenario, overview, drawn, {
    evidence: [
      ...titled('Reasons', unmet.length === 0 ? [] : [{ kind: 'list', texts: unmet }]),
      ...failures(data, overview),
      ...searchNote(result),
      ...only('pages', expectations(data)),
      ...informational(data),
    ],
    timeline: [...only('pages', [...outages(data), ...whatHappened(data)]), ...faults(data)],
    metrics: [
      ...budgetBlocks(result),
      ...steadiness.filter((text) => !overview.warnings.includes(text)).map((text) => note(text)),
      ...(result.extended === undefined ? [] : [note(result.extended)]),
      ...summaryTables(data),
      ...data.tables.flatMap(familyTable),
      ...costBlocks(result.rows, result.traffic),
    ],
    components: [...resourceBlocks(result.resources), ...systemInDetail(data, drawn)],
    reproduce: reproduce(result, {
      rerun: detail.rerun,
      digests: [
        ...(result.period && result.followUp?.belowFloor
          ? [['period', periodText(result.period, result.followUp)] as const]
          : []),
        ...(result.period?.cell ? [['size', cellText([result.period])!] as const] : []),
        ['digest', result.digest],
        ...(result.engine
          ? [['engine', `${result.engine.name}, because ${result.engine.reason}`] as const]
          : []),
      ],
      files: result.files,
    }),
  });
}

/** Terminal output of `foretell run`. */
export const summary = printed(composePage);

/** The beginning of {@link summary}, for a result whose reported run has yet to be repeated. */
export const verdictSummary = printed((result: Result, drawn) =>
  resultPage(result.scenario, verdictOverview({ result, detail: {} }), drawn, {}),
);

/** The longest outage of each client group. */
function outages({ result }: ReportData): Block[] {
  const clients = clientNames(result.rows);
  const several = result.seeds.length > 1;
  return clients.slice(0, OUTAGE_CLIENTS_MAX).flatMap((client): Block[] => {
    const rows = result.rows.filter(({ of, value }) => of === client && value !== null);
    const longest = rows.filter(({ metric }) => metric === 'longest outage');
    const all = longest.find(({ operation }) => operation === 'all');
    const worst = rows.find(({ metric, operation }) => metric === 'worst outage' && operation === 'all');
    if (all === undefined || worst === undefined) return [];
    const parts = longest
      .filter(({ operation, isKeyClass }) => operation !== 'all' && !isKeyClass)
      .map(({ operation, value }) => `${operation} ${quantity(value, 'ms')}`);
    const who = clients.length > 1 ? ` of ${client}` : '';
    const mean = several ? ` on average over the runs, ${quantity(worst.value, 'ms')} at worst` : '';
    const each = parts.length < 2 ? '' : ` By operation${several ? ', on average' : ''}: ${few(parts)}.`;
    return [
      paragraph(
        `Longest outage${who} (no successful operation): ${quantity(all.value, 'ms')}${mean}.${each}`,
      ),
    ];
  });
}

/** One section for each failure, with its own evidence. Terminals show only the first. */
function failures({ result, detail }: ReportData, { chain }: Overview): Block[] {
  const { failure: first, violated = [] } = detail;
  const failing = detail.operations.filter((row) => row.failing);
  const isRequired = (each: Failure) => result.expectations.some(({ text }) => text === each.expectation);
  const isFailed = result.verdict === 'fail';
  return [
    ...(first === undefined ? [] : failure(first, failing, isFailed, chain !== undefined)),
    ...only(
      'pages',
      violated.flatMap((each) => failure(each, each.rows, isRequired(each))),
    ),
  ];
}

function failure(
  timeline: Failure,
  rows: readonly OperationRow[],
  isRequired: boolean,
  isChainLeading = false,
): Block[] {
  const explanation = timeline.explanation || (timeline.reason ? reasonText(timeline.reason) : '');
  const replay: Block[] = timeline.replay ? [{ kind: 'code', about: 'Replay', text: timeline.replay }] : [];
  const wrong = isRequired ? 'Failure' : 'Observed violation';
  const operations = table(
    ['Client process', 'Operation', right('Start'), right('End'), 'Node', 'Outcome'],
    rows
      .slice(0, FAILING_MAX)
      .map((row) => [
        processName(row),
        operationText(row),
        seconds(row.from_s, 6),
        seconds(row.to_s, 6),
        row.node ?? '–',
        { text: row.outcome, ...(row.error !== null && { small: row.error }) },
      ]),
  );
  return [
    { kind: 'heading', text: `${wrong}: ${timeline.title}` },
    ...(timeline.context === '' ? [] : [paragraph(timeline.context)]),
    // On a terminal, the reasons for a failed verdict already include the explanation.
    ...(isRequired ? only('pages', [paragraph(explanation)]) : [paragraph(explanation)]),
    ...only('pages', [
      ...(rows.length === 0
        ? []
        : [
            paragraph('No order of these operations explains their results:'),
            operations,
            note(processNote(rows[0]!)),
          ]),
      ...(rows.length > FAILING_MAX
        ? [note(`Showing the first ${FAILING_MAX} of ${rows.length} operations.`)]
        : []),
    ]),
    ...chainDetails(timeline.chain, isChainLeading),
    ...(timeline.steps
      ? [
          table(
            [right('Time'), 'Event'],
            timeline.steps.map(({ time_s, text }) => [seconds(time_s, 6), text]),
          ),
        ]
      : []),
    ...(isRequired ? only('pages', replay) : replay),
  ];
}

const processNote = (row: OperationRow): string =>
  `${processName(row)} is process ${row.process} of ${row.client}, which sends one operation at a time. Processes run on client nodes such as ${row.client}/1, and are numbered independently of them.`;

type EvaluatedExpectation = Pick<
  ReportData['result']['informational'][number],
  'text' | 'observed' | 'checked' | 'seeds'
>;

/** A row for an expectation: name, finding, and what was observed. */
const evaluatedRow = (
  { text, observed, checked: count, seeds }: EvaluatedExpectation,
  found: Cell,
): (Cell | string)[] => [text, found, observed, number(count), seeds.length === 0 ? '–' : seedsText(seeds)];

function expectations({ result }: ReportData): Block[] {
  if (result.expectations.length === 0) return [];
  return titled('Expectations', [
    table(
      ['Expectation', 'Verdict', 'Observed', right('Checked', 0), left('Not passed in', 0)],
      result.expectations.map((row) =>
        evaluatedRow({ ...row, observed: row.observed + caveatText(row) }, checkCell(row)),
      ),
    ),
    note('Checked: the number of operations or checks behind the verdict, summed over all runs.'),
  ]);
}

function informational({ result }: ReportData): Block[] {
  if (result.informational.length === 0) return [];
  return titled('Observed expectations', [
    table(
      ['Observed, not required', 'Finding', 'Observed', right('Checked', 0), left('Seeds', 0)],
      result.informational.map((row) => evaluatedRow(row, findingCell(row))),
    ),
    note('These checks do not affect the verdict.', 'pages'),
  ]);
}

const familyTable = ({ title, columns, rows, note: text }: DataTable): Block[] =>
  titled(title, [
    table(
      columns.map((column) => (column.isNumeric ? right(column.title) : column.title)),
      rows,
    ),
    note(text),
  ]);

function whatHappened(data: ReportData): Block[] {
  const { lines, dropped } = formatTimeline(data);
  if (lines.length === 0) return [];
  const { seed, why } = data.detail;
  const runs = data.result.seeds.length;
  return titled('Timeline', [
    note(
      `This is the run with seed ${seed}${runs > 1 ? ` (of ${runs} runs, ${why})` : ''}. Times are simulated.`,
    ),
    { kind: 'story', lines },
    ...(dropped > 0 ? [note(`${dropped} more events are not shown.`)] : []),
  ]);
}

function faults({ result, detail }: ReportData): Block[] {
  const section = (blocks: readonly Block[]) => titled('Faults and their effects', blocks);
  if (result.errorBudgets) return [];
  if (result.faults.length === 0) return only('pages', section([paragraph('No faults were injected.')]));
  const here = groupRepeated(detail.faults.map((fault, i) => ({ ...fault, number: i + 1 })));
  const rows = result.faults.slice(0, FAULTS_MAX).map((fault, i) => {
    const occurrences = here[i]?.occurrences ?? [];
    return [
      few(occurrences.map((each) => `${each.number}`)),
      fault.text,
      few(occurrences.map(period)),
      few([...new Set(occurrences.flatMap((each) => each.nodes))]),
      affectedCell(fault, result.seeds.length),
    ];
  });
  const columns = [right('No.', 0), 'Fault', left('When', 0), left('Nodes hit', 0), 'Effect'];
  const more = result.faults.length - rows.length;
  const which = `Times and nodes are from the run with seed ${detail.seed}.`;
  return section([
    table(columns, rows),
    note(more > 0 ? `${which} ${more} more faults are not listed.` : which, 'pages'),
  ]);
}

/** Describes what a fault affected, summed over all runs. The cell is marked as failed if it had no effect in a run. */
function affectedCell(
  { affected, unit, idleSeeds }: ReportData['result']['faults'][number],
  runs: number,
): Cell {
  const total = `${formatPlural(affected, unit)}${runs > 1 ? ` (total of ${runs} runs)` : ''}`;
  const text = affected === 0 ? 'the run ended before the fault' : total;
  if (idleSeeds.length === 0) return { text };
  const idle = `no effect with ${seedsText(idleSeeds)}`;
  return { text: affected === 0 ? idle : `${text}, ${idle}`, verdict: 'fail' };
}

/** Lists the first few items, and states how many more there are. */
const few = (items: readonly string[]): string => firstFew(items, LISTED_MAX) || '–';
