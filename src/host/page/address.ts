/**
 * Keeps the current design in the page's address, so that it survives a reload.
 *
 * The fragment is that of a link. The history entry has the rest, which a reload preserves but a link does not carry.
 */
import { fragmentOf, PREFIX, textOf, variedOf } from './link.js';
import type { Design } from './messages.js';

interface Entry {
  readonly file: string;
  readonly hasData: boolean;
  /** The text that the page embedded when the entry was written. */
  readonly original: string;
}

export interface Found {
  readonly design: Design;
  /** The design is from elsewhere, was edited in this tab, or was edited before the page got another file. */
  readonly kind: 'link' | 'edit' | 'superseded';
}

/**
 * Safari allows as few as 100 changes of the address in 30 s, and a dragged slider makes more. So a burst is written at
 * once, and later edits at this interval.
 */
const BURST_MAX = 30;
const INTERVAL_MS = 500;

/** @param original the file that the page opens if the address has no fragment */
export function createAddress(original: Design) {
  /** Writes the latest design. It is set for as long as the address lacks that design. */
  let unwritten: (() => Promise<void>) | undefined;
  let timer: number | undefined;
  /** When the writes so far would end if each took one interval. */
  let paidAtMs = 0;

  // The design is too large for the address, or its turn has not come.
  addEventListener('beforeunload', (event) => unwritten && event.preventDefault());

  function writer(design: Design, needsFragment: boolean) {
    const { file, data, text, varied } = design;
    const entry: Entry = { file, hasData: data.length > 0, original: original.text };
    const write = async (): Promise<void> => {
      paidAtMs = Math.max(paidAtMs, performance.now()) + INTERVAL_MS;
      const fragment = needsFragment ? await fragmentOf(text, varied) : '';
      if (unwritten !== write) return;
      history.replaceState(entry, '', location.href.split('#')[0] + fragment);
      // Chromium ignores a change that it does not allow, where other browsers throw.
      if (location.hash === fragment) unwritten = undefined;
    };
    clearTimeout(timer);
    unwritten = write;
    return write;
  }

  return {
    /** The original gets no fragment, so that a reload or a bookmark shows its latest version. */
    keep(design: Design): void {
      const write = writer(design, !isSame(design, original));
      const attempt = () => write().catch(() => undefined);
      const waitMs = paidAtMs - BURST_MAX * INTERVAL_MS - performance.now();
      if (waitMs > 0) timer = setTimeout(attempt, waitMs);
      else attempt();
    },
    /** Makes the address a link to the design at once. Rejects if the design is too large. */
    link: (design: Design): Promise<void> => writer(design, true)(),
    /** Returns the design in the address, if there is one. Rejects with the reason if it cannot be read. */
    async read(): Promise<Found | undefined> {
      clearTimeout(timer);
      unwritten = undefined;
      if (!location.hash.startsWith(PREFIX)) return undefined;
      const entry: Entry | null = history.state;
      const text = await textOf(location.hash);
      const varied = variedOf(location.hash);
      if (entry === null) return { design: { file: 'design.yaml', text, data: [], varied }, kind: 'link' };
      return {
        design: { file: entry.file, text, data: entry.hasData ? original.data : [], varied },
        kind: entry.original === original.text ? 'edit' : 'superseded',
      };
    },
  };
}

const isSame = (a: Design, b: Design): boolean => a.text === b.text && a.file === b.file;
