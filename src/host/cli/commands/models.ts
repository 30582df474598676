/** `foretell models`: lists the built-in models and client libraries, or finds the models for a product, as text or JSON. */

import { builtinFamilies, builtinModels } from '../../../../models/index.js';
import { type Block, facts, paragraph } from '../../../../reports/pages/page.js';
import { writeTerminal } from '../../../../reports/pages/terminal.js';
import type { ModelDescription } from '../../../analysis/results/command-results.js';
import { oneOf } from '../../../language/suggest.js';
import type { AnyModel } from '../../../model/model.js';
import type { ParamSpec } from '../../../model/params.js';
import { COUNT_MAX } from '../../../model/params.js';
import { lookUp, lookUpModel } from '../../../scenario/corrections/definitions.js';
import { keywordsOf, modelsOf } from '../../../scenario/family.js';
import { modelsNamed } from '../../../scenario/model-names.js';
import { PROGRAMS, programOf } from '../../../sim/calls/programs.js';
import { STEPS } from '../../../sim/steps/index.js';
import { printJson, printText } from '../../files/terminal.js';
import { UsageError } from '../exit.js';
import { describeLibrary, librariesText, libraryText } from '../libraries.js';
import { known } from '../option-values.js';
import { productList, productText, unknownName, usesOf } from '../products.js';

export function models(name: string | undefined, options: { readonly json?: boolean }): void {
  const [json, text] =
    name === undefined
      ? [
          [...builtinModels.map(describe), ...PROGRAMS.map(describeLibrary)],
          `${listing()}\n${librariesText()}`,
        ]
      : named(name);
  if (options.json) printJson(json);
  else printText(text);
}

/** The model's name and the names of its `like` presets, with and without versions. */
const namesOf = ({ name, like = {} }: Pick<AnyModel, 'name' | 'like'>): readonly string[] =>
  [name, ...Object.keys(like)].flatMap((each) => [each.split('@')[0]!, each]);

/** Describes a product, a client library or a model. Any other word is searched in the descriptions of the models. */
export function named(written: string): readonly [json: object, text: string] {
  const uses = usesOf(written);
  if (uses.length > 0) return [{ product: written, uses }, productText(written, uses)];
  const name = fullName(written.toLowerCase());
  const names = [...builtinModels, ...PROGRAMS].flatMap(namesOf);
  if (!names.includes(name)) {
    if (!lookUp(builtinFamilies, written.replace(/^.*\//, '')).some(({ kind }) => kind === 'model'))
      throw unknownName(written, names);
    const closest = builtinModel(lookUpModel(builtinFamilies, written)[0]!.model!);
    return [
      describe(closest),
      `The closest match for "${written}" is ${closest.name}.\n\n${modelText(closest)}`,
    ];
  }
  const program = programOf(name);
  if (program !== undefined) return [describeLibrary(program), libraryText(program)];
  const model = builtinModels.find((each) => namesOf(each).includes(name))!;
  return [describe(model), modelText(model)];
}

export function builtinModel(name: string): AnyModel {
  const names = builtinModels.map((model) => model.name);
  return builtinModels[names.indexOf(known('model', fullName(name), names))]!;
}

/** Resolves a short name of a model, and returns any other name unchanged. */
function fullName(name: string): string {
  const found = modelsNamed(name, modelsOf(builtinFamilies));
  if (found.length > 1) throw new UsageError(`several models are named "${name}"; write ${oneOf(found)}`);
  return found[0] ?? name;
}

const describe = ({
  name,
  about,
  source,
  leavesOut,
  operations = {},
  params,
  selectors,
  rules = [],
  measures = {},
}: AnyModel) =>
  ({
    name,
    about,
    source,
    leavesOut,
    operations,
    params: params as Readonly<Record<string, ParamSpec>>,
    roles: Object.keys(selectors ?? {}),
    rules,
    measures,
  }) satisfies ModelDescription;

const listing = (): string =>
  writeTerminal({
    title: 'Models for scenarios.',
    blocks: [facts(builtinModels.map(({ name, about }) => [name, about])), productList()],
  });

function modelText(model: AnyModel): string {
  const { name, about, source, leavesOut, operations, params, roles, rules, measures } = describe(model);
  const blocks: readonly Block[] = [
    paragraph(about),
    facts([
      ['source', source],
      ['leaves out', leavesOut],
      ...(roles.length === 0 ? [] : [['roles', roles.map((role) => `${role}(GROUP)`).join(', ')] as const]),
      ...(rules.length === 0 ? [] : [['invariants', rules.join(', ')] as const]),
    ]),
    listed('Operations', Object.entries(operations)),
    listed(
      'Measures',
      Object.entries(measures).map(([measure, { kind, doc }]) => [measure, `${doc} (${kind})`]),
    ),
    listed(
      'Parameters',
      Object.entries(params).map(([param, spec]) => [
        param,
        `${spec.doc} (${kindOf(spec)}${defaultOf(spec)})`,
      ]),
    ),
    listed(
      'Defaults with like',
      Object.entries(model.like ?? {}).map(([program, defaults]) => [
        program,
        Object.entries(defaults)
          .map((entry) => entry.join(': '))
          .join(', '),
      ]),
    ),
    listed(
      'Steps',
      Object.values(params).some(({ kind }) => kind === 'steps')
        ? [...STEPS, ...keywordsOf(builtinFamilies).step!].map(({ name: step, about: does, example }) => [
            step,
            `${does} Example: ${example}`,
          ])
        : [],
    ),
  ];
  return writeTerminal({ title: name, blocks });
}

const listed = (summary: string, all: readonly (readonly [string, string])[]): Block => ({
  kind: 'details',
  summary,
  blocks: all.length === 0 ? [] : [facts(all)],
});

const defaultOf = (spec: ParamSpec): string =>
  spec.default === undefined || spec.default === '' ? '' : `; default: ${spec.default}`;

function kindOf(spec: ParamSpec): string {
  const orUnlimited =
    'unlimited' in spec && spec.unlimited === true
      ? ', or unlimited'
      : spec.none === undefined
        ? ''
        : ', or none';
  switch (spec.kind) {
    case 'choice':
      return spec.options.join(' | ');
    case 'count': {
      return `count, ${spec.min ?? 0} to ${spec.max ?? COUNT_MAX}${orUnlimited}`;
    }
    case 'delays':
      return 'a delay, or a mapping from operations to delays, where the key other is the default';
    case 'routes':
      return 'a mapping from node groups to shares';
    case 'structured':
      return spec.form;
    case 'counts':
      return 'a list of whole numbers';
    case 'durations':
      return 'a duration, or a list of them';
    case 'steps':
      return 'steps, or a mapping from operations to steps, where the key other is the default';
    case 'names':
      return 'an ordered list of names';
    default:
      return `${spec.kind}${orUnlimited}`;
  }
}
