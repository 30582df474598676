/** The file in the folder of a result from which `foretell report` takes its leading blocks. */

import { hashOf } from '../../src/kernel/hash.js';
import type { DocumentPart } from './document.js';
import { type Block, blocksOf, type ChartBlock } from './page.js';

export const PART_FILE = 'blocks.json';

/** Releases since 0.4.0 write this format. An incompatible change to blocks needs a new number, and a migration from this one. */
const FORMAT = 2;

/** The checksum stands in for a schema: only what was written in this format is read back. */
const checksumOf = (part: unknown): number => hashOf(JSON.stringify([FORMAT, part]));

const withCharts = (
  part: DocumentPart,
  filesOf: (name: string) => Pick<ChartBlock, 'svg' | 'vegaLite'>,
): DocumentPart => ({
  ...part,
  blocks: part.blocks.map(
    (block): Block => (block.kind === 'chart' ? { ...block, ...filesOf(block.name) } : block),
  ),
});

/** The content of the file. The charts have files of their own. */
export function savedPart(whole: DocumentPart): string {
  const part = withCharts(whole, () => ({ svg: '', vegaLite: undefined }));
  return `${JSON.stringify({ checksum: checksumOf(part), part })}\n`;
}

/**
 * Returns `undefined` if the file is not one that `savedPart` has written.
 *
 * @param textOf reads a file of the result's folder
 * @param has says whether that folder has a file
 */
export function partIn(
  textOf: (path: string) => string,
  has: (path: string) => boolean,
): DocumentPart | undefined {
  const text = textOf(PART_FILE);
  let saved: { readonly checksum?: number; readonly part: DocumentPart } | null;
  try {
    saved = JSON.parse(text);
  } catch {
    return undefined;
  }
  if (saved?.checksum === undefined || saved.checksum !== checksumOf(saved.part)) return undefined;
  // The name of a chart becomes a path, both here and in the document.
  if (blocksOf(saved.part.blocks, 'chart').some(({ name }) => !/^\w[\w.-]*$/.test(name))) return undefined;
  return withCharts(saved.part, (name) => {
    const spec = `charts/${name}.vl.json`;
    return { svg: textOf(`charts/${name}.svg`), vegaLite: has(spec) ? textOf(spec) : undefined };
  });
}
