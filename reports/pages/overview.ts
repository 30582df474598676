/**
 * Joins the overview of a result and its details into one list of blocks.
 *
 * The overview is what a reader needs to know from one screen. Each of its lists is sorted by importance. The details do
 * not repeat it.
 */

import type { Chain } from '../../src/analysis/results/chain.js';
import type { Verdict } from '../../src/analysis/verdict.js';
import { withShortArguments } from '../../src/kernel/text.js';
import { capital, seedsText } from '../charts/text.js';
import {
  type Block,
  type ChartBlock,
  type Check,
  type Drawn,
  note,
  only,
  type Page,
  type Remark,
  SECTIONS,
  type Section,
  type Table,
} from './page.js';
import { type List, priorityOf } from './priority.js';

export interface Overview {
  /** The question that the command answers, as the heading of its part of a document. */
  readonly topic: string;
  /** The scenario's question and the overrides from the command line. May be empty. */
  readonly question: string;
  /** Absent for a command that has no verdict, such as `size`. */
  readonly verdict?: Verdict;
  /** One sentence that says what was found, with the numbers. */
  readonly answer: string;
  /** Set if the answer only restates checks: how many of them pass. */
  readonly briefAnswer?: string | undefined;
  /** Facts that limit trust in the answer. They are the last lines that a writer cuts. */
  readonly warnings: readonly (string | Hinted)[];
  /** The values that the file does not state, and that acted. */
  readonly assumed?: readonly string[];
  readonly checks: readonly Check[];
  /** The main numbers, in a table that needs no key. */
  readonly numbers?: Numbers | undefined;
  /** The cause, the bottleneck and other findings. */
  readonly findings: readonly Remark[];
  /** The steps that led to a violation. */
  readonly chain?: Chain | undefined;
  /** Whether the chain is an excerpt from a run that was not shrunk. A screen then has only its marked steps. */
  readonly isOfLargeRun?: boolean;
  /** What to do next. */
  readonly steps: readonly Remark[];
  /** The runs on which the answer is based, such as `seeds 1–5 (5 runs), digest 9f3c01d2`. */
  readonly basis: string;
  /** The command that repeats the experiment. */
  readonly rerun: string;
  readonly files: Readonly<Record<string, string>>;
  /** The first chart proves the answer. By default, these are the drawn charts. */
  readonly charts?: readonly ChartBlock[];
  /** The parts of the system diagram. */
  readonly diagram?: readonly ChartBlock[];
}

export type Hinted = Pick<Remark, 'text' | 'fact'>;

interface Numbers {
  readonly table: Table;
  /** What one row is, such as `client group`. */
  readonly noun: string;
  /** The indexes of the rows that a writer never cuts. */
  readonly keyRows?: readonly number[];
  /** The rank of each row, if it is not its position. */
  readonly ranks?: readonly number[];
}

export interface ResultPage extends Page {
  readonly topic: string;
}

/** The number of charts among the leading blocks, apart from the diagram. */
const LEADING_CHARTS = 3;

export function resultPage(
  title: string,
  overview: Overview,
  { charts: drawn, missing }: Drawn,
  details: Partial<Record<Exclude<Section, 'charts'>, readonly Block[]>>,
): ResultPage {
  const { topic, charts = drawn, diagram = [] } = overview;
  const [proof, ...others] = charts.slice(0, LEADING_CHARTS);
  const pictures = [proof, diagram.map((part) => ({ ...part, isDiagram: true }) as const), ...others].flatMap(
    (each) => each ?? [],
  );
  const isNew = (block: Block) => block.kind !== 'chart' || pictures.every(({ name }) => name !== block.name);
  const all = { ...details, charts: only('pages', [...drawn, ...missing.map((text) => note(text))]) };
  const sections = (Object.keys(SECTIONS) as Section[]).flatMap((section) =>
    withoutEmptyHeadings((all[section] ?? []).filter(isNew)).map((block) => ({ ...block, section })),
  );
  return {
    title,
    topic,
    blocks: [...textBlocks(overview).map(abridged), ...pictures.map(always), ...sections],
  };
}

/** A long query would fill the first screen. The details have it in full. */
const abridged = (block: Block): Block =>
  'text' in block && !('isCommand' in block) ? { ...block, text: withShortArguments(block.text) } : block;

const always = (block: Block): Block => ({ ...block, priority: 0 });

const withoutEmptyHeadings = (blocks: readonly Block[]): Block[] =>
  blocks.filter(({ kind }, i) => kind !== 'heading' || (blocks[i + 1]?.kind ?? 'heading') !== 'heading');

