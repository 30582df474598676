/**
 * Says why `hunt --resume` cannot continue from the checkpoints that it has found.
 *
 * A seed gives other runs in another build, so completed seeds count for nothing there. Their failures do count: the hunt
 * cannot pass while such a checkpoint has one.
 */
import { formatCount, seedList } from '../../../analysis/format.js';
import type { Checkpoints } from '../../../experiment/hunt/run.js';
import type { Checkpoint } from '../../../experiment/hunt/tracker.js';

/** What wrote a checkpoint. */
export interface Origin {
  readonly version: string;
  readonly build: string;
  /** A hash of the scenario file, its models and its data. */
  readonly scenario: string;
  readonly command: string;
}

/** The content of a checkpoint file. Formats 0.4 and 0.5 have no origin. */
export interface Saved extends Checkpoint {
  readonly origin?: Origin;
}

interface Unusable {
  readonly path: string;
  /** `undefined` if the file is damaged. */
  readonly saved: Saved | undefined;
}

/** The most checkpoints without a failure that are explained. */
const EXPLAINED_MAX = 3;

/**
 * @param all the checkpoints of the scenario besides the hunt's own, newest first
 * @param hasOwn whether the hunt continues from its own checkpoint
 */
export function explainUnusable(
  all: readonly Unusable[],
  now: Origin,
  home: string,
  hasOwn: boolean,
): Pick<Checkpoints, 'notes' | 'unresolved'> {
  const failing = all.filter(({ saved }) => saved && saved.failed.length > 0 && mayBeSameHunt(saved, now));
  const others = hasOwn ? [] : all.filter((each) => !failing.includes(each));
  const notes = [...failing, ...others.slice(0, EXPLAINED_MAX)].map((each) => noteOf(each, now));
  const more = others.length - EXPLAINED_MAX;
  if (more > 0) notes.push(`${home} has ${formatCount(more, 'older checkpoint')} that cannot be used either`);
  if (!hasOwn)
    notes.push(
      `${all.length === 0 ? `there is no checkpoint in ${home}` : 'there is nothing to resume'}, so the hunt starts with its first seed`,
    );
  return {
    notes,
    unresolved: failing.map(({ path, saved }) => ({
      file: path,
      verdict: 'inconclusive',
      reasons: [{ kind: 'other version', version: saved?.origin?.version ?? null }],
    })),
  };
}

const mayBeSameHunt = ({ origin }: Saved, now: Origin): boolean =>
  origin === undefined || (origin.scenario === now.scenario && origin.command === now.command);

function noteOf({ path, saved }: Unusable, now: Origin): string {
  if (saved === undefined) return `${path} is damaged`;
  const { origin, done, failed } = saved;
  const seeds = failed.flat();
  const found = seeds.length === 0 ? 'none failed' : `${seedList(seeds)} failed`;
  const sentences = [
    `${path} ${differencesOf(origin, now).join(', and ')}`,
    `It had completed ${formatCount(done, 'seed')}, and ${found}`,
  ];
  if (mayBeSameHunt(saved, now)) {
    sentences.push('A seed may give another run now, so its seeds run again');
    if (seeds.length > 0)
      sentences.push('If no failure recurs, the hunt is inconclusive until you delete that file');
  }
  return sentences.join('. ');
}

function differencesOf(then: Origin | undefined, now: Origin): string[] {
  if (then === undefined) return ['was written by an earlier version of Foretell (0.5.0 or older)'];
  return [
    then.version !== now.version && `was written by Foretell ${then.version}, not ${now.version}`,
    then.version === now.version &&
      then.build !== now.build &&
      `was written by another build of Foretell ${now.version}`,
    then.scenario !== now.scenario && 'is from before a change to the scenario, its models or its data',
    then.command !== now.command && `belongs to another command (${then.command})`,
  ].filter((text) => text !== false);
}
