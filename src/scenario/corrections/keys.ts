/** Corrects an unknown key. The setting may have another name, belong elsewhere, or be a step or a model. */
import { childOf, entriesIn, flowText, type Node } from '../../language/document.js';
import { termsOf } from '../../language/search.js';
import { nearest } from '../../language/suggest.js';
import { nodeIn, textIn } from '../settings.js';
import {
  type Definition,
  definitionsOf,
  type Hit,
  isFormOf,
  lookUp,
  lookUpModel,
  MATCH,
  soleArgumentOf,
} from './definitions.js';
import { type Draft, excerptOf, fits, groupsIn, hintText, withAmount } from './draft.js';
import { groupHint } from './models.js';

/** How far a setting is from the unknown key. */
const DISTANCE = { mapping: 0, group: 1, file: 2 } as const;

/** A setting that accepts this value takes any text, or is hidden by another error, so a trial proves nothing. */
const NONSENSE = 'x?';

interface Candidate extends Hit {
  readonly target: readonly string[];
  readonly distance: number;
}

/** Returns a hint with the line to write, or `undefined` if there is none or the key is only misspelt. */
export function correctKey(draft: Draft, path: string, name: string, node: Node): string | undefined {
  const parent = path.split('.').slice(0, -1);
  if (path.includes('[') || isMisspelt(draft, parent, name, node)) return undefined;
  const candidates = lookUp(draft.families, name)
    .flatMap((hit) =>
      targetsOf(draft, hit, parent).map((target) => ({
        ...hit,
        target,
        distance: distanceOf(target, parent),
      })),
    )
    .filter((each) => isPlausible(each, parent))
    .filter(({ kind, target }) => kind === 'step' || nodeIn(draft.root, target.join('.')) === undefined)
    .sort((a, b) => rankOf(a) - rankOf(b));
  const first = (verb: string, valuesOf: (candidate: Candidate) => readonly string[]) => {
    for (const each of candidates) {
      const accepts = (text: string) =>
        fits(
          draft,
          each.target.join('.'),
          text,
          each.distance === DISTANCE.mapping && each.match <= MATCH.summary,
        );
      const value = valuesOf(each).find(accepts);
      if (value !== undefined && (each.match === MATCH.name || !accepts(NONSENSE)))
        return hintOf(draft, each, name, verb, value);
    }
    return undefined;
  };
  return (
    // A description that translates the word with an example warns that the value does not carry over.
    first('write, for example', (each) => quotedExamples(each, name)) ??
    first('write', (each) =>
      each.name === 'expect' ? asExpectations(draft, node) : carried(each, flowText(node)),
    ) ??
    asGroup(draft, parent, name, node) ??
    first('write, for example', ({ kind, match, distance, examples }) =>
      (
        isSwitch(node)
          ? distance < DISTANCE.file && match <= MATCH.summary
          : kind === 'key' && distance === DISTANCE.mapping && match === MATCH.name
      )
        ? examples
        : [],
    )
  );
}

/** Whether a value turns a feature on. Any other value that does not fit a setting is evidence against that setting. */
const isSwitch = (node: Node): boolean => node.kind === 'map' || flowText(node) === 'true';

/** The further away a setting is, the stronger the match must be. */
function isPlausible({ kind, match, distance, target }: Candidate, parent: readonly string[]): boolean {
  if (kind === 'keyword' && match > MATCH.partOfName) return false;
  // A parameter describes its own group, and a call policy describes the use of another group.
  if (distance === DISTANCE.file) return match === MATCH.name && parent[2] !== 'params';
  if (distance === DISTANCE.mapping) return true;
  return match <= (target[2] === 'calls' ? MATCH.name : MATCH.summary);
}

/** Any match within the group comes before a match elsewhere. */
const rankOf = ({ match, distance }: Candidate): number =>
  distance === DISTANCE.file ? Number.MAX_SAFE_INTEGER : match + distance;

function isMisspelt(draft: Draft, parent: readonly string[], name: string, node: Node): boolean {
  const siblings = definitionsOf(draft.families).filter(
    ({ kind, path, model }) =>
      kind === 'key' &&
      path.length === parent.length + 1 &&
      parent.every((key, i) => path[i] === key || path[i] === '*') &&
      (model === undefined || model === modelOf(draft, parent[1])),
  );
  const meant = nearest(
    name,
    siblings.map((each) => each.name),
  );
  return meant !== undefined && fits(draft, [...parent, meant].join('.'), flowText(node), true);
}

const modelOf = ({ root }: Draft, group: string | undefined) => textIn(root, `nodes.${group}.model`);

