/** Warnings about what an answer leaves out: settings that are unknown, and the sampling error of measured inputs. */
import type { Scenario } from '../../../scenario/scenario.js';
import { measuredInputs } from './inputs.js';

/** @param varied the paths that the command sets itself */
export function unknownNotes(
  { unknown = [], guesses = [] }: Scenario,
  varied: readonly string[] = [],
): readonly string[] {
  const paths = unknown.filter((path) => !varied.includes(path));
  const [subject, it] = paths.length === 1 ? ['value is', 'it'] : ['values are', 'them'];
  const ignored = `This answer ignores ${paths.join(', ')}, whose ${subject} unknown; set ${it} in the file or with --set`;
  return [
    ...guesses
      .filter(({ setting }) => !varied.includes(setting))
      .map(
        ({ setting, reason }) =>
          `This answer depends on a guess for ${setting}. ${reason.replace(/\.$/, '')}`,
      ),
    ...(paths.length === 0 ? [] : [ignored]),
  ];
}

const EXACT =
  'This answer treats the measured inputs as exact; only foretell run includes their sampling error in its intervals';

/** The warnings of a command that uses only the nominal inputs. */
export const inputNotes = (scenario: Scenario, varied: readonly string[] = []): readonly string[] => [
  ...unknownNotes(scenario, varied),
  ...(measuredInputs(scenario).length > 0 ? [EXACT] : []),
];

/** Adds the warnings of {@link inputNotes} to the result of a search, before the result's own notes. */
export function withInputNotes<R extends { readonly notes?: readonly string[] }>(
  result: R,
  scenario: Scenario,
  vary: readonly string[],
): R {
  const notes = inputNotes(
    scenario,
    vary.map((text) => text.split('=')[0]!.trim()),
  );
  return notes.length === 0 ? result : { ...result, notes: [...notes, ...(result.notes ?? [])] };
}
