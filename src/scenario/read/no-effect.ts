/**
 * Reports a written setting that has no effect because of other settings.
 *
 * This is not an error if an experiment varies one of the other settings. For example, a sweep over `attempts: [1, 3]`
 * needs `backoff` at only one of its points.
 */
import type { Node } from '../../language/document.js';
import { isNull, received } from '../../language/section.js';
import { settingsOf } from '../alternatives.js';
import type { ScenarioContext } from '../fields.js';
import type { Setting } from '../settings.js';

export interface NoEffect {
  /** What the setting needs to take effect, such as `stampede: xfetch`. */
  readonly needs: string;
  readonly hint: string;
  /** Paths of the settings that could give it an effect. */
  readonly causes: readonly string[];
}

/** Reports a setting that has no effect. Does nothing if the user did not write the setting. */
export function reportNoEffect(
  context: ScenarioContext,
  node: Node | undefined,
  path: string,
  { needs, hint, causes }: NoEffect,
): void {
  if (node === undefined || isNull(node) || isCauseVaried(context, path, causes)) return;
  const expected = `${needs}; otherwise this setting has no effect`;
  context.report(node, path, { expected, received: received(node), hint });
}

/** Whether an experiment varies one of the `causes`. Varied paths that contain `path` itself are ignored. */
export const isCauseVaried = (
  { varied }: ScenarioContext,
  path: string,
  causes: readonly string[],
): boolean =>
  varied.some(
    (each) => !contains(each, path) && causes.some((cause) => contains(each, cause) || contains(cause, each)),
  );

const contains = (outer: string, path: string): boolean => path === outer || path.startsWith(`${outer}.`);

/** Returns every path that a setting, `sweep`, a named alternative or `hunt.vary` changes. */
export function variedPaths(root: Node, settings: readonly Setting[]): readonly string[] {
  const below = (entries: ReturnType<typeof settingsOf>, name: string) =>
    entries.flatMap(({ key, value }) => (key === name ? settingsOf(value) : []));
  const sweep = below(settingsOf(root), 'sweep');
  const alternatives = sweep
    .flatMap(({ value }) => settingsOf(value))
    .flatMap(({ value }) => settingsOf(value));
  const listed = [...sweep, ...alternatives, ...below(below(settingsOf(root), 'hunt'), 'vary')];
  return [...settings.map(({ path }) => path), ...listed.map(({ key }) => key)];
}
