/**
 * The overview of a result: what a reader needs to know from one screen.
 *
 * It is the default output in a terminal, the first screen of `report.html`, and the body of `report.md`. Every list is
 * sorted by importance, because writers cut lists at the end. The blocks of the page hold the complete result.
 */

import type { Chain } from '../../src/analysis/results/chain.js';
import type { Verdict } from '../../src/analysis/verdict.js';
import { capital, seedsText } from '../charts/text.js';
import type { ChartBlock, Page, Table } from './page.js';

export interface Overview {
  /** The scenario's question and the overrides from the command line. May be empty. */
  readonly question: string;
  /** Absent for a command that has no verdict, such as `size`. */
  readonly verdict?: Verdict;
  /** One sentence that says what was found, with the numbers. */
  readonly answer: string;
  /** Facts that limit trust in the answer. They are the last lines that a writer cuts. */
  readonly warnings: readonly string[];
  readonly checks: readonly Check[];
  /** The main numbers, in a table that needs no key. */
  readonly numbers?: Numbers | undefined;
  /** The cause, the bottleneck and other findings. */
  readonly findings: readonly Remark[];
  /** The steps that led to a violation. */
  readonly chain?: Chain | undefined;
  /** What to do next. */
  readonly steps: readonly Remark[];
  /** The runs on which the answer is based, such as `seeds 1–5 (5 runs), digest 9f3c01d2`. */
  readonly basis: string;
  /** The command that repeats the experiment. */
  readonly rerun: string;
  readonly files: Readonly<Record<string, string>>;
  /** The first chart proves the answer. */
  readonly charts: readonly ChartBlock[];
  readonly diagram?: ChartBlock | undefined;
}

interface Numbers {
  readonly table: Table;
  /** What one row is, such as `client group`. */
  readonly noun: string;
  /** The indexes of the rows that a writer never cuts. */
  readonly keyRows?: readonly number[];
}

/** The page of a command's result. The blocks are the complete result, which `--verbose` prints. */
export interface ResultPage extends Page {
  readonly overview: Overview;
}

/** An expectation with its result. */
export interface Check {
  readonly verdict: Verdict;
  readonly text: string;
  readonly observed: string;
  /** Set for a condition under `observe`, which does not affect the verdict. */
  readonly isOptional?: true;
}

export interface Remark {
  /** One or two words, such as `Cause`. */
  readonly label: string;
  readonly text: string;
  /** Set if the text is a command to copy, which is never wrapped. */
  readonly isCommand?: true;
  /** Command-line options that apply the advice in the text. They are shown below it, and are never wrapped. */
  readonly options?: string;
  /** The maximum number of lines on a terminal, if it is lower than usual. */
  readonly linesMax?: number;
}

export const SIGNS: Readonly<Record<Verdict, string>> = { pass: '✓', fail: '✗', inconclusive: '?' };

/** Replaces the space between a number and its unit, so that no line breaks there. */
export const withUnitsJoined = (text: string, space: string): string =>
  text.replace(/(?<=\d) (?=(%|[nµm]?s|min)(\W|$))/g, space);

/** Ends a text with a full stop. */
export const stopped = (text: string): string => (/[.?…]$/.test(text) ? text : `${text}.`);

/** Makes a sentence of a text that starts with an ordinary word. Names such as `p99(app)` keep their case. */
export const sentence = (text: string): string =>
  stopped(
    /^(the|a|an|no|only|never|faults?|interrupted|stopped|lost|and)\b[ :]/.test(text) ? capital(text) : text,
  );

/** A remark. If the text already starts with the label, the label is not repeated. */
export const remark = (label: string, text: string): Remark => ({
  label,
  text: sentence(text.startsWith(`${label}: `) ? text.slice(label.length + 2) : text),
});
export const command = (label: string, text: string): Remark => ({ label, text, isCommand: true });

/** The text of a check, with a remark if it does not affect the verdict. */
export const checkText = ({ text, isOptional }: Check): string =>
  isOptional ? `${text} (not required)` : text;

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
