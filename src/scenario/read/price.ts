/** Reads the key `price` of a node group. */

import type { Currency } from '../../analysis/cost.js';
import type { Section } from '../../language/read-settings.js';
import { join, received } from '../../language/section.js';
import { hostsNodes } from '../../model/control-plane.js';
import type { AnyModel } from '../../model/model.js';
import type { Amounts } from '../../sim/pods/resources.js';
import type { ScenarioContext } from '../context.js';
import { PRICE_KEYS, type PRICES, type Price, TRAFFIC_KEYS, type TRAFFIC_PRICES } from '../price.js';
import { isInfrastructure } from '../resized.js';

/** The prices under `network.price`. They are the defaults for every group that has traffic. */
export type TrafficPrices = Partial<Pick<Price, (typeof TRAFFIC_KEYS)[number]>>;

export function readTrafficPrices(
  context: ScenarioContext,
  read: Section<typeof TRAFFIC_PRICES>,
): TrafficPrices {
  const { betweenZones, betweenRegions } = read.values;
  if (betweenZones && betweenRegions && betweenZones.currency !== betweenRegions.currency)
    context.report(read.node('betweenRegions')!, 'network.price.betweenRegions', {
      expected: `an amount in ${betweenZones.currency}`,
      received: betweenRegions.text,
      hint: SAME_CURRENCY,
    });
  return read.values;
}

const SAME_CURRENCY = 'all prices of a scenario have the same currency';

interface Priced {
  readonly traffic: TrafficPrices;
  readonly model: AnyModel;
  /** What one node pays for, or `undefined` after an error in the parameters. */
  readonly billed: Amounts | undefined;
  /** The currency that earlier groups use. */
  readonly currency: Currency | undefined;
}

/** Returns `undefined` if the group has no valid price. */
export function readPrice(
  context: ScenarioContext,
  read: Section<typeof PRICES>,
  { model, billed, currency: earlier, traffic }: Priced,
): Price | undefined {
  const before = earlier ?? (traffic.betweenZones ?? traffic.betweenRegions)?.currency;
  const shared = model.program === undefined && !isInfrastructure(model) ? traffic : {};
  const { path } = read;
  const { betweenZones = shared.betweenZones, betweenRegions = shared.betweenRegions } = read.values;
  const prices = { ...read.values, betweenZones, betweenRegions };
  const report = (key: keyof typeof PRICES, expected: string, hint: string) => {
    if (read.values[key] === undefined) return;
    const at = read.node(key)!;
    context.report(at, join(path, key), { expected, received: received(at), hint });
  };
  const never = (key: keyof typeof PRICES, needs: string, hint: string) =>
    report(key, `${needs}; otherwise this setting has no effect`, hint);
  const currency = before ?? Object.values(prices).find((each) => each !== undefined)?.currency;
  for (const key of PRICE_KEYS)
    if (read.values[key]?.currency !== currency) report(key, `an amount in ${currency}`, SAME_CURRENCY);
  if (hostsNodes.of(model) !== undefined)
    for (const key of ['core', 'memory'] as const)
      never(key, 'a group that requests resources', 'machines are paid for as a whole; use the price node');
  else if (billed !== undefined) {
    if (billed.cpu === undefined)
      never(
        'core',
        'a CPU request or a limited number of cores',
        `add resources: { requests: { cpu: 500m } }, or ${'cores' in model.params ? 'set cores under params' : 'use the price node'}`,
      );
    if (billed.memory === undefined)
      never('memory', 'a memory request', 'add resources: { requests: { memory: 512Mi } }');
  }
  if (model.program !== undefined)
    for (const key of ['request', 'execution', 'transfer', ...TRAFFIC_KEYS] as const)
      never(key, 'a group that runs a model', 'the traffic of programs is not metered; use the price node');
  else if (isInfrastructure(model))
    for (const key of ['request', 'execution', 'transfer', ...TRAFFIC_KEYS] as const)
      never(
        key,
        'a group that has traffic',
        `${model.name} has none; put this price on the nodes that serve the requests`,
      );
  else if (!('request' in model.on))
    for (const key of ['request', 'execution'] as const)
      never(key, 'a group that receives requests', `${model.name} receives none`);
  if (context.regions?.length === 0)
    for (const key of TRAFFIC_KEYS)
      never(key, 'a scenario with regions', 'add regions, or use the price transfer');

  return currency === undefined || PRICE_KEYS.every((key) => prices[key] === undefined)
    ? undefined
    : ({ currency, ...prices } as Price);
}
