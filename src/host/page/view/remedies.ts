/** The remedies as buttons, and the results before and after the remedy that was applied. */

import { remedyText } from '../../../../reports/advice-text.js';
import { formatterOf } from '../../../../reports/expectation-reason.js';
import { causeRemarks } from '../../../../reports/pages/advice.js';
import { WHOLE_SYSTEM } from '../../../analysis/cost.js';
import { withLowerBound } from '../../../analysis/format.js';
import type { Remedy } from '../../../analysis/results/advice.js';
import type { Result } from '../../../analysis/results/result.js';
import { withValue } from '../../../scenario/edit.js';
import { button, byId, html, refill } from '../dom.js';

/** Returns a function that shows the result of a scenario's text. `edit` replaces that text and runs it. */
export function createRemedies(edit: (text: string, changed: readonly string[]) => void) {
  let applied: { readonly remedy: Remedy; readonly before: Result; readonly text: string } | undefined;
  function apply(remedy: Remedy, before: Result, text: string): void {
    const settings = Object.entries(remedy.set).map(([path, value]) => ({ path, value }));
    applied = { remedy, before, text: settings.reduce(withValue, text) };
    edit(applied.text, Object.keys(remedy.set));
    byId('change').textContent = `Applied: ${remedy.label}.`;
    byId('revert').onclick = () => edit(text, []);
    byId('revert').focus();
  }
  return (text: string, result?: Result): void => {
    const cause = causeRemarks(result ?? {}).map((each) => html('p', {}, `${each.label}: ${each.text}`));
    const buttons = result?.advice?.map((each) => button(remedyText(each), () => apply(each, result, text)));
    refill(byId('remedies'), [...cause, ...(buttons ?? [])]);
    byId('applied').hidden = applied?.text !== text;
    if (applied) refill(byId('effects'), comparison(applied.remedy, applied.before, result));
  };
}

function comparison({ metric, cost }: Remedy, before: Result, after: Result | undefined) {
  const tile = (name: string, read: (result: Result) => string) => {
    const values = `${read(before)} → ${after ? read(after) : '…'}`;
    return html('span', { class: 'tile' }, html('small', {}, name), html('b', {}, values));
  };
  const metricIn = ({ expectations }: Result) => {
    const { metric: found, observed } = expectations.find((each) => each.metric?.name === metric!.name) ?? {};
    return found && found.value !== null
      ? withLowerBound(formatterOf(found)(found.value), found)
      : (observed ?? '–');
  };
  const costIn = ({ rows }: Result) =>
    formatterOf(cost!)(rows.find(({ of, unit }) => of === WHOLE_SYSTEM && unit === cost!.unit)!.value!);
  const verdict = tile('Verdict', (result) => result.verdict);
  return [verdict, metric ? tile(metric.name, metricIn) : '', cost ? tile('Cost', costIn) : ''];
}
