/** Divides a long campaign. With `PART=2/5`, it runs every fifth case, beginning with the second. */

function parse(text) {
  const [, index, count] = /^(\d+)\/(\d+)$/.exec(text)?.map(Number) ?? [];
  if (!(index >= 1 && index <= count)) throw new Error(`expected a part such as 2/5, but received ${text}`);
  return { index, count };
}

const PART = process.env.PART || '1/1';

export const PART_COUNT = parse(PART).count;

/**
 * @template T
 * @param {readonly T[]} cases
 * @returns {T[]}
 */
export function partOf(cases, part = PART) {
  const { index, count } = parse(part);
  return cases.filter((_, i) => i % count === index - 1);
}

/** For tests that are not in one list. Each call of the returned function tells whether the next test is in the part. */
export function createTurns(part = PART) {
  const { index, count } = parse(part);
  let turn = 0;
  return () => turn++ % count === index - 1;
}
