/** Words the values that a file does not state and that acted. Each line begins with the setting to write. */
import { formatCount, formatNumber, trimZeros } from '../../src/analysis/format.js';
import type { Assumed } from '../../src/analysis/results/assumed.js';
import { greatest } from '../../src/kernel/collect.js';

export const assumedTexts = (assumed: readonly Assumed[] = []): string[] =>
  assumed.map((each) => `${textOf(each)}${each.at === undefined ? '' : ` (at ${each.at})`}.`);

/** Lists each setting once, with the variant in which it acted most. */
export function assumedTextsOfVariants(
  variants: readonly { readonly text: string; readonly assumed?: readonly Assumed[] | undefined }[],
  preposition: string,
): string[] {
  const all = variants.flatMap(({ text, assumed = [] }) => assumed.map((each) => ({ ...each, text })));
  const keyOf = (each: Assumed) => `${each.setting} ${each.effect}`;
  return [...Map.groupBy(all, keyOf).values()].map((alike) => {
    const most = greatest(alike, ({ amount }) => amount)!;
    const isSame = alike.length === variants.length && alike.every((each) => textOf(each) === textOf(most));
    return `${textOf(most)}${isSame ? '' : ` (${alike.length > 1 ? 'most ' : ''}${preposition} ${most.text})`}.`;
  });
}

const spaced = (key: string): string => key.replace(/[A-Z]/g, (letter) => ` ${letter.toLowerCase()}`);

/** For readers who do not know the paths of settings. */
export function assumedInWords(assumed: Assumed): string {
  const [, group, ...keys] = assumed.setting.split('.').filter((key) => key !== 'params');
  const name =
    keys[0] === 'calls'
      ? `${keys.slice(2).join(' ')} of calls from ${group} to ${keys[1]}`
      : `${keys.join(' ')} of ${group}`;
  if (assumed.effect === 'approximated') return textOf(assumed, `The ${name} (${assumed.value})`);
  return textOf(
    assumed,
    `Default ${keys.length > 0 ? name.replace(/^\S+/, spaced) : assumed.setting} (${assumed.value})`,
  );
}

function textOf(
  { setting, value, effect, event, explanation, end, amount }: Assumed,
  assumption = `${setting}=${value}`,
): string {
  const number = amount >= 100 ? formatCount(Math.round(amount)) : trimZeros(formatNumber(amount, 2));
  const requests = `${number} ${number === '1' ? 'request' : 'requests'} per run`;

  switch (effect) {
    case 'approximated':
      return `${assumption}: ${explanation}`;
    case 'load':
      return assumption;
    case 'timed out':
      return `${assumption}: ${requests} timed out`;
    case 'rejected':
      return `${assumption}: it rejected ${requests}`;
    case 'sent to a node that is down':
      return `${assumption}, without health checks: ${requests} went to a node that was down`;
    case 'held memory':
      return `${assumption}: requests used this memory while they waited for a thread, up to ${number} at a node`;
    case 'event':
      return `${assumption}: ${event}${amount > 0 ? ` (${number} per run)` : ''}`;
    case 'waited':
      return `${assumption}: work waited, in a queue of ${number} on average`;
    case 'withstood':
      return `${assumption}: the verdict is the same with ${end}`;
  }
}
