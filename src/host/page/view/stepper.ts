/** Steps forwards and backwards through a run or an operation, with the states of the nodes at each step. */

import type { ReportData, RunDetail } from '../../../analysis/results/result.js';
import { byId, html, refill } from '../dom.js';
import { type Step, type Walk, walksOf } from './walks.js';

/** Number of steps shown before and after the current one. */
const AROUND = 2;
const STATES_MAX = 9;

export function createStepper(stepped: (step: Step) => void) {
  const choice = byId<HTMLSelectElement>('walks');
  const position = byId<HTMLInputElement>('position');
  let walks: readonly Walk[] = [];
  let detail: RunDetail | undefined;
  let isInUse = false;

  function showStep(wanted: number): Step | undefined {
    const steps = walks[choice.selectedIndex]?.steps ?? [];
    position.max = String(steps.length - 1);
    position.valueAsNumber = wanted;
    const index = position.valueAsNumber;
    const current = steps[index];
    if (current === undefined) {
      refill(byId('steps'), []);
      refill(byId('step'), [html('small', {}, 'This run has no events to step through.')]);
      return undefined;
    }
    position.ariaValueText = `${current.when}: ${current.text}`;
    const near = steps.slice(Math.max(0, index - AROUND), index + AROUND + 1);
    refill(
      byId('steps'),
      near.map((step) =>
        html(
          'li',
          { class: step.failing ? 'failing' : '', 'aria-current': String(step === current) },
          html('time', {}, step.when),
          step.text,
        ),
      ),
    );
    refill(byId('step'), [
      html(
        'small',
        {},
        `Step ${index + 1} of ${steps.length}, seed ${detail!.seed}. ${statesAt(detail!, current.time_s)}`,
      ),
      html('span', { class: 'spoken' }, isInUse ? current.text : ''),
    ]);
    return current;
  }

  function go(index: number): void {
    isInUse = true;
    const step = showStep(index);
    if (step) stepped(step);
  }

  choice.onchange = () => go(0);
  position.oninput = () => go(position.valueAsNumber);
  byId('back').onclick = () => go(position.valueAsNumber - 1);
  byId('forward').onclick = () => go(position.valueAsNumber + 1);

  return {
    /** @param isSameDesign if true, further runs do not replace the run that the user is stepping through */
    show(report: ReportData, isSameDesign: boolean): void {
      isInUse &&= isSameDesign;
      if (isInUse) return;
      [walks, detail] = [walksOf(report), report.detail];
      refill(
        choice,
        walks.map(({ title }) => html('option', {}, title)),
      );
      showStep(0);
    },
  };
}

/** Describes the nodes' states at a time, for example `db/1: role leader, term 2; db/2: …`. */
function statesAt({ series }: RunDetail, time_s: number): string {
  const now = series.filter(({ from_s, to_s }) => from_s <= time_s && time_s < to_s);
  return [...Map.groupBy(now, ({ node }) => node)]
    .slice(0, STATES_MAX)
    .map(([node, rows]) => `${node}: ${rows.map((row) => `${row.series} ${row.value}`).join(', ')}`)
    .join('; ');
}