/** The paths of the file at which a definition could be written. */
function targetsOf(draft: Draft, { kind, path, model }: Definition, parent: readonly string[]): string[][] {
  if (kind === 'step') {
    const own = draft.families
      .flatMap(({ models }) => models)
      .find(({ name }) => name === modelOf(draft, parent[1]));
    const param = Object.keys(own?.params ?? {}).find((key) => own!.params[key].kind === 'steps');
    return param === undefined ? [] : [['nodes', parent[1]!, 'params', param]];
  }
  if (path.length === 0) return [];
  let targets: string[][] = [[]];
  for (const [i, key] of path.entries())
    targets = targets.flatMap((begun) => {
      if (key !== '*') return [[...begun, key]];
      if (i < parent.length && begun.every((each, j) => each === parent[j])) return [[...begun, parent[i]!]];
      const names = groupsIn(draft, begun.at(-1) === 'calls' ? 'nodes' : begun.join('.'));
      return names.filter((name) => name !== begun[1]).map((name) => [...begun, name]);
    });
  return targets.filter((target) => model === undefined || model === modelOf(draft, target[1]));
}

function distanceOf(target: readonly string[], parent: readonly string[]): number {
  const isWithin = (keys: readonly string[]) => keys.every((key, i) => key === target[i]);
  if (isWithin(parent) && target.length === parent.length + 1) return DISTANCE.mapping;
  return parent.length > 0 && isWithin(parent.slice(0, 2)) ? DISTANCE.group : DISTANCE.file;
}

const quotedExamples = (candidate: Candidate, query: string): readonly string[] =>
  [...excerptOf(candidate, query).matchAll(/`(\w+): ([^`]+)`/g)].flatMap(([, key, value]) =>
    key === candidate.name && candidate.match !== MATCH.name ? value! : [],
  );

/** The ways to write the user's value for a candidate. */
function carried({ kind, name, examples }: Candidate, value: string): readonly string[] {
  if (kind === 'step') return [`${name} ${value}`];
  const amounts = examples.flatMap((example) => withAmount(example, value));
  if (kind === 'key') return [value, ...amounts];
  const argument = soleArgumentOf(examples);
  return argument === undefined ? amounts : [`${name}(${argument}=${value})`];
}

/** Writes a value as a list of expectations. A mapping such as `{ p99: 1s }` bounds the metrics of all clients. */
function asExpectations(draft: Draft, node: Node): readonly string[] {
  if (node.kind !== 'map') return [flowText(node), `[ ${flowText(node)} ]`];
  const known = definitionsOf(draft.families).filter(({ kind }) => kind === 'expectation');
  const bounds = node.entries.flatMap(({ key, value }) => {
    const sign = known.find((each) => isFormOf(key, each))?.examples[0]?.includes('>') ? '>=' : '<=';
    return entriesIn(childOf(draft.root, 'clients')).map(
      (group) => `${key}(${group.key}) ${sign} ${flowText(value)}`,
    );
  });
  return bounds.length === 0 ? [] : [`[ ${bounds.join(', ')} ]`];
}

function hintOf(draft: Draft, candidate: Candidate, query: string, verb: string, value: string): string {
  const { kind, name, target } = candidate;
  const about = excerptOf(candidate, query);
  if (kind === 'step')
    return hintText(
      `the step ${name}`,
      about,
      `Among the steps of ${target.join('.')}, ${verb}`,
      `- ${value}`,
    );
  const depth = target.findIndex((_, i) => !nodeIn(draft.root, target.slice(0, i + 1).join('.')));
  const line = target
    .slice(depth, -1)
    .reduceRight((inner, key) => `${key}: { ${inner} }`, `${target.at(-1)}: ${value}`);
  const place = depth === 0 ? 'At the top level' : `Under ${target.slice(0, depth).join('.')}`;
  return hintText(target.slice(depth).join('.'), about, `${place}, ${verb}`, line);
}

/** The hint for a key that names a model, and so needs a node group of its own. */
function asGroup(draft: Draft, parent: readonly string[], name: string, node: Node): string | undefined {
  // A plain number is the value of a setting, and does not describe a component.
  if (node.kind === 'scalar' && typeof node.value === 'number') return undefined;
  const isNamed = ({ kind, match }: Hit) =>
    kind === 'model' && (match === MATCH.name || (match <= MATCH.summary && termsOf(name).length > 1));
  if ((parent.length > 0 && parent[0] !== 'nodes') || !lookUp(draft.families, name).some(isNamed))
    return undefined;
  const hits = lookUpModel(draft.families, name);
  if (hits[0]!.model === modelOf(draft, parent[1])) return undefined;
  const group = groupsIn(draft, 'nodes').find(
    (each) => each === flowText(node) && modelOf(draft, each) === hits[0]!.model,
  );
  const existing = group === undefined ? undefined : nodeIn(draft.root, `nodes.${group}`);
  const params = existing === undefined ? node : childOf(existing, 'params');
  const written = { name: group ?? name, group: existing, params, serves: parent[1] };
  return groupHint(draft, hits[0]!, written, 'It is a separate group. Under nodes, write');
}
