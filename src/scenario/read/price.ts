/** Reads the key `price` of a node group. */
import type { Currency } from '../../analysis/cost.js';
import type { Node } from '../../language/document.js';
import { join, readFields, received } from '../../language/section.js';
import type { AnyModel } from '../../model/model.js';
import type { ScenarioContext } from '../fields.js';
import type { NodeGroup } from '../node-group.js';
import { PRICE_KEYS, type Price, priceFields } from '../price.js';
import { isInfrastructure } from '../resized.js';

interface Priced {
  readonly model: AnyModel;
  /** `undefined` after an error in the parameters. */
  readonly params: NodeGroup['params'] | undefined;
  /** The currency of the groups before this one. */
  readonly currency: Currency | undefined;
}

/** Returns `undefined` if the group has no valid price. */
export function readPrice(
  context: ScenarioContext,
  node: Node | undefined,
  path: string,
  { model, params, currency: before }: Priced,
): Price | undefined {
  if (node === undefined) return undefined;
  const read = readFields(context, node, path, priceFields, node.offset);
  const { node: ofNode, core, request, execution, transfer, responseSize } = read.values;
  const report = (key: keyof typeof priceFields, expected: string, hint: string) => {
    if (read.values[key] === undefined) return;
    const at = read.node(key)!;
    context.report(at, join(path, key), { expected, received: received(at), hint });
  };
  const never = (key: keyof typeof priceFields, needs: string, hint: string) =>
    report(key, `${needs}; otherwise this setting has no effect`, hint);
  const currency = before ?? (ofNode ?? core ?? request ?? execution ?? transfer)?.currency;
  for (const key of PRICE_KEYS)
    if (read.values[key]?.currency !== currency)
      report(key, `an amount in ${currency}`, 'all prices of a scenario have the same currency');
  if (params !== undefined && !Number.isFinite(params.cores))
    never(
      'core',
      'a limited number of cores',
      'cores' in params
        ? 'set cores under params'
        : `${model.name} has no parameter cores; use the price node`,
    );
  if (model.program !== undefined)
    for (const key of ['request', 'execution', 'transfer'] as const)
      never(key, 'a group that runs a model', 'the traffic of programs is not metered; use the price node');
  else if (isInfrastructure(model))
    for (const key of ['request', 'execution', 'transfer'] as const)
      never(
        key,
        'a group that has traffic',
        `${model.name} has none; put this price on the nodes that serve the requests`,
      );
  else if (!('request' in model.on))
    for (const key of ['request', 'execution', 'responseSize'] as const)
      never(key, 'a group that receives requests', `${model.name} receives none`);
  if (read.node('transfer') === undefined)
    never('responseSize', 'a price for transfer', 'set transfer, or remove responseSize');
  return currency === undefined || PRICE_KEYS.every((key) => read.values[key] === undefined)
    ? undefined
    : { currency, node: ofNode, core, request, execution, transfer, responseSize };
}
