/** Explains why an element of a set counts as lost, stale or duplicated. */
import { byStart } from '../../../../kernel/collect.js';
import type { Operation } from '../../../history/history.js';
import type { Explanation } from '../../evaluation.js';
import { showJson } from '../../objects/value.js';
import type { Duplicate, Element } from './elements.js';

export function explainLost(element: Element): Explanation {
  const { value, lastWith, lastWithout } = element;
  const seen = lastWith === undefined ? 'no read contains it' : `it was last seen by ${named(lastWith)}`;
  const gone = `${named(lastWithout!)} began later and lacks it, as do all later reads`;
  return {
    explanation: `${showJson(value)} is lost: ${knownBy(element)}, ${seen}, and ${gone}`,
    window: windowOf(element),
  };
}

export function explainStale(element: Element): Explanation {
  const { value, lastWithout } = element;
  const explanation = `${showJson(value)} was missing for a while: ${knownBy(element)}, but ${named(lastWithout!)} began later and lacks it`;
  return { explanation, window: windowOf(element) };
}

export const explainDuplicate = ({ value, count, read }: Duplicate): Explanation => ({
  explanation: `${named(read)} contains ${showJson(value)} ${count} times, but a set cannot contain duplicates`,
  window: [read],
});

function knownBy({ known, add }: Element): string {
  return known === add
    ? `its add was acknowledged (process ${add.process}, event ${add.end})`
    : `it was seen by ${named(known!)}`;
}

const named = ({ process, end }: Operation): string => `the read of process ${process} (event ${end})`;

function windowOf({ add, known, lastWith, lastWithout }: Element): readonly Operation[] {
  const all = [add, known, lastWith, lastWithout].filter((one) => one !== undefined);
  return [...new Set(all)].sort(byStart);
}
