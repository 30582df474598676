/** Lists what differs between two versions of a scenario. */
import { entriesIn, flowText, type Node, readDocument } from '../language/document.js';
import { join } from '../language/section.js';

/** A value that was changed, added or removed. */
export interface Difference {
  readonly path: string;
  readonly before: string | undefined;
  readonly after: string | undefined;
}

/** Compares two texts that `resolvedText` has printed. Changed expectations come first, and the order of keys is ignored. */
export function differencesOf(before: string, after: string): readonly Difference[] {
  const [a, b] = [before, after].map(readDocument).map((each) => (each.ok ? each.root : undefined));
  const isExpected = ({ path }: Difference) => Number(/^expect\b/.test(path));
  return between(a, b, '').toSorted((one, other) => isExpected(other) - isExpected(one));
}

function between(a: Node | undefined, b: Node | undefined, path: string): readonly Difference[] {
  if (a?.kind === 'map' && b?.kind === 'map') {
    const [before, after] = [a, b].map(
      (node) => new Map(entriesIn(node).map(({ key, value }) => [key, value])),
    );
    const keys = new Set([...before!.keys(), ...after!.keys()]);
    return [...keys].flatMap((key) => between(before!.get(key), after!.get(key), join(path, key)));
  }
  if (path === 'expect' || (a?.kind === 'list' && b?.kind === 'list')) {
    const [before = [], after = []] = [a, b].map((node) => (node?.kind === 'list' ? node.items : []));
    return betweenLists(before, after, path);
  }
  const [before, after] = [a, b].map((node) => node && flowText(node));
  return before === after ? [] : [{ path, before, after }];
}

/** An inserted item moves the later ones, so lists of different lengths are compared by their contents. */
function betweenLists(a: readonly Node[], b: readonly Node[], path: string): readonly Difference[] {
  if (a.length === b.length && path !== 'expect')
    return a.flatMap((item, i) => between(item, b[i], join(path, i)));
  const [before = [], after = []] = [a, b].map((items) => items.map(flowText));
  return [
    ...without(before, after).map((text) => ({ path, before: text, after: undefined })),
    ...without(after, before).map((text) => ({ path, before: undefined, after: text })),
  ];
}

/** Removes one item of `all` for each equal item of `others`. */
function without(all: readonly string[], others: readonly string[]): readonly string[] {
  const left = Map.groupBy(others, (text) => text);
  return all.filter((text) => left.get(text)?.pop() === undefined);
}
