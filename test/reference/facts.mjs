/** The reference page of facts, from their declarations. */
import { builtinModels } from '../../dist/models/index.js';
import { innerText } from '../../dist/src/scenario/defaults/facts.js';
import { CLIENT } from '../../dist/src/scenario/keys/client.js';
import { NODE } from '../../dist/src/scenario/keys/node.js';
import { START_TIMES } from '../../dist/src/sim/deployments/lifecycle.js';
import { MESSAGE_BYTES } from '../../dist/src/sim/world/wire/sizes.js';
import { code, plain, table } from './markdown.mjs';

const cellsOf = ({ fact: { range, source }, default: ordinary = 'unlimited' }) => [
  code(String(ordinary)),
  range.map((end) => code(String(end))).join(' to '),
  plain(source),
];

const factsIn = (settings, prefix = '') =>
  Object.entries(settings).flatMap(([key, setting]) => [
    ...(setting.fact ? [[prefix + key, setting]] : factsIn(setting.keys ?? {}, `${prefix}${key}.`)),
    ...Object.entries(setting.innerFacts ?? {}).map(([path, { kind, default: value, fact }]) => [
      `${key}.${path}`,
      { fact, default: innerText(kind, value) },
    ]),
  ]);

export function factsPage() {
  const params = builtinModels.flatMap(({ name, params }) =>
    factsIn(params).map(([param, spec]) => ({ name, cells: [code(param), ...cellsOf(spec)] })),
  );
  const titles = ['simulated as', 'ordinary range', 'source'];
  return [
    '# Facts',
    'These settings describe a machine or a product, and not a design. If a file leaves one out, its verdict must [hold over the ordinary range](../explanation/defaults.md#unstated-facts).',
    '## Keys of a node group',
    table(
      ['key', ...titles],
      factsIn(NODE).flatMap(([path, setting]) =>
        setting.fact === START_TIMES.pod.fact
          ? Object.entries(START_TIMES).map(([kind, own]) => [`${code(path)} of a ${kind}`, ...cellsOf(own)])
          : [[code(path), ...cellsOf(setting)]],
      ),
    ),
    '## Keys of a client group',
    table(
      ['key', ...titles],
      factsIn(CLIENT).map(([path, { fact }]) => [
        code(path),
        ...cellsOf({ fact, default: `${MESSAGE_BYTES}B` }),
      ]),
    ),
    '## Parameters',
    table(
      ['models', 'parameter', ...titles],
      Array.from(Map.groupBy(params, ({ cells }) => cells.join()).values(), (alike) => [
        alike.map(({ name }) => code(name)).join(', '),
        ...alike[0].cells,
      ]),
    ),
  ];
}
