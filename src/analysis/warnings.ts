/**
 * The catalogue of warnings. A warning is a kind with values, and never changes a verdict. It points to a likely mistake in the
 * file, or to something that the file does not ask about. A doubt about the verdict itself is one of its reasons instead.
 *
 * The types, the wording and docs/reference/warnings.md all come from the entries below.
 */
import { firstFew, listed } from '../kernel/text.js';
import { SECOND } from '../kernel/time.js';
import { percentNotation } from '../language/quantity-format.js';
import { formatCount, formatDuration, formatRatio } from './format.js';
import type { ReadonlyDeep } from './results/definition.js';

type Catalogue = typeof WARNINGS;

/** A warning of any kind. docs/reference/warnings.md lists the kinds and their values. */
export type Warning = {
  [K in keyof Catalogue]: { readonly kind: K } & ReadonlyDeep<Catalogue[K]['example']>;
}[keyof Catalogue];

/** Puts a warning into words, without a final full stop. A stored warning of a kind that no longer exists keeps its text. */
export const warningText = (warning: Warning & { readonly text?: string }): string =>
  Object.hasOwn(WARNINGS, warning.kind)
    ? WARNINGS[warning.kind].text(warning as never)
    : (warning.text ?? warning.kind);

/** `about` says what the warning means and what to do. The example determines the type of the values. */
const entry = <Values>(about: string, example: Values, text: (values: Values) => string) => ({
  about,
  example,
  text,
});

const time = (seconds: number) => formatDuration(Math.round(seconds * SECOND));

export const WARNINGS = {
  // Mistakes in the file.
  'short grace period': entry(
    'Nodes are killed before they have drained. Lengthen the grace period, or shorten the drain.',
    { group: 'gateways', drain_s: 60, left_s: 30 },
    ({ group, drain_s, left_s }) =>
      `The drain of ${group} takes ${time(drain_s)}, but lifecycle.gracePeriod leaves it ${time(left_s)}. The remaining sessions are then closed at once`,
  ),
  'lost messages': entry(
    'Calls time out, and `loss` loses whole requests and responses. A lossy network under TCP needs `packetLoss`.',
    { share: 0.001 },
    ({ share }) =>
      `Calls time out, and loss: ${percentNotation(share)} loses whole messages. If you mean lost packets, which TCP sends again, write packetLoss: ${percentNotation(share)}`,
  ),
  'short lease': entry(
    'A standby can take over from an active leader. Lengthen the lease.',
    { group: 'locks', lease_s: 11, needs_s: 12 },
    ({ group, lease_s, needs_s }) =>
      `The lease of ${group} (${lease_s}s) is shorter than renewDeadline + retryPeriod (${needs_s}s). A leader that cannot reach ${group} keeps leading for that long, so there can be two leaders without any pause`,
  ),
  'rounded stages': entry(
    'A canary gets another share of the traffic than the file states. Change the stages or the number of nodes.',
    { rollout: 'deploy', group: 'api', count: 4, stages: [{ share: 0.4, nodes: 1 }] },
    ({ rollout, group, count, stages }) =>
      `The stages of ${rollout} are rounded down to whole nodes, of which ${group} has ${count}: ${stages.map(({ share, nodes }) => `${formatRatio(share, 2)} becomes ${formatCount(nodes, 'node')}, or ${formatRatio(nodes / count, 2)}`).join('; ')}`,
  ),
  'uncopied keys': entry(
    'A move between stores leaves keys behind. `keys` is null for clients with `keys: own`.',
    { group: 'move', clients: 'users', rows: 100, keys: 1000 as number | null },
    ({ group, clients, rows, keys }) =>
      keys === null
        ? `The backfill of ${group} does not copy the keys of ${clients}, which has keys: own`
        : `The backfill of ${group} copies only ${rows} of the ${keys} keys of ${clients}. Use --set nodes.${group}.params.backfillRows=${keys}`,
  ),

  // What the file leaves open, or does not ask about.
  'unfinished plan': entry(
    'A release, a migration or a move between stores outlasts the measured period. A pass follows it to its end, unless the file has `continue: false`. Without `duration`, a run measures all of it.',
    { plan: 'release', group: 'deploy' },
    ({ plan, group }) =>
      `The measured period ends during the ${plan} of ${group}, so the metrics cover only a part of it`,
  ),
  'lost work': entry(
    'Work for which no client waits was lost. Add an expectation about it.',
    { losses: [{ of: 'cron.report', share: 0.25, items: 'scheduled runs', fate: 'failed' }] },
    ({ losses }) =>
      `No client or expectation sees that ${firstFew(
        losses.map(({ of, share, items, fate }) => `${formatRatio(share)} of the ${items} of ${of} ${fate}`),
        3,
      )}`,
  ),
  guesses: entry(
    'Settings under `unknown` still have their guessed values. Correct them, or remove their entries.',
    { guesses: [{ setting: 'nodes.api.count', reason: 'The traces do not name the instances' }] },
    ({ guesses }) => guessesText(guesses),
  ),
  plugin: entry(
    'A warning of a family that is not built in. See the documentation of that family.',
    { message: 'The lease of locks is never renewed' },
    ({ message }) => message,
  ),
};

/** The number of reasons for guesses that an answer quotes. It only names the settings of the others. */
const REASONS_MAX = 5;

/** Nearly every caller has these settings, so an answer names only the keys that are guessed. */
const policyKeyOf = ({ setting }: { readonly setting: string }): string | undefined =>
  /^(?:clients|nodes\.[^.]+\.calls)\.[^.]+\.(timeout|balance|keys)$/.exec(setting)?.[1];

/** All guesses share one warning, so that they do not push other warnings off the screen. */
function guessesText(open: readonly { setting: string; reason: string }[]): string {
  // The other guesses concern the question, which the reader knows better than the system.
  const isOfSystem = ({ setting }: { setting: string }) => Number(setting.startsWith('nodes.'));
  const all = [
    ...Map.groupBy(
      open
        .filter((each) => policyKeyOf(each) === undefined)
        .toSorted((a, b) => isOfSystem(b) - isOfSystem(a)),
      ({ reason }) => reason,
    ),
  ];
  const settingsOf = (some: typeof all) =>
    listed(
      some.flatMap(([, own]) => own.map(({ setting }) => setting)),
      3,
    );
  const unquoted = [
    ...(all.length > REASONS_MAX ? [settingsOf(all.slice(REASONS_MAX))] : []),
    ...new Set(open.flatMap((each) => policyKeyOf(each) ?? [])),
  ];
  const sentences = [
    `This answer depends on ${open.length === 1 ? 'a guess' : `${open.length} guesses`}`,
    ...all.slice(0, REASONS_MAX).map((each) => `${each[0].replace(/\.$/, '')} (${settingsOf([each])})`),
    ...(unquoted.length > 0 ? [`For ${listed(unquoted)}, see unknown in the file`] : []),
  ];
  return sentences.join('. ');
}
