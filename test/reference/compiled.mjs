/** The reference page of the compiled tier, from the lists by which the engine is chosen. */
import { builtinFamilies } from '../../dist/models/index.js';
import { ACCEPTED } from '../../dist/src/experiment/run/simulate/engine.js';
import { FIELDS } from '../../dist/src/sim/compiled/program.js';
import { code, table } from './markdown.mjs';

const list = (names) => [...names].sort().map(code).join(', ');

/** The cells for the settings that compile with any value, and for the others. `omitted` have a row of their own. */
const cellsOf = ({ any, only }, omitted = []) =>
  [any, Object.keys(only)].map((names) => list(names.filter((name) => !omitted.includes(name))));

export function compiledPage() {
  const { LINK, LIFECYCLE, PRICE, VERSION, GROUP, POLICY, CLIENTS, FAULTS } = ACCEPTED;
  const lowerings = builtinFamilies.flatMap((family) => family.lowerings);
  const titles = ['any value', 'only some values'];
  return [
    '# What compiles',
    'A scenario runs on the [compiled engine](../how-to/large-systems.md#see-which-engine-runs) if it uses only what this page lists. ' +
      'Where only some values compile, the default is one of them. `foretell run --verbose` names the first setting that does not compile.',
    'Bounds on clients, on resources and on the measures below compile. So do `recovers`, `no-collapse`, `stable`, `rto`, `rpo`, `cost` and the plain `lag` of a queue. ' +
      'Bounds on one region or on `end-to-end`, checks of histories, sizes of messages and plugins do not.',
    '## Models',
    table(
      ['model', ...titles, 'measures'],
      lowerings.map(({ model, params, measures, lower }) => [
        code(model.name) + (lower ? '' : ' (runs unchanged beside compiled models)'),
        ...cellsOf(params(2)),
        list(measures),
      ]),
    ),
    '## Other settings',
    table(
      ['part', ...titles],
      [
        [
          'a node group',
          ...cellsOf(GROUP, ['name', 'model', 'params', 'calls', 'lifecycle', 'price', 'versions']),
        ],
        ['its `lifecycle`', ...cellsOf(LIFECYCLE)],
        ['its `price`', ...cellsOf(PRICE, ['currency'])],
        ['one of its `versions`', ...cellsOf(VERSION)],
        ['a client group', ...cellsOf(CLIENTS, ['name', ...POLICY.any, ...Object.keys(POLICY.only)])],
        ['a call policy', ...cellsOf(POLICY)],
        ['the network, or a link', ...cellsOf(LINK)],
      ],
    ),
    '## Steps',
    list([...Object.keys(FIELDS), ...lowerings.flatMap(({ calls = [] }) => calls)]),
    '## Faults',
    list(Object.keys(FAULTS)),
  ];
}
