/**
 * Adds the line to write to each problem about an unknown name.
 *
 * The name is searched in the definitions of the language, so a better hint comes from a better description. A key or
 * keyword is suggested only after the parser has accepted it in the user's file. The index is built for the first
 * unknown name, so valid files and invalid values cost nothing.
 */
import type { Node } from '../../language/document.js';
import type { PathProblem } from '../../language/section.js';
import { nodeIn } from '../settings.js';
import { lookUpModel } from './definitions.js';
import { type Draft, withValue } from './draft.js';
import { correctKey } from './keys.js';
import { correctKeyword } from './keywords.js';
import { correctModel } from './models.js';

/** The maximum numbers of names that are searched and of corrections that are tried. Further problems keep their hints. */
const NAMES_MAX = 20;
const TRIALS_MAX = 300;

/** Returns the problems with better hints, and adds the unknown names that these problems were hiding. */
export function withCorrections(file: Draft, found: readonly PathProblem[]): readonly PathProblem[] {
  const unknown = found.filter((problem) => problem.unknown !== undefined).slice(0, NAMES_MAX);
  if (unknown.length === 0) return found;
  const others = found.filter((problem) => !unknown.includes(problem));
  // The parser skips the rest of a group that has an error, so set the known errors aside and parse again.
  let { root } = file;
  for (let done = 0; done < unknown.length && unknown.length < NAMES_MAX;) {
    for (; done < unknown.length; done++) root = setAside({ ...file, root }, unknown[done]!);
    const isNew = (problem: PathProblem) =>
      [...others, ...unknown].every(({ offset }) => offset !== problem.offset);
    unknown.push(
      ...file
        .problemsOf(root)!
        .filter((each) => each.unknown && isNew(each))
        .slice(0, NAMES_MAX),
    );
  }
  let trials = 0;
  const draft: Draft = {
    ...file,
    root,
    problemsOf: (changed) => (++trials > TRIALS_MAX ? undefined : file.problemsOf(changed)),
  };
  return [
    ...others,
    ...unknown.map((each) => {
      const hint = hintFor(draft, file.root, each) ?? each.hint;
      const namesModel = each.unknown!.kind === 'model' && hint !== undefined;
      return {
        ...each,
        hint,
        expected: namesModel ? 'a model (run foretell models for the list)' : each.expected,
      };
    }),
  ];
}

function hintFor(draft: Draft, written: Node, { path, unknown }: PathProblem): string | undefined {
  const { kind, name } = unknown!;
  const node = nodeIn(written, path);
  if (node === undefined) return undefined;
  if (kind === 'model') return correctModel(draft, written, path.split('.')[1]!, name);
  return kind === 'key' ? correctKey(draft, path, name, node) : correctKeyword(draft, path, unknown!);
}

/** Replaces an unknown model with the closest one, and removes an unknown key. */
function setAside({ root, families }: Draft, { unknown, path, offset }: PathProblem): Node {
  if (unknown?.kind === 'key') return withoutKeyAt(root, offset);
  const model = unknown?.kind === 'model' ? lookUpModel(families, unknown.name)[0]?.model : undefined;
  return model === undefined ? root : (withValue(root, path, model, offset) ?? root);
}

function withoutKeyAt(node: Node, offset: number): Node {
  if (node.kind !== 'map') return node;
  const kept = node.entries.filter(({ keyOffset }) => keyOffset !== offset);
  return { ...node, entries: kept.map((entry) => ({ ...entry, value: withoutKeyAt(entry.value, offset) })) };
}
