/**
 * Finds elements that are missing in reads of lists.
 *
 * A read must contain everything that its session had written or seen. If it contains an element, it must also contain
 * everything that the element's writer had written or seen earlier. `order.ts` covers reads that are prefixes of the
 * longest read. This file covers the other reads, and elements that the longest read itself lacks.
 */
import type { GuaranteeName } from '../../history/guarantee-names.js';
import { isRead, NONE, type SessionHistory } from './history.js';
import { beginning, type ListRead, type Lists } from './lists.js';

/** An element that is missing in a read, or is at the wrong position. */
export interface Missing {
  readonly read: number;
  /** The version of that element. */
  readonly version: number;
  /** The reason why the element is required: the operation that saw it, or the element that must follow it. */
  readonly because: number;
  /** Whether the read contains the element, but at too late a position. */
  readonly late: boolean;
}

/** Maximum number of elements to examine. The check is slow if few reads are prefixes of other reads. */
const VISITS_MAX = 30_000_000;

/** An element that a read must contain, because of another element or an earlier operation of the session. */
interface Need {
  readonly version: number;
  readonly because: number;
}

interface Needs {
  /** Reads with their required elements. */
  readonly reads: (readonly [read: number, needs: readonly Need[]])[];
  /** Maps each element to the elements that must precede it. `divergent` is set if the longest read lacks the element. */
  readonly elements: Map<number, { readonly divergent: boolean; needs(): readonly Need[] }>;
}

/** Finds the first read that lacks a required element. `of` selects the sessions to check. */
export function findMissing(
  history: SessionHistory,
  lists: Lists,
  guarantee: GuaranteeName,
  of: (operation: number) => boolean,
): Missing | 'nothing' | 'ran out' {
  const divergent = new Map(lists.divergent.map((each) => [each.operation, each]));
  const { reads, elements } = needsOf(history, lists, divergent, guarantee);
  let visits = 0;
  for (const [read, needs] of reads) {
    if (!of(read)) continue;
    const shown = new Set((divergent.get(read) ?? beginning(history, lists, read)).elements);
    visits += shown.size + needs.length;
    if (visits > VISITS_MAX) return 'ran out';
    const lacking = needs.find(({ version }) => version !== NONE && !shown.has(version));
    if (lacking !== undefined) return { read, ...lacking, late: false };
  }
  if (elements.size === 0) return 'nothing';
  for (const response of [...lists.divergent, ...lists.longest]) {
    if (response === undefined) continue;
    const places = new Map(response.elements.map((version, place) => [version, place]));
    visits += places.size;
    for (const [place, element] of response.elements.entries()) {
      const own = elements.get(element);
      if (own === undefined || !of(element) || !(own.divergent || divergent.has(response.operation)))
        continue;
      const needs = own.needs();
      visits += needs.length;
      if (visits > VISITS_MAX) return 'ran out';
      const isThere = ({ version }: Need) => version === NONE || (places.get(version) ?? Infinity) <= place;
      const lacking = needs.find((each) => !isThere(each));
      if (lacking === undefined) continue;
      const late = places.has(lacking.version);
      return { read: response.operation, version: lacking.version, because: element, late };
    }
  }
  return 'nothing';
}

function needsOf(
  history: SessionHistory,
  lists: Lists,
  divergent: ReadonlyMap<number, ListRead>,
  guarantee: GuaranteeName,
): Needs {
  const { operations, slot, writes } = history;
  const needs: Needs = { reads: [], elements: new Map() };
  if (divergent.size === 0 && guarantee !== 'monotonic-writes') return needs;
  /** For each session and key, the session's appends, the elements that it has seen, and its last read. */
  const appends = new Map<number, number[]>();
  const responses = new Map<number, number>();
  const shownBy = (response: number): Need[] =>
    (divergent.get(response) ?? beginning(history, lists, response)).elements.map((version) => ({
      version,
      because: response,
    }));
  for (const [i, { f, outcome }] of operations.entries()) {
    const at = slot[i]!;
    if (at === NONE) continue;
    const own = appends.get(at) ?? [];
    const responded = responses.get(at);
    if (writes[i] === 1) {
      const previous = own.at(-1);
      if (guarantee === 'monotonic-writes' && previous !== undefined)
        needs.elements.set(i, { divergent: true, needs: () => [{ version: previous, because: previous }] });
      if (guarantee === 'writes-follow-reads' && responded !== undefined)
        needs.elements.set(i, { divergent: divergent.has(responded), needs: () => shownBy(responded) });
      if (outcome !== 'ok') continue;
      own.push(i);
      appends.set(at, own);
    } else if (isRead(f) && outcome === 'ok') {
      if (guarantee === 'read-your-writes' && divergent.has(i))
        needs.reads.push([i, own.map((version) => ({ version, because: version }))]);
      if (
        guarantee === 'monotonic-reads' &&
        responded !== undefined &&
        (divergent.has(i) || divergent.has(responded))
      )
        needs.reads.push([i, shownBy(responded)]);
      responses.set(at, i);
    }
  }
  return needs;
}
