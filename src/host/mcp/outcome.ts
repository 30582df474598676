/** Converts the outcome of a command into a tool result: structured fields, a short text and the first chart. */
import { dirname, join } from 'node:path';
import type { CallToolResult } from '@modelcontextprotocol/server';
import * as z from 'zod';
import { checkText, worstFirst } from '../../../reports/pages/overview.js';
import { blocksOf, type Remark, remarksOf } from '../../../reports/pages/page.js';
import { png } from '../../../reports/pages/png.js';
import { remedy } from '../../analysis/results/advice.js';
import { validationResult } from '../../analysis/results/command-results.js';
import type { TypeOf } from '../../analysis/results/definition.js';
import { EXIT } from '../cli/exit.js';
import { readText } from '../files/read.js';
import type { Exited } from './child.js';
import type { Answer } from './messages.js';

const TEXT_CHARS_MAX = 2500;
/** The maximum length of each list in a result. The report has the rest. */
export const ITEMS_MAX = 10;
const FILE_BYTES_MAX = 2 ** 24;

const verdict = z.enum(['pass', 'fail', 'inconclusive']);
const texts = (description: string) => z.array(z.string()).optional().describe(description);

export const outcomeSchema = z.object({
  verdict: verdict
    .optional()
    .describe(
      'For size and limit, pass means that a value was found. For compare, it is the worse verdict of the two designs. Absent for an estimate or an error.',
    ),
  answer: z.string().describe('What was found, or the error.'),
  cutShort: z.boolean().describe('Whether the time budget stopped the work before it was complete.'),
  warnings: texts('Facts that limit trust in the answer.'),
  expectations: z
    .array(z.object({ text: z.string(), verdict, observed: z.string() }))
    .optional()
    .describe('The expectations, worst first.'),
  findings: texts('The bottleneck, the cause of a failure, and other findings.'),
  nextSteps: texts('What to do next.'),
  report: z.string().optional().describe('Path of the HTML report.'),
  files: z.record(z.string(), z.string()).optional().describe('Paths of all files of the result.'),
  rerun: z.string().optional().describe('The command line that repeats the experiment.'),
  problems: validationResult.shape.problems.optional(),
});
export const advisedOutcomeSchema = outcomeSchema.extend({
  advice: z.array(remedy.omit({ seeds: true })).optional(),
  adviceComplete: z.boolean().optional().describe('False if the time budget ended the search for remedies.'),
});
type Outcome = TypeOf<typeof advisedOutcomeSchema>;

export const shortened = (text: string): string =>
  text.length <= TEXT_CHARS_MAX ? text : `${text.slice(0, TEXT_CHARS_MAX - 1)}…`;

const resultOf = (outcome: Outcome, text = outcome.answer): CallToolResult => ({
  structuredContent: outcome,
  content: [{ type: 'text', text: shortened(text) }],
});

export const errorResult = (message: string, problems: Outcome['problems'] = []): CallToolResult => ({
  ...resultOf({ answer: shortened(message), cutShort: false, problems: problems.slice(0, ITEMS_MAX) }),
  isError: true,
});

/** The result of a command that did not end with a usage error. */
export async function outcomeOf({ code, answer, stderr }: Exited): Promise<CallToolResult> {
  if (answer !== undefined) return answered(answer, code);
  if (code !== EXIT.inconclusive && code !== EXIT.interrupted)
    return errorResult(`The command crashed, or was killed because it overran its time budget.\n${stderr}`);
  const text = `There is no result within the time budget. Raise seconds, or lower the duration or the load of the scenario.\n${stderr}`;
  return resultOf({ verdict: 'inconclusive', answer: shortened(text.trim()), cutShort: true });
}

async function answered({ summary, blocks, advised, cutShort }: Answer, code: number | null) {
  const [answer] = blocksOf(blocks, 'answer');
  if (answer === undefined) return resultOf({ answer: shortened(summary), cutShort });
  const { files, rerun } = blocksOf(blocks, 'basis')[0]!;
  const hasFailed = code === EXIT.fail || answer.verdict === 'fail';
  const outcome: Outcome = {
    verdict: hasFailed ? 'fail' : code === EXIT.pass ? 'pass' : 'inconclusive',
    answer: answer.text,
    cutShort,
    warnings: remarksOf(blocks, 'warning')
      .slice(0, ITEMS_MAX)
      .map(({ text }) => text),
    expectations: worstFirst(blocksOf(blocks, 'check'))
      .slice(0, ITEMS_MAX)
      .map((check) => ({ text: checkText(check), verdict: check.verdict, observed: check.observed })),
    findings: labelled(remarksOf(blocks, 'finding')),
    nextSteps: labelled(remarksOf(blocks, 'step')),
    advice: advised?.advice.map(({ seeds: _, ...rest }) => rest),
    adviceComplete: advised?.diagnosis.complete,
    report: files.report,
    files,
    rerun,
  };
  const result = resultOf(outcome, `${cutShort ? 'The time budget cut this call short.\n' : ''}${summary}`);
  // The report of a hunt shows coverage. The report of its first failure shows what went wrong.
  const markdown = files.minimal ? join(dirname(files.minimal), 'failure-1', 'report.md') : files.markdown;
  return { ...result, content: [...result.content, ...(await firstChart(markdown))] };
}

const labelled = (remarks: readonly Remark[]): string[] =>
  remarks.slice(0, ITEMS_MAX).map(({ label, text }) => (label === '' ? text : `${label}: ${text}`));

/** Converts only the first chart of the report to PNG; `--png` would convert all of them. */
async function firstChart(markdown: string | undefined): Promise<CallToolResult['content']> {
  if (markdown === undefined) return [];
  const [, path] = /\]\((charts\/[\w.-]+\.svg)\)/.exec(readText(markdown, FILE_BYTES_MAX)) ?? [];
  if (path === undefined) return [];
  const image = await png(readText(join(dirname(markdown), path), FILE_BYTES_MAX));
  return [{ type: 'image', mimeType: 'image/png', data: Buffer.from(image).toString('base64') }];
}
