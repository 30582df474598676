/**
 * Groups repeated faults, which differ only in their time, so that they are shown as one.
 *
 * Faults are compared by their printed form, such as `crash db/1 at 3s for 1s`. One periodic fault and several
 * separately listed faults are therefore grouped alike.
 */

export interface Repeated<F> {
  /** Printed form: `crash db/1 at 3s for 1s`, or `crash db/1 for 1s, 29 times from 3s on`. */
  readonly text: string;
  /** The individual faults, in the order of the fault plan. */
  readonly occurrences: readonly F[];
}

const INSTANT = / at (\S+)(?=$| for \S+$)/;

/** Groups faults that differ only in their instant, in order of first occurrence. */
export function groupRepeated<F extends { readonly text: string }>(
  faults: readonly F[],
): readonly Repeated<F>[] {
  const groups = Map.groupBy(faults, ({ text }) => text.replace(INSTANT, ''));
  return [...groups].map(([what, occurrences]) => {
    const { text } = occurrences[0]!;
    if (occurrences.length === 1) return { text, occurrences };
    const first = text.match(INSTANT)?.[1];
    return { text: `${what}, ${occurrences.length} times from ${first} on`, occurrences };
  });
}
