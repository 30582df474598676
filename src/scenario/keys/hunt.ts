/** The keys under `hunt` in a scenario file. */
import type { Outside } from '../../language/outside.js';
import type { Read } from '../../language/problem.js';
import { ruled, type Schema, settings } from '../../language/setting.js';
import { oneOf } from '../../language/suggest.js';
import { faultsWith } from '../../sim/faults/index.js';

/** The forms in which `sweep` and `hunt.vary` take the values of a path. */
export const VALUES: readonly Schema[] = [
  { type: 'array', minItems: 1 },
  { type: ['string', 'number', 'boolean'], examples: ['poisson(100/s..900/s:9)', '1..1000:4log'] },
];

/** Faults that hunts generate only if the file lists them. */
const namedOnly = ({ fault }: Outside['keywords']): readonly string[] =>
  faultsWith(fault).flatMap(({ name, isDrawnByDefault }) => (isDrawnByDefault === false ? name : []));

const BOUNDS = settings({
  operations: { kind: 'count', min: 1, max: 20, default: 2, doc: 'The most operations of clients.' },
  crashes: { kind: 'count', min: 0, max: 20, default: 0, doc: 'The most crashes. A node restarts at once.' },
  timeouts: { kind: 'count', min: 0, max: 20, default: 0, doc: 'The most timers that fire.' },
  duplicates: {
    kind: 'count',
    min: 0,
    max: 20,
    default: 0,
    doc: 'The most requests of clients and messages between nodes that arrive twice.',
  },
  overtakes: {
    kind: 'count',
    min: 0,
    max: 20,
    unlimited: true,
    default: 0,
    doc: 'The most events that overtake an earlier message on their link, or a sync, a job or a message that their node awaits from itself.',
  },
});

export const HUNT = settings({
  faults: {
    kind: parseFaultCount,
    expected: 'a number of faults such as 3, or a range such as 0..4',
    examples: ['0..4', '2'],
    optional: true,
    doc: 'The number of random faults for each seed, in addition to the faults in the file. The default is 0..12.',
  },
  kinds: {
    kind: 'choice',
    repeats: true,
    optional: true,
    withKeywords: (keywords) => ({
      options: faultsWith(keywords.fault).map(({ name }) => name),
      doc: `The kinds of fault to generate. By default, a hunt generates any kind other than ${oneOf(namedOnly(keywords))}. In a scenario with regions, it also generates outages. Crashes, pauses and partitions may also be triggered by a message, as an \`interrupt\`.`,
    }),
  },
  targets: {
    kind: 'text',
    expected: 'the name of a node group',
    repeats: true,
    optional: true,
    doc: 'The node groups that generated faults may affect. The default is all node groups.',
  },
  network: {
    kind: 'choice',
    options: ['vary', 'as-is'],
    optional: true,
    doc: 'Whether the properties of the network are randomised for each seed.',
  },
  workload: {
    kind: 'choice',
    options: ['vary', 'as-is'],
    optional: true,
    doc: 'Whether clients and operations are randomised for each seed.',
  },
  vary: ruled(
    'Values that are randomised for each seed. Each entry is a path with a list of values or with a range. Sampling from a range gives each order of magnitude a similar chance.',
    {
      type: 'object',
      additionalProperties: { anyOf: VALUES },
      examples: [
        { 'nodes.db.params.reads': ['log', 'lease'], 'clients.users.arrivals': 'poisson(50/s..400/s)' },
      ],
    },
  ),
  progress: {
    kind: 'duration',
    positive: true,
    optional: true,
    doc: 'The longest allowed time without a successful operation. Setting it enables a liveness check: the hunt injects faults, then heals a majority of the nodes, and enforces the limit from then on.',
  },
  exhaustive: {
    kind: 'mapping',
    keys: BOUNDS,
    optional: true,
    doc: 'The bounds that the exhaustive search must finish. By default they grow for as long as its budget lasts.',
  },
  sometimes: {
    kind: 'text',
    expected: 'a condition in quotes, such as "db: a leader is elected during partition"',
    repeats: true,
    optional: true,
    doc: 'Conditions that at least one seed must reach. Write each as "GROUP: CONDITION", where the group’s model declares the condition. Append "during KIND" to require that a fault of that kind is active.',
  },
});

const EXPECTED = 'a number of faults such as 3, or a range such as 0..4';
/** Maximum number of faults. */
const MAX_FAULTS = 1000;

/** Parses the number of faults that a hunt generates: `3`, or `0..4`. */
function parseFaultCount(text: string): Read<{ readonly min: number; readonly max: number }> {
  const received = text.trim();
  const fail = (expected: string, hint?: string): Read<never> => ({
    ok: false,
    problem: { expected, received, hint, offset: 0 },
  });
  const found = /^(\d{1,9})(?:\s*\.\.\s*(\d{1,9}))?$/.exec(received);
  if (found === null) return fail(EXPECTED);
  const min = Number(found[1]);
  const max = Number(found[2] ?? found[1]);
  if (min > max) return fail('a range with the smaller number first', `${max}..${min}`);
  return max <= MAX_FAULTS ? { ok: true, value: { min, max } } : fail(`at most ${MAX_FAULTS} faults`);
}
