/** Reads what the nodes of a group run: the keys `model`, `code` and `env`, and the `driver` of clients. */

import { entriesIn, type Node } from '../../language/document.js';
import type { Section } from '../../language/read-settings.js';
import { entriesOf, isEmpty, join, plain, quoted, received } from '../../language/section.js';
import { didYouMean, oneOf, someOf } from '../../language/suggest.js';
import type { AnyModel } from '../../model/model.js';
import type { Groups } from '../../sim/declared-groups.js';
import type { ScenarioContext } from '../context.js';
import type { CLIENT } from '../keys/client.js';
import type { NODE } from '../keys/node.js';
import { modelsNamed } from '../model-names.js';
import type { Family, NodeGroup } from '../scenario.js';

export interface KnownModels {
  readonly models: ReadonlyMap<string, AnyModel>;
  readonly families: readonly Family[];
}

type NodeSection = Section<typeof NODE>;

const isPath = (name: string): boolean => name.startsWith('./') || name.startsWith('../');

/** Returns the model of a node group. A program has a model too. `at` is the offset of the group's name. */
export function readModel(
  context: ScenarioContext,
  { values, node, misspelled }: NodeSection,
  path: string,
  { models }: KnownModels,
  at: number,
): AnyModel | undefined {
  // A key without a value counts as absent.
  const [named, code] = [node('model'), node('code')].map((each) =>
    each && plain(each) !== null ? each : undefined,
  );
  if (named !== undefined && code !== undefined) {
    const hint = 'a group runs either a model or a program';
    context.report(code, join(path, 'code'), { expected: 'either model or code', received: 'both', hint });
    return undefined;
  }
  if (code !== undefined) return programAt(context, code, join(path, 'code'), models);
  // A misspelled key, or one whose value was forgotten, has been reported.
  const isReported = (key: 'model' | 'code') => misspelled?.has(key) || isEmpty(node(key));
  if (named === undefined && !isReported('model') && !isReported('code')) {
    const expected = 'the name of a model, such as consensus/raft';
    context.reportAt(at, join(path, 'model'), { expected, received: 'nothing', hint: undefined });
  }
  const name = values.model;
  if (name === undefined || named === undefined) return undefined;
  const model = models.get(name);
  if (model !== undefined && model.program === undefined) return model;
  const candidates = modelsNamed(name, models);
  if (candidates.length > 1) {
    const hint = 'several families have a model with this name';
    context.report(named, join(path, 'model'), { expected: oneOf(candidates), received: quoted(name), hint });
    return undefined;
  }
  const names = [...models].flatMap(([each, { program }]) => (program === undefined ? each : []));
  context.report(named, join(path, 'model'), {
    expected: isPath(name)
      ? 'a file that exports a model'
      : `a model: ${someOf(names, 'run foretell models')}`,
    received: quoted(name),
    hint: isPath(name) ? 'the path is relative to the scenario file' : didYouMean(name, names),
    unknown: isPath(name) ? undefined : { kind: 'model', name },
  });
  return undefined;
}

function programAt(context: ScenarioContext, node: Node, path: string, models: KnownModels['models']) {
  if (node.kind !== 'scalar') return undefined;
  const model = models.get(node.text);
  if (model?.program !== undefined) return model;
  context.report(node, path, {
    expected: 'a TypeScript or JavaScript file, a WASI module or a folder of Go source',
    received: received(node),
    hint: isPath(node.text)
      ? 'the path is relative to the scenario file; the browser page cannot run programs'
      : `start the path with ./ or ../, as in ./${node.text}`,
  });
  return undefined;
}

/** Reads the environment of a program. Returns `undefined` for a group that runs a model. */
export function readEnv(
  context: ScenarioContext,
  { node }: NodeSection,
  path: string,
  groups: Groups,
): NodeGroup['env'] {
  const env = node('env');
  const calls = node('calls');
  if (node('code') === undefined) {
    const hint = 'only a group with code has environment variables; a model has params';
    if (env) context.report(env, join(path, 'env'), { expected: 'no env', received: 'env', hint });
    return undefined;
  }
  for (const { key, keyOffset } of entriesIn(calls))
    if (groups.get(key)?.model?.program !== undefined)
      context.reportAt(keyOffset, join(join(path, 'calls'), key), {
        expected: 'a group that runs a model',
        received: quoted(key),
        hint: 'requests between programs have only the timeouts and retries in their own code',
      });
  const entries = env === undefined ? [] : entriesOf(context, env, join(path, 'env'), 'variables by name');
  return Object.fromEntries(
    entries.flatMap(({ key, value }) => {
      if (value.kind === 'scalar') return [[key, value.text]];
      const problem = {
        expected: 'text or a number',
        received: received(value),
        hint: 'put the value in quotes',
      };
      context.report(value, join(join(path, 'env'), key), problem);
      return [];
    }),
  );
}

/** Returns the protocol of a program on standard streams, and refuses the keys that need one elsewhere. */
export function readProtocol(
  context: ScenarioContext,
  { node, values }: NodeSection,
  path: string,
  { program }: AnyModel,
): NodeGroup['protocol'] {
  const protocol = program && (program.start === undefined ? 'maelstrom' : values.protocol);
  const hint = program ? 'add protocol: maelstrom' : 'only a group with code has this key';
  for (const key of protocol ? [] : (['protocol', 'topology'] as const))
    if (values[key] !== undefined)
      context.report(node(key)!, join(path, key), { expected: `no ${key}`, received: values[key], hint });
  return protocol;
}

export function checkDriver(
  context: ScenarioContext,
  { node }: Section<typeof CLIENT>,
  path: string,
  { models }: KnownModels,
): void {
  const driver = node('driver');
  if (driver === undefined) return;
  const program = programAt(context, driver, join(path, 'driver'), models)?.program;
  if (program !== undefined && program.start === undefined)
    context.report(driver, join(path, 'driver'), {
      expected: 'a TypeScript or JavaScript file',
      received: received(driver),
      hint: 'a WASI module or a Go program runs only as the code of a node',
    });
  const hint = 'a script sends its statements directly to a model';
  if (node('script') !== undefined)
    context.report(driver, join(path, 'driver'), {
      expected: 'either driver or script',
      received: 'both',
      hint,
    });
}
