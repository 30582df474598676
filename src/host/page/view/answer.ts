/** The question, the verdict with its sentence, and the expectations and findings. */
import { checkText, distinctLabels, observedText, SIGNS } from '../../../../reports/pages/overview.js';
import { answerText, blocksOf } from '../../../../reports/pages/page.js';
import { formatCount } from '../../../analysis/format.js';
import type { Verdict } from '../../../analysis/verdict.js';
import { byId, html, refill } from '../dom.js';
import type { Answer, Metrics, Outline } from '../messages.js';

const LABELS: Readonly<Record<Verdict, string>> = {
  pass: 'Pass',
  fail: 'Fail',
  inconclusive: 'Inconclusive',
};

export function showQuestion({ name, question }: Outline): void {
  byId('question').textContent = question || name;
}

/** Shows a placeholder while the current scenario has no verdict. */
export const showNoVerdict = (label: string, text: string): void => showLine('pending', label, text, true);

export function showPendingChecks({ expectations }: Outline): void {
  refill(
    byId('checks'),
    expectations.map((text) => check('pending', text, '')),
  );
  refill(byId('remarks'), []);
}

/** @param isRunning whether more runs follow, which may still decide an inconclusive result */
export function showAnswer(
  { stage, report: { result }, blocks }: Answer | Metrics,
  isRunning: boolean,
): void {
  const [answer] = blocksOf(blocks, 'answer');
  if (answer === undefined) return;
  const { verdict, seeds } = result;
  const shown = (each: Verdict) => (each === 'inconclusive' && isRunning ? 'pending' : each);
  if (shown(verdict) === 'pending')
    showNoVerdict(
      'Running',
      `There is no verdict after ${formatCount(seeds.length, 'run')}. More runs follow.`,
    );
  else if (stage === 'partial')
    showLine(verdict, `${LABELS[verdict]} so far`, answerText(answer, blocks), true);
  else showLine(verdict, LABELS[verdict], answerText(answer, blocks), false);
  const isDecided = shown(verdict) !== 'pending';
  refill(
    byId('checks'),
    blocksOf(blocks, 'check').map((each) =>
      check(
        each.isCutShort ? 'so far' : shown(each.verdict),
        checkText(each),
        isDecided ? observedText(each) : each.observed,
      ),
    ),
  );
  // Remedies are buttons, and warnings are premature while more runs may decide the verdict.
  const remarks = blocksOf(blocks, 'remark').filter(
    ({ isCommand, options }) => isDecided && !isCommand && !options,
  );
  refill(
    byId('remarks'),
    distinctLabels(remarks).flatMap(({ label, text }) => [
      ...(label === '' ? [] : [html('dt', {}, label)]),
      html('dd', {}, text),
    ]),
  );
}

function showLine(verdict: Verdict | 'pending', label: string, text: string, isProvisional: boolean): void {
  // Screen readers announce every change of this element.
  if (byId('verdict').textContent === `${label} ${text}`) return;
  // Never shrink the verdict line between results, so that the controls below it do not move during a drag.
  byId('verdict').style.minHeight = verdict === 'pending' ? `${byId('verdict').offsetHeight}px` : '';
  const badge = html(
    'b',
    { class: isProvisional ? 'badge provisional' : 'badge', 'data-verdict': verdict },
    label,
  );
  refill(byId('verdict'), [badge, ' ', html('span', {}, text)]);
}

const MARKS = { ...SIGNS, pending: '…', 'so far': '·' };

const check = (verdict: keyof typeof MARKS, text: string, observed: string) =>
  html(
    'li',
    { 'data-verdict': verdict },
    html('b', { role: 'img', 'aria-label': verdict }, MARKS[verdict]),
    html('span', {}, text),
    html('small', {}, observed),
  );
