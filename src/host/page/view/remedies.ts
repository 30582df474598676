/** The remedies as buttons, and the results before and after the remedy that was applied. */
import { remedyText } from '../../../../reports/advice-text.js';
import { formatterOf } from '../../../../reports/expectation-reason.js';
import { WHOLE_SYSTEM } from '../../../analysis/cost.js';
import type { Remedy } from '../../../analysis/results/advice.js';
import type { Result } from '../../../analysis/results/result.js';
import { withValue } from '../../../scenario/edit.js';
import { button, byId, html, refill } from '../dom.js';

/** Returns a function that shows the result of a scenario's text. `edit` replaces that text and runs it. */
export function createRemedies(edit: (text: string) => void) {
  let applied: { readonly remedy: Remedy; readonly before: string; readonly after: string } | undefined;
  function apply(remedy: Remedy, before: string): void {
    const settings = Object.entries(remedy.set).map(([path, value]) => ({ path, value }));
    applied = { remedy, before, after: settings.reduce(withValue, before) };
    edit(applied.after);
    byId('revert').focus();
  }
  byId('revert').onclick = () => edit(applied!.before);
  return (text: string, result?: Result): void => {
    const buttonOf = (remedy: Remedy) => button(remedyText(remedy), () => apply(remedy, text));
    refill(byId('remedies'), result?.advice?.map(buttonOf) ?? []);
    byId('applied').hidden = applied?.after !== text;
    if (applied) showComparison(applied.remedy, result);
  };
}

function showComparison({ label, metric, cost }: Remedy, result: Result | undefined): void {
  const metricAfter = result?.expectations.find((each) => each.metric?.name === metric?.name)?.metric;
  const costAfter = result?.rows.find(({ of, unit }) => of === WHOLE_SYSTEM && unit === cost?.unit);
  const texts = ({ unit, before }: { unit: string; before: number | null }, after: number | null = null) =>
    [before, after].map((value) => (value === null ? '–' : formatterOf({ unit })(value)));
  const row = (...cells: string[]) => html('tr', {}, ...cells.map((text) => html('td', {}, text)));
  byId('change').textContent = `Applied: ${label}.`;
  refill(byId('effects'), [
    row('verdict', 'fail', result?.verdict ?? '–'),
    metric ? row(metric.name, ...texts(metric, metricAfter?.value)) : '',
    cost && cost.unit !== metric?.unit ? row('cost', ...texts(cost, costAfter?.value)) : '',
  ]);
}
