/** The key `never` of a node group. `scenario/never.ts` says what it excludes. */
import type { Outside } from '../../language/outside.js';
import type { Read } from '../../language/problem.js';
import { didYouMean, oneOf } from '../../language/suggest.js';
import { faultsWith } from '../../sim/faults/index.js';

/** The only name that is not a kind of fault. It concerns both ends of a link. */
export const LOSS = 'loss';

/** The names that the model API and other tools have for the same faults. */
const SYNONYMS: readonly (readonly [RegExp, string])[] = [
  [/record|corrupt/, 'disk'],
  [/los[est]|drop/, LOSS],
  [/clock|drift|jump|skew/, 'clock'],
  [/kill|down|reboot/, 'crash'],
  [/isolate|split/, 'partition'],
];

function withKeywords(keywords: Outside['keywords']) {
  const options = [...faultsWith(keywords.fault).map(({ name }) => name), LOSS];
  return { options, expected: `a kind of fault: ${oneOf(options)}` };
}

function readKind(received: string, { keywords }: Outside): Read<string> {
  const { options, expected } = withKeywords(keywords);
  if (options.includes(received)) return { ok: true, value: received };
  const meant = SYNONYMS.find(([pattern]) => pattern.test(received))?.[1];
  const other = received.startsWith('message-')
    ? 'the key network sets the duplication and the order of messages'
    : 'such as never: [crash, pause]';
  const hint = meant ? `did you mean ${meant}?` : (didYouMean(received, options) ?? other);
  return { ok: false, problem: { expected, received, hint, offset: 0 } };
}

export const NEVER = {
  kind: readKind,
  withKeywords,
  repeats: true,
  optional: true,
  compiles: true,
  doc: 'The faults that are assumed never to happen to this group. Hunts generate them only for other groups, and listing one under `faults` is an error. `crash` includes outages and crashes of the group’s machines, `pause` includes `slow` and `delay`, and `partition` includes `hold`. Each also covers an `interrupt` with that effect. With `loss`, no message to or from the group is lost.',
} as const;