function textBlocks(overview: Overview): Block[] {
  const { question, verdict, answer, warnings, checks, numbers, findings, chain = [], steps } = overview;
  const isExplained = findings.some(({ isEssential }) => isEssential);
  const ranked = (list: List, blocks: readonly Block[]) =>
    blocks.map((block, i): Block => ({ ...block, priority: priorityOf(list, i, isExplained) }));
  return [
    ...ranked('question', question === '' ? [] : [{ kind: 'question', text: question }]),
    always({
      kind: 'answer',
      verdict,
      text: answer,
      ...(overview.briefAnswer && { brief: overview.briefAnswer }),
    }),
    ...ranked(
      'checks',
      checks.map((check) => ({ kind: 'check', ...check })),
    ),
    ...(numbers === undefined ? [] : [always(rankedRows(numbers))]),
    ...ranked(
      'warnings',
      warnings.map((each) => ({
        kind: 'remark',
        role: 'warning',
        label: 'Warning',
        ...(typeof each === 'string' ? { text: each } : each),
      })),
    ),
    ...findings.map(
      (each, i): Block => ({
        kind: 'remark',
        role: 'finding',
        ...each,
        priority: priorityOf(each.isEssential ? 'explanation' : 'findings', each.rank ?? i),
      }),
    ),
    ...ranked(
      'assumed',
      (overview.assumed ?? []).map((text) => ({ kind: 'remark', role: 'finding', label: 'Assumed', text })),
    ),
    ...ranked(
      'steps',
      steps.map((each) => ({ kind: 'remark', role: 'step', ...each })),
    ),
    ...(chain.length === 0
      ? []
      : [always({ kind: 'chain', steps: chain, isOfLargeRun: overview.isOfLargeRun })]),
    always({ kind: 'basis', text: overview.basis, rerun: overview.rerun, files: overview.files }),
  ];
}

function rankedRows({ table, noun, keyRows = [], ranks }: Numbers): Table {
  let others = 0;
  return {
    ...table,
    noun,
    rowPriorities: table.rows.map((_, i) =>
      keyRows.includes(i) ? 0 : priorityOf('rows', ranks?.[i] ?? others++),
    ),
  };
}

export const SIGNS: Readonly<Record<Verdict, string>> = { pass: '✓', fail: '✗', inconclusive: '?' };

/** The sign of a check. If two designs have different verdicts, neither verdict stands for both. */
export const signOf = ({ verdict, sides = [], isCutShort }: Check): string =>
  sides.some((side) => side !== null && side.verdict !== verdict) ? '≠' : isCutShort ? '·' : SIGNS[verdict];

/** Replaces the space between a number and its unit, so that no line breaks there. */
export const withUnitsJoined = (text: string, space: string): string =>
  text.replace(/(?<=\d) (?=(%|[nµm]?s|min)(\W|$))/g, space);

/** Ends a text with a full stop. */
export const stopped = (text: string): string => (/[.?…]$/.test(text) ? text : `${text}.`);

export const firstSentences = (text: string, count: number): string =>
  text.split(/(?<=\.) (?=[A-Z])/, count).join(' ');

/** Makes a sentence of a text that starts with an ordinary word. Names such as `p99(app)` keep their case. */
export const sentence = (text: string): string =>
  stopped(
    /^(the|a|an|it|no|only|never|faults?|interrupted|stopped|lost|and)\b[ :](?!→)/.test(text)
      ? capital(text)
      : text,
  );

/** A remark. If the text already starts with the label, the label is not repeated. */
export const remark = (label: string, text: string): Remark => ({
  label,
  text: sentence(text.startsWith(`${label}: `) ? text.slice(label.length + 2) : text),
});

/** A fact, followed by advice on the command line that a design document omits. */
export const hinted = (fact: string, hint: string): Hinted => ({
  text: `${sentence(fact)} ${stopped(hint)}`,
  fact: sentence(fact),
});

/** A remark that is of use only to whoever runs the command. A design document omits it. */
export const aside = (label: string, text: string): Remark => ({ ...remark(label, text), fact: null });

export const command = (label: string, text: string): Remark => ({ label, text, isCommand: true });

/** The text of a check, with a remark if it does not affect the verdict. */
export const checkText = ({ text, isOptional }: Check): string =>
  isOptional ? `${text} (not required)` : text;

/** What a screen shows beside an expectation. */
export const observedText = ({ observed, besideAnswer = observed }: Check): string => besideAnswer;

const RANKS: Readonly<Record<Verdict, number>> = { fail: 0, inconclusive: 1, pass: 2 };

export const worstFirst = (checks: readonly Check[]): Check[] =>
  checks.toSorted((a, b) => RANKS[a.verdict] - RANKS[b.verdict]);

export const basisOf = ({
  seeds,
  digest,
}: {
  readonly seeds: readonly string[];
  readonly digest?: string;
}): string => `${seedsText(seeds)}${digest === undefined ? '' : `, digest ${digest}`}`;

/** Blanks each label that repeats the label before it. */
export const distinctLabels = (remarks: readonly Remark[]): Remark[] =>
  remarks.map((each, i) =>
    each.label === remarks[i - 1]?.label && !each.options ? { ...each, label: '' } : each,
  );
