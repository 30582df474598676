/** Turns the names in a user's data into names of groups and operations, which consist of Latin letters and digits. */
import anyAscii from 'any-ascii';
import { put } from '../kernel/collect.js';

const LENGTH_MAX = 48;

/** The words of a name in lower case. Only the punctuation of ASCII separates them. */
const wordsOf = (text: string): string =>
  text
    .replace(/([a-z\d])([A-Z])/g, '$1-$2')
    .toLowerCase()
    .split(/[^a-z\d\P{ASCII}]+/u)
    .filter((word) => word !== '')
    .join('-');

/** Other scripts are transliterated, and long names are cut, so two texts may give one name. */
export function toScenarioName(text: string): string {
  const name = wordsOf(anyAscii(text)).slice(0, LENGTH_MAX).replace(/-$/, '');
  return /^[a-z]/.test(name) && name !== 'all' && name !== 'other' ? name : `the-${name || 'unnamed'}`;
}

/** Gives two texts the same name only if they have the same words, as `OrderService` and `order-service` do. */
export class Names {
  private readonly byText = new Map<string, string>();
  private readonly byWords = new Map<string, string>();
  private readonly taken = new Set<string>();

  of(text: string): string {
    const known = this.byText.get(text);
    if (known !== undefined) return known;
    const words = wordsOf(text.normalize());
    return put(this.byText, text, this.byWords.get(words) ?? put(this.byWords, words, this.unusedFor(text)));
  }

  private unusedFor(text: string): string {
    const plain = toScenarioName(text);
    let name = plain;
    for (let i = 2; this.taken.has(name); i++) name = `${plain}-${i}`;
    this.taken.add(name);
    return name;
  }
}
