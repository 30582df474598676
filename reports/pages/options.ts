/** Composes the document that compares the options of a file: the answer, one table, two charts and the assumptions. */

import { formatCount } from '../../src/analysis/format.js';
import type { OptionResult, OptionsResult } from '../../src/analysis/results/options.js';
import { greatest } from '../../src/kernel/collect.js';
import { listed } from '../../src/kernel/text.js';
import { whenText } from '../follow-up-text.js';
import { choiceText, differencesOf, isChecked } from '../option-text.js';
import { reasonFact } from '../reason-text.js';
import { assumedInWords } from './assumed.js';
import { assumptionBlocks } from './assumptions.js';
import { asBlock, type DesignParts, missingTexts } from './design.js';
import type { Chapter } from './document.js';
import { estimateCell, wordsOf } from './failure-modes.js';
import {
  changesTable,
  decisionTable,
  objectivesTable,
  placesTable,
  uncheckedTexts,
} from './option-tables.js';
import { basisOf, remark, resultPage } from './overview.js';
import { type Block, capped, note, paragraph, type Remark, titled } from './page.js';
import { printed } from './terminal.js';

export function optionChapters(result: OptionsResult, { charts, assumptions }: DesignParts): Chapter[] {
  const chart = (name: string) => charts.filter((each) => each.name === name);
  const chapters: Chapter[] = [
    {
      heading: 'Summary',
      blocks: [
        ...missingTexts(result).map(
          (text): Block => ({ kind: 'remark', role: 'warning', label: 'Warning', text }),
        ),
        ...(result.question === '' ? [] : [remark('Question', result.question)]).map(asBlock),
        ...[remark('Verdict', choiceText(result)), ...missesOf(result)].map(asBlock),
        decisionTable(result),
        note(keyText(result)),
        ...uncheckedOf(result).map(asBlock),
      ],
    },
    { heading: 'Where the options differ', blocks: differenceRemarks(result).map(asBlock) },
    { heading: 'Objectives', blocks: capped(objectivesTable(result), Infinity) },
    { heading: 'Capacity', blocks: [...chart('options-capacity'), ...limitNotes(result)] },
    {
      heading: 'Latency',
      blocks: [
        ...chart('options-tail'),
        ...titled('By the place of the leader', capped(placesTable(result), Infinity)),
      ],
    },
    { heading: 'Options', blocks: [changesTable(result)] },
    { heading: 'Assumptions that matter', blocks: [{ kind: 'list', texts: mainAssumptions(result) }] },
    {
      heading: 'Appendix',
      isAppendix: true,
      blocks: [
        ...titled('All assumptions', assumptionBlocks(assumptions)),
        ...titled('How to reproduce', [
          note(
            `The results are simulations by Foretell ${result.version}. The command of a verdict also searches for a remedy.`,
          ),
          { kind: 'code', text: commandsOf(result) },
        ]),
      ],
    },
  ];
  return chapters.filter(({ blocks }) => blocks.length > 0);
}

/** Terminal output. */
export const optionsSummary = printed((result: OptionsResult, drawn) => {
  const overview = {
    ...result,
    topic: result.question,
    answer: `${choiceText(result)}.`,
    warnings: missingTexts(result),
    checks: [],
    numbers: { table: decisionTable(result), noun: 'option' },
    findings: [...missesOf(result), ...uncheckedOf(result)],
    steps: [],
    basis: basisOf(result),
  };
  return resultPage(result.scenario, overview, drawn, {
    evidence: differenceRemarks(result).map(({ label, text }) => paragraph(`${label}: ${text}`)),
    reproduce: [{ kind: 'facts', facts: [], files: result.files }],
  });
});

/** The name of an option keeps its case. */
const aboutOptions = (label: string, text: string): Remark => ({ label, text: `${text}.` });

const differenceRemarks = (result: OptionsResult): Remark[] =>
  differencesOf(result).map(({ label, text }) => aboutOptions(label, text));

const uncheckedOf = (result: OptionsResult): Remark[] =>
  uncheckedTexts(result).map((text) => aboutOptions('Not checked', text));

/** Says for each option that does not pass why it does not. */
function missesOf(result: OptionsResult): Remark[] {
  const textOf = ({ text, verdict, reasons: [reason], followUp }: OptionResult) => {
    const when = [whenText(followUp) ?? []].flat().map((each) => `, ${each}`);
    if (reason!.kind !== 'expectation') return `${text}: ${reasonFact(reason!)}${when}`;
    const { metric, text: objective } = reason!.expectation;
    const value = metric ? ` (${estimateCell(metric).text})` : '';
    const verb = verdict === 'fail' ? 'misses' : 'is not shown to meet';
    return `${text} ${verb} “${wordsOf(result, objective)}”${value}${when}`;
  };
  return result.variants
    .filter(({ verdict }) => verdict !== 'pass')
    .map((option) => aboutOptions(option.verdict === 'fail' ? 'Missed' : 'Undecided', textOf(option)));
}

function keyText({ variants }: OptionsResult): string {
  const runs = variants.map((each) => each.runs);
  const [least, most] = [Math.min(...runs), Math.max(...runs)];
  return `The latency and the load limit are those without faults. All else is measured at the planned load with the planned faults, in ${least < most ? `${least} to ` : ''}${formatCount(most, 'run')} of each option. Ranges in parentheses are 95 % confidence intervals.`;
}

function limitNotes(result: OptionsResult): Block[] {
  const limits = result.variants.map(({ limit }) => limit).filter(isChecked);
  if (limits.length === 0) return [];
  const bounds = new Set(limits.flatMap(({ slo }) => slo).map((text) => `“${wordsOf(result, text)}”`));
  const runs = formatCount(Math.max(...limits.map((each) => each.runs)), 'run');
  return [
    paragraph(
      `A load limit is the highest tested load that meets ${listed([...bounds])} without a growing backlog, in up to ${runs} of one length. It does not allow for faults, or for trouble that begins later, such as a leak.`,
    ),
  ];
}

/** Each default that acted once, with the option in which it acted most. */
function mainAssumptions({ variants }: OptionsResult): string[] {
  const all = variants.flatMap(({ text, assumed = [] }) => assumed.map((each) => ({ ...each, text })));
  return [
    ...[...Map.groupBy(all, ({ setting }) => setting).values()]
      .map((own) => greatest(own, ({ amount }) => amount)!)
      .map((each) => `${assumedInWords(each)}, with ${each.text}.`),
    'All numbers come from a simulation with the service times and the load in the appendix. They were not measured on real systems.',
  ];
}

const commandsOf = ({ rerun, variants }: OptionsResult): string =>
  [
    `# This document\n${rerun}`,
    ...variants.flatMap(({ text, replay, limit }) => [
      `# The verdict of ${text}\n${replay}`,
      ...(isChecked(limit) ? [`# The load limit of ${text}\n${limit.rerun}`] : []),
    ]),
  ].join('\n');
