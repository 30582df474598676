/** Warnings about what an answer leaves out: settings that are unknown or guessed, and the sampling error of measured inputs. */
import { groupedBy } from '../../../kernel/collect.js';
import { listed } from '../../../kernel/text.js';
import type { Scenario } from '../../../scenario/scenario.js';
import { measuredInputs } from './inputs.js';

/** The number of reasons for guesses that an answer quotes. It only names the settings of the others. */
const REASONS_MAX = 5;

/** Nearly every caller has these settings, so an answer names only the keys that are guessed. */
const policyKeyOf = ({ setting }: { readonly setting: string }): string | undefined =>
  /^(?:clients|nodes\.[^.]+\.calls)\.[^.]+\.(timeout|balance|keys)$/.exec(setting)?.[1];

/** @param varied the paths that the command sets itself */
export function unknownNotes(scenario: Scenario, varied: readonly string[] = []): readonly string[] {
  const paths = (scenario.unknown ?? []).filter((path) => !varied.includes(path));
  const [subject, it] = paths.length === 1 ? ['value is', 'it'] : ['values are', 'them'];
  const ignored = `This answer ignores ${paths.join(', ')}, whose ${subject} unknown; set ${it} in the file or with --set`;
  return [...guessNotes(scenario, varied), ...(paths.length === 0 ? [] : [ignored])];
}

/** All guesses share one warning, so that they do not push other warnings off the screen. */
function guessNotes({ guesses = [] }: Scenario, varied: readonly string[]): readonly string[] {
  const open = guesses.filter(({ setting }) => !varied.includes(setting));
  if (open.length === 0) return [];
  // The other guesses concern the question, which the reader knows better than the system.
  const isOfSystem = ({ setting }: { setting: string }) => Number(setting.startsWith('nodes.'));
  const all = [
    ...groupedBy(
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
  return [sentences.join('. ')];
}

const EXACT =
  'This answer treats the measured inputs as exact; foretell run includes their sampling error in its intervals';

/** The warnings of a command that uses only the nominal inputs. */
export const inputNotes = (
  scenario: Scenario,
  varied: readonly string[] = [],
  exact = EXACT,
): readonly string[] => [
  ...unknownNotes(scenario, varied),
  ...(measuredInputs(scenario).length > 0 ? [exact] : []),
];

/**
 * Adds the warnings of {@link inputNotes} to the result of a search, before the result's own notes.
 *
 * @param stoppedBy what has stopped the search early, as the subject of a sentence
 */
export function withInputNotes<
  R extends { readonly notes?: readonly string[]; readonly uncertainty?: object },
>(result: R, scenario: Scenario, vary: readonly string[], stoppedBy?: string): R {
  const varied = vary.map((text) => text.split('=')[0]!.trim());
  const exact =
    stoppedBy &&
    `${stoppedBy} stopped the search before it had tested the unfavourable end of the measured inputs, so this answer treats them as exact`;
  const notes = result.uncertainty ? unknownNotes(scenario, varied) : inputNotes(scenario, varied, exact);
  return notes.length === 0 ? result : { ...result, notes: [...notes, ...(result.notes ?? [])] };
}
