/**
 * Reports a written setting that has no effect because of other settings.
 *
 * This is not an error if an experiment varies one of the other settings. For example, a sweep over `attempts: [1, 3]`
 * needs `backoff` at only one of its points. `--set` is not such an experiment: what the user states with it must have
 * an effect. It may leave a setting of the file without effect, which gives a warning.
 */

import type { Node } from '../../language/document.js';
import { defaultOf, type Section } from '../../language/read-settings.js';
import { isNull, join, received } from '../../language/section.js';
import type { Settings } from '../../language/setting.js';
import { unmetConditions } from '../applies-when.js';
import type { Changes } from '../changes.js';
import type { ScenarioContext } from '../context.js';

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
  if (node === undefined || isNull(node)) return;
  const expected = `${needs}; otherwise this setting has no effect`;
  if (isTolerated(context, path, causes)) tolerate(context, path, causes, needs);
  else context.report(node, path, { expected, received: received(node), hint, hasNoEffect: true });
}

/** Whether the setting at `path` may be without effect, because something changes one of the `causes`. */
export function isTolerated(changes: Changes, path: string, causes: readonly string[]): boolean {
  const { varied, searched, hunted } = changes;
  return changesCause(isStated(changes, path) ? [...searched, ...hunted] : varied, path, causes);
}

/** Records that a setting is accepted without effect. `expected` describes what would give it one. */
export function tolerate(
  context: ScenarioContext,
  path: string,
  causes: readonly string[],
  expected: string,
): void {
  const isUsers = isStated(context, path) || changesCause(context.stated, path, causes);
  const isWarned = isUsers && !changesCause(context.searched, path, causes);
  context.ignored.push({
    path,
    warning: isWarned ? `${path} has no effect; expected ${expected}` : undefined,
  });
}

/** A parameter that was reset to its default counts as changed by whatever changed its `causes`. */
export function afterReset(
  context: ScenarioContext,
  path: string,
  causes: readonly string[],
): ScenarioContext {
  const passedOn = (paths: readonly string[]) =>
    changesCause(paths, path, causes) ? [...paths, path] : paths;
  const { varied, searched, hunted } = context;
  return { ...context, varied: [...varied, path], searched: passedOn(searched), hunted: passedOn(hunted) };
}

const isStated = ({ stated }: Changes, path: string): boolean => stated.some((each) => contains(each, path));

/** Changed paths that contain `path` itself are ignored. */
const changesCause = (changed: readonly string[], path: string, causes: readonly string[]): boolean =>
  changed.some(
    (each) => !contains(each, path) && causes.some((cause) => contains(each, cause) || contains(cause, each)),
  );

const contains = (outer: string, path: string): boolean => path === outer || path.startsWith(`${outer}.`);

/** Reports the keys of a section, and of the mappings in it, that have a value of their own although their conditions do not hold. */
export function reportInapplicable(context: ScenarioContext, section: Section<Settings>): void {
  const { settings, path, values, complete, node } = section;
  for (const [key, setting] of Object.entries(settings)) {
    if (node(key) === undefined) continue;
    if (setting.keys) reportInapplicable(context, section.part(key));
    const isJudged = setting.appliesWhen && complete && values[key] !== defaultOf(setting);
    const unmet = isJudged && unmetConditions(key, setting.appliesWhen, values, settings);
    if (unmet)
      reportNoEffect(context, node(key), join(path, key), {
        ...unmet,
        causes: unmet.causes.map((each) => join(path, each)),
      });
  }
}
