/**
 * Theories of quorums.
 *
 * The formulas are in `src/analysis/stats`.
 */
import { kStalenessTheory, quorumDelays } from '../../../analysis/stats/theory/quorums.js';
import { andThen } from '../../../language/arguments.js';
import { fail, ok } from '../../../language/expression.js';
import type { Read } from '../../../language/problem.js';
import { readValue } from '../../../language/read-value.js';
import { UsageError } from '../exit.js';
import { type Definition, define } from './definition.js';
import { DISTRIBUTION, readSeconds, WHOLE } from './syntax.js';

const REPLICAS_MAX = 1000;
const VERSIONS_MAX = 1000;
const TRIALS_MAX = 10_000_000;

const quorum = {
  n: { kind: 'count', min: 1, max: REPLICAS_MAX, doc: 'N: replicas of each key' },
  r: { kind: 'count', min: 1, max: REPLICAS_MAX, doc: 'R: replicas that must respond to a read' },
  w: { kind: 'count', min: 1, max: REPLICAS_MAX, doc: 'W: replicas that must have stored a write' },
} as const;

export const QUORUMS: readonly Definition[] = [
  define({
    name: 'wars',
    aliases: ['pbs', 't-visibility'],
    about: 'quorums: latency of reads and writes, and how soon a write becomes visible to reads',
    example: "wars --n 3 --r 1 --w 1 --write 'exponential(10ms)' --ack 'exponential(1ms)' --at 10ms",
    arguments: {
      ...quorum,
      write: { ...DISTRIBUTION, doc: 'W: delay from a coordinator until a replica has stored a write' },
      ack: { ...DISTRIBUTION, doc: 'A: delay of the acknowledgement, from a replica to the coordinator' },
      read: {
        ...DISTRIBUTION,
        optional: true,
        doc: 'R: delay of a read on the way to a replica (default: as --ack)',
      },
      response: {
        ...DISTRIBUTION,
        optional: true,
        doc: 'S: delay of the response to a read (default: as --ack)',
      },
      remote: {
        kind: (text: string) => readSeconds(text),
        placeholder: 'time',
        optional: true,
        doc: 'extra delay for remote replicas; one random replica is local',
      },
      at: {
        kind: (name: string) => andThen(readSeconds(name), (after) => ok({ name, after })),
        placeholder: 'time',
        repeats: true,
        optional: true,
        doc: 'print the share of reads that see a write this long after it was acknowledged',
      },
      visibility: {
        kind: readShare,
        placeholder: 'share',
        repeats: true,
        optional: true,
        doc: 'print how long it takes until this share of reads see a write (default: 99.9%)',
      },
      trials: {
        kind: 'count',
        min: 1,
        max: TRIALS_MAX,
        optional: true,
        doc: 'number of Monte Carlo trials (default: 1000000)',
      },
    },
    compute: ({ n, r, w, write, ack, read, response, remote, at, visibility, trials }, quantiles) =>
      quorumDelays(
        {
          ...replicated(n, r, w),
          write,
          ack,
          read: read ?? ack,
          response: response ?? ack,
          remote: remote ?? 0,
          at: at ?? [{ name: '0ms', after: 0 }],
          visibility: visibility ?? [0.999],
          trials: trials ?? 1_000_000,
        },
        quantiles,
      ),
  }),
  define({
    name: 'k-staleness',
    about: 'random quorums: how many versions a read may be behind',
    example: 'k-staleness --n 3 --r 1 --w 1 --k 5',
    arguments: {
      ...quorum,
      k: {
        kind: 'count',
        min: 1,
        max: VERSIONS_MAX,
        optional: true,
        doc: 'print results for a staleness of up to this many versions (default: 5)',
      },
      writes: {
        kind: 'number',
        min: 0,
        optional: true,
        doc: 'number of writes to a key between two reads by one client; used for the probability of monotonic reads',
      },
    },
    compute: ({ n, r, w, k, writes }) => kStalenessTheory({ ...replicated(n, r, w), k: k ?? 5, writes }),
  }),
];

function replicated(n: number, r: number, w: number) {
  for (const [name, value] of [
    ['--r', r],
    ['--w', w],
  ] as const)
    if (value > n) throw new UsageError(`${name} ${value} is more than the ${n} replicas of --n`);
  return { replicas: n, r, w };
}

function readShare(text: string): Read<number> {
  return andThen(readValue(text, { kind: 'ratio' }), (share) =>
    share > 0 && share < 1 ? ok(share) : fail(WHOLE, 'a share between 0% and 100%', text),
  );
}
