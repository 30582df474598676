/** The section of `--sensitivity`: the three most influential inputs of the scenario, and a table of all inputs. */
import { formatCount } from '../../src/analysis/format.js';
import type { Answer, GuessEnd, Sensitivity } from '../../src/analysis/results/sensitivity.js';
import { type Remark, remark } from './overview.js';
import { type Block, capped, note, only, paragraph, table, titled } from './page.js';

const NAMED = 3;
const ROWS_MAX = 400;

/** These verdicts are printed in capitals. Other results, such as "B is lower" in a comparison, are printed unchanged. */
const LABELS: ReadonlySet<string> = new Set(['pass', 'fail', 'inconclusive']);

const answerText = ({ text, verdict }: Answer): string =>
  [text, LABELS.has(verdict) ? verdict.toUpperCase() : verdict].filter((part) => part !== '').join(', ');

/** The inputs that matter most, and the texts of their results. */
function influential({ base, guesses }: Sensitivity) {
  const differs = (end: GuessEnd) => end.shown || (end.value !== null && end.text !== base?.text);
  const endText = (end: GuessEnd) => {
    const text = end.verdict === base?.verdict ? end.text : answerText(end);
    return differs(end) && !end.shown ? `${text} (not significant)` : text;
  };
  const named = guesses
    .filter(({ ends }) => ends.some(differs))
    .slice(0, NAMED)
    .map(
      ({ label, ends }) => `${label}: ${ends.map((end) => `${end.to} gives ${endText(end)}`).join('; ')}.`,
    );
  return { named, endText };
}

/** The inputs that matter most, for the overview. */
export function sensitivityRemarks(sensitivity: Sensitivity | undefined): Remark[] {
  if (sensitivity === undefined) return [];
  const { named } = influential(sensitivity);
  const none = sensitivity.base === null ? [] : [`No input changes ${sensitivity.statistic}.`];
  return [...(named.length === 0 ? none : named), ...sensitivity.notes].map((text) =>
    remark('Sensitivity', text),
  );
}

export function sensitivityBlocks(sensitivity: Sensitivity | undefined): Block[] {
  if (sensitivity === undefined) return [];
  const { statistic: metric, base, guesses, notes } = sensitivity;
  const { named, endText } = influential(sensitivity);
  const varied = `Of ${formatCount(guesses.length, 'input')} varied, ${named.length === 0 ? 'none changes the result.' : 'these matter most:'}`;
  const rows = guesses.flatMap(({ label, path, ends }) =>
    ends.map((end, i) => [i === 0 ? { text: label, small: path } : '', end.to, endText(end)]),
  );
  return titled('Sensitivity to inputs', 'sensitivity', [
    ...(base === null
      ? []
      : [paragraph(`With the original inputs, ${metric} is ${answerText(base)}. ${varied}`)]),
    ...named.map((text, i) => paragraph(`(${i + 1}) ${text}`)),
    ...only('pages', [
      ...capped(table(['Input', 'Changed to', metric], rows), ROWS_MAX),
      note(
        'Inputs are changed one at a time, with the same seeds. Each is changed by 20 % (a count by at least 1), or to the ends of its range under sweep or hunt.',
      ),
    ]),
    ...notes.map((text) => note(`${text}.`)),
  ]);
}
