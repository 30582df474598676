/** The systems whose estimate is compared with runs: healthy, at a steady and moderate load, and with every kind of price. */

import { parse as parseYaml } from 'yaml';
import { sumOf } from '../../../src/kernel/collect.js';
import { SECOND } from '../../../src/kernel/time.js';
import { estimated } from '../../generator/estimated.js';
import { systemOf } from '../../generator/systems.js';
import { parsed } from '../../support/evaluated.js';
import { type Settings, shipped, textOf } from '../../support/small-scenario.js';

export interface Case {
  readonly title: string;
  readonly text: string;
  readonly settings: Settings;
}

/** The utilisation of the busiest resource. A design that is less busy keeps its load. */
const MODERATE = 0.5;
/** A run is shortened to about this many measured requests, counted at all groups. */
const REQUESTS_MAX = 30_000;
/** A run lasts at least this many times as long as its longest work, so that the work in progress at its ends is a small part. */
const SPANS_MIN = 20;
/** Few designs pay for usage, so every group gets these prices. Otherwise few lines of the cost would be tested. */
const PRICES = { request: '$0.20/million', execution: '$0.0000167/s', transfer: '$0.09/GB' };

/** Each design, with each alternative of its sweep. */
export const designs = (): readonly Case[] =>
  shipped
    .filter((file) => file.startsWith('designs/'))
    .flatMap((file) => {
      const text = textOf(file);
      const [axis] = read(text, {}).sweep;
      if (axis === undefined) return { title: file, text, settings: {} };
      return axis.values.map((value) => ({
        title: `${file}: ${value}`,
        text,
        settings: { [axis.path]: value },
      }));
    });

export function generated(number: number): Case {
  const { title, scenario } = systemOf(number, MODERATE);
  return priced({ title, text: JSON.stringify(scenario), settings: {} });
}

/** Removes the faults, holds the peak load for the whole run, and lowers it to a moderate one. */
export function moderate(design: Case): Case {
  const { text } = design;
  const healthy = { ...design.settings, faults: '[]', expect: '[]' };
  const { scenario } = read(text, healthy);
  const { clients } = estimated(text, healthy);
  const atLoad = (factor: number): Settings => {
    const settings: Record<string, string> = { ...healthy };
    for (const { name, arrivals, until, maxOperations } of scenario.clients) {
      if (arrivals.kind === 'closed' || arrivals.kind === 'trace') continue;
      const rate = factor * clients.find((each) => each.name === name)!.peak;
      settings[`clients.${name}.arrivals`] = `poisson(${rate.toPrecision(3)}/s)`;
      if (until < scenario.duration) settings[`clients.${name}.until`] = 'null';
      if (maxOperations < Infinity) settings[`clients.${name}.maxOperations`] = 'null';
    }
    return settings;
  };
  const headroom = estimated(text, atLoad(1)).resources.map(({ saturatesAt }) => saturatesAt || Infinity);
  const settings = atLoad(Math.min(1, MODERATE * Math.min(...headroom)));
  const { groups, resources, clients: loaded } = estimated(text, settings);
  const rate = sumOf(groups, (group) => sumOf(group.operations, (each) => each.rate));
  const longest = Math.max(
    ...loaded.map(({ latency_s }) => latency_s),
    ...resources.map(({ unit, each }) => (unit === 'servers' ? each : 0)),
  );
  const stated = (scenario.duration - scenario.warmUp) / SECOND;
  const measured = Math.ceil(Math.max(SPANS_MIN * longest, Math.min(stated, REQUESTS_MAX / rate)));
  const warmUp = Math.max(Math.ceil(2 * longest), Math.min(scenario.warmUp / SECOND, measured));
  const shorter = { duration: `${warmUp + measured}s`, warmUp: `${warmUp}s` };
  return priced({ ...design, settings: { ...settings, ...shorter } });
}

function priced(given: Case): Case {
  const { nodes, regions } = read(given.text, given.settings).scenario;
  const stated: object = parseYaml(given.text).nodes;
  const settings: Record<string, string> = { ...given.settings };
  // The copies that a stack makes are not in the file.
  for (const { name, price } of nodes.filter(({ name, price }) => name in stated || price !== undefined))
    for (const [key, amount] of Object.entries(PRICES))
      if (price?.[key as keyof typeof PRICES] === undefined) settings[`nodes.${name}.price.${key}`] = amount;
  if (regions !== undefined) settings['network.price.betweenZones'] = '$0.02/GB';
  // Groups without traffic, such as autoscalers, refuse these prices.
  const result = parsed(given.text, settings);
  if (!result.ok) for (const { path } of result.problems) delete settings[path];
  return { ...given, settings };
}

export function read(text: string, settings: Settings) {
  const result = parsed(text, settings);
  if (!result.ok) throw new Error(JSON.stringify(result.problems));
  return result;
}
