/** Finds operations that are named in a model's parameters but are never sent in the scenario. */

import type { Node } from '../../language/document.js';
import { type ParseContext, quoted } from '../../language/section.js';
import { didYouMean, nearest, oneOf } from '../../language/suggest.js';
import type { AnyModel } from '../../model/model.js';
import type { ParamsSpec } from '../../model/params.js';
import { OTHER, type Step } from '../../sim/steps/index.js';
import { insideOf, keywordOf } from '../../sim/steps/keywords.js';
import { neverReceives, renamedHint } from '../received.js';
import type { ParamSetting, Scenario } from '../scenario.js';
import { sentAs } from './transactions.js';

type Parts = Pick<Scenario, 'nodes' | 'clients' | 'faults' | 'operations'>;
type Models = ReadonlyMap<string, AnyModel>;

/** Operations that outbox and source models send even though the scenario file does not name them. */
const IMPLIED = ['publish', 'request'];

/** The parameters of a model that name operations sent by other groups. */
const referringParams = (model: string, models: Models) =>
  Object.entries((models.get(model)?.params ?? {}) as ParamsSpec).flatMap(([name, spec]) =>
    spec.kind === 'names' && spec.ofOperations ? name : [],
  );

/** The operations that the scenario sends, or `undefined` if it has a custom model, which may send anything. */
function sentOperations({ nodes, clients, faults }: Parts, models: Models) {
  if (nodes.some(({ model }) => model.startsWith('.'))) return undefined;
  return new Set([
    ...clients.flatMap(({ operations, transactions }) => operations.map(({ f }) => sentAs(f, transactions))),
    ...nodes.flatMap(({ model, params }) =>
      referringParams(model, models).length > 0 ? [] : Object.values(params).flatMap(namesIn),
    ),
    ...faults.flatMap(({ action }) => (action.kind === 'request' ? action.f : [])),
  ]);
}

/** Like {@link sentOperations}, with the operations that have steps or delays of their own. */
export function usedOperations(parts: Parts, models: Models): ReadonlySet<string> | undefined {
  const sent = sentOperations(parts, models);
  const keys = parts.nodes.flatMap(({ params }) => Object.values(params).flatMap(keysOf));
  return sent && new Set([...sent, ...keys.filter((f) => f !== OTHER)]);
}

export function unsentOperations(parts: Parts, models: Models) {
  const named = parts.nodes.flatMap(({ name: group, model, params }) =>
    referringParams(model, models).flatMap((param) =>
      namesIn(params[param]!).map((f) => ({ group, param, f })),
    ),
  );
  const sent = named.length === 0 ? undefined : sentOperations(parts, models);
  if (sent === undefined) return [];
  return named.filter(({ f }) => !sent.has(f) && !IMPLIED.includes(f)).map((each) => ({ ...each, sent }));
}

/**
 * Finds keys that no request can match, such as `reed` in `service: { reed: 1ms }`. A model that does not list its
 * operations may receive any name from other models. For such a model, a key is reported only if it resembles a known
 * name.
 */
export function unknownDelayKeys(parts: Parts, models: Models) {
  return parts.nodes.flatMap(({ name: group, model: name, params }) =>
    Object.entries(params).flatMap(([param, setting]) => {
      const model = models.get(name);
      const keys = keysOf(setting);
      const spec = (model?.params as ParamsSpec | undefined)?.[param];
      const sent = spec?.kind === 'delays' && keys.length > 0 && sentOperations(parts, models);
      if (!sent) return [];
      const listed = Object.keys(model!.operations ?? {});
      const declared = Object.keys(parts.operations ?? {});
      const known = new Set([
        'read',
        'write',
        ...listed,
        ...(spec.ownKeys ?? []),
        ...declared,
        ...sent,
        OTHER,
      ]);
      return keys
        .filter((f) => !known.has(f) && !IMPLIED.includes(f))
        .filter((f) => listed.length > 0 || nearest(f, known) !== undefined)
        .map((f) => ({ group, param, f, known }));
    }),
  );
}

export function reportUnsent(context: ParseContext, root: Node, parts: Parts, models: Models): void {
  for (const { group, param, f, sent } of unsentOperations(parts, models)) {
    const path = ['nodes', group, 'params', param];
    context.report(path.reduce(childOf, root), path.join('.'), {
      expected: `an operation that the scenario sends: ${oneOf(sent)}`,
      received: quoted(f),
      hint: didYouMean(f, sent),
    });
  }
  for (const { group, param, f, known } of unknownDelayKeys(parts, models)) {
    const path = ['nodes', group, 'params', param];
    const node = path.reduce(childOf, root);
    const entry = node.kind === 'map' ? node.entries.find(({ key }) => key === f) : undefined;
    context.reportAt(entry?.keyOffset ?? node.offset, [...path, f].join('.'), {
      expected: `the name of an operation: ${oneOf(known)}`,
      received: quoted(f),
      hint: didYouMean(f, known) ?? `declare it at the top level, as in operations: { ${f}: read }`,
    });
  }
  reportUnreceived(context, root, parts, models);
}

/** Reports the operations in structured parameters that reach their group only under another name, or not at all. */
function reportUnreceived(context: ParseContext, root: Node, parts: Parts, models: Models): void {
  for (const { name: group, params } of parts.nodes)
    for (const [param, setting] of Object.entries(params)) {
      const path = ['nodes', group, 'params', param];
      for (const f of (typeof setting === 'object' && 'written' in setting && setting.operations) || []) {
        // Clients and steps derive other names, such as that of a transaction.
        if (f !== 'read' && f !== 'write' && !Object.hasOwn(parts.operations ?? {}, f)) continue;
        if (!neverReceives(parts, ({ model }) => models.get(model), group, f)) continue;
        const node = path.reduce(childOf, root);
        context.report(scalarIn(node, f) ?? node, path.join('.'), {
          expected: `an operation that ${group} receives`,
          received: quoted(f),
          hint: renamedHint(group),
        });
      }
    }
}

function scalarIn(node: Node, text: string): Node | undefined {
  if (node.kind === 'scalar') return node.text === text ? node : undefined;
  const children = node.kind === 'map' ? node.entries.map(({ value }) => value) : node.items;
  return children.map((each) => scalarIn(each, text)).find((each) => each !== undefined);
}

const childOf = (node: Node, name: string): Node =>
  (node.kind === 'map' && node.entries.find(({ key }) => key === name)?.value) || node;

function keysOf(setting: ParamSetting): readonly string[] {
  if (typeof setting !== 'object') return [];
  const entries = 'steps' in setting ? setting.steps : 'delays' in setting ? setting.delays : [];
  return entries.map(({ operation }) => operation);
}

/** The operations that a parameter lists, or that its steps name in their calls. */
export function namesIn(setting: ParamSetting): readonly string[] {
  if (typeof setting !== 'object') return [];
  if ('steps' in setting) return setting.steps.flatMap(({ steps }) => steps.flatMap(operationsSentBy));
  return 'names' in setting ? setting.names : [];
}

const operationsSentBy = (step: Step): readonly string[] =>
  insideOf(step)
    .ways.flat()
    .flatMap(operationsSentBy)
    .concat(keywordOf(step).callee?.(step)?.f ?? []);
