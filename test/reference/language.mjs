/** The reference pages of the scenario language: scenario files, faults, expectations, call policies and steps. */
import { expectedQuantity, unitsOf } from '../../dist/src/language/quantity.js';
import { code, codeBlock, plain, table } from './markdown.mjs';
import { keysTable, PARTS, QUANTITIES, schema } from './schema.mjs';

const EXAMPLE = `name: A store loses a node
question: Do clients notice?
duration: 20s
nodes:
  db: { model: consensus/raft, count: 3 }
network:
  latency: lognormal(p50=1ms, p99=5ms)
clients:
  app: { target: db, arrivals: poisson(100/s), operations: { read: 50%, write: 50% } }
faults:
  - { at: 5s, for: 2s, crash: leader(db) }
expect:
  - linearizable(app)
  - p99(app) < 50ms outside faults`;

const TIME_KEYS = ['at', 'for', 'every', 'until'];

const { $defs: defs } = schema;

export const languagePages = () => ({
  'scenario.md': [
    '# Scenario files',
    'A scenario is a YAML file that describes a system, its load, its faults and your expectations:',
    codeBlock('yaml', EXAMPLE),
    'Run it with `npx foretell run FILE`. Separate pages describe [faults](faults.md), [expectations](expectations.md), [call policies](policies.md), [steps](steps.md) and [models](models/README.md).',
    'For completion and help in your editor, begin the file with `# yaml-language-server: $schema=` followed by the path of [foretell.schema.json](../../scenarios/foretell.schema.json). `npx foretell schema` prints the same schema.',
    ...mapping(2, 'Top-level keys', schema),
    ...partsOn('scenario.md'),
    ...quantities(),
  ],
  'faults.md': [...faults(), ...partsOn('faults.md', 'fault')],
  'expectations.md': [
    ...part('expectation', 1),
    '[Verdicts](../explanation/verdicts.md) explains when an expectation passes, fails or is inconclusive.',
  ],
  'policies.md': [...part('policy', 1), ...partsOn('policies.md', 'policy')],
  'steps.md': [...part('step', 1), 'The model [`service`](models/services.md#service) runs these steps.'],
});

const partsOn = (page, except) =>
  Object.keys(PARTS).flatMap((name) => (PARTS[name][0] === page && name !== except ? part(name, 2) : []));

/** Renders a definition of the schema, which is either a mapping or a kind of expression. */
function part(name, level) {
  const definition = defs[name];
  const heading = PARTS[name][1];
  if (definition.properties !== undefined) return mapping(level, heading, definition);
  const rows = definition.anyOf.map((each) => [each.examples.map(code).join(', '), plain(each.description)]);
  return [
    `${'#'.repeat(level)} ${heading}`,
    plain(definition.description),
    table(['Example', 'Meaning'], rows),
  ];
}

/** Renders a table of the keys of a mapping, followed by a section for each nested mapping. */
function mapping(level, heading, definition) {
  const nested = Object.entries(definition.properties)
    .map(([key, each]) =>
      each.additionalProperties?.properties === undefined
        ? [key, key === 'placement' ? (each.anyOf.find(({ properties }) => properties) ?? each) : each]
        : [`${key}.NAME`, { ...each.additionalProperties, description: each.description }],
    )
    .filter(([, each]) => each.properties !== undefined);
  return [
    `${'#'.repeat(level)} ${heading}`,
    plain(definition.description),
    keysTable(definition),
    ...nested.flatMap(([key, each]) => mapping(level + 1, code(key), each)),
  ];
}

function faults() {
  const kinds = defs.fault.anyOf;
  const times = Object.fromEntries(TIME_KEYS.map((key) => [key, kinds[0].properties[key]]));
  return [
    '# Faults',
    'Each entry under `faults` has one key that names the kind of fault, as in `{ at: 5s, for: 2s, crash: db/1 }`. These keys set its timing:',
    keysTable({ properties: times, required: ['at'] }),
    'Three faults make a service unavailable, each with a different effect on callers:',
    [
      '- `crash: payments` makes the nodes refuse calls immediately.',
      '- `pause: payments` suspends the nodes. Nothing is lost, and waiting calls get their responses when the nodes resume.',
      '- `partition: isolate(payments)` drops the messages. A call without a timeout then waits and holds its thread indefinitely, even after the partition ends.',
    ].join('\n'),
    '## Kinds of fault',
    ...kinds.flatMap(({ properties, required }) => {
      const own = Object.entries(properties).filter(([key]) => !TIME_KEYS.includes(key));
      return [
        `### ${code(own[0][0])}`,
        keysTable({ properties: Object.fromEntries(own), required }),
        'for' in properties ? '' : 'This fault is instantaneous, so it does not accept `for`.',
      ];
    }),
  ];
}

const quantities = () => [
  '## Quantities',
  'Every quantity needs a unit, except for 0 and for shares. Whole numbers and rates accept the suffixes `k` (thousand) and `M` (million), as in `10M` and `6k/s`.',
  'A quantity may also be written as Foretell prints it, as in `5 ms`, `99.9 %` and `1,200/s`, with a unit in words, as in `2 days` and `1000 rps`, or as a sum, as in `1h30m`. ' +
    'The decimal mark is a point. In `erlang(3,200ms)` the comma separates arguments, so there write 3,200 ms with a space or without the comma. `p999` is `p99.9`.',
  ...Object.entries(QUANTITIES).flatMap(([kind, heading]) => [
    `### ${heading}`,
    `Write ${expectedQuantity(kind)}. Units: ${unitsOf(kind).filter(Boolean).map(code).join(', ')}.`,
  ]),
  '## Tables',
  '`empirical`, `trace`, `foretell cache` and the import of load tests read tables in the same way.',
  table(
    ['part', 'what is read'],
    [
      [
        'fields',
        'They are separated by commas, semicolons, tabs or vertical bars, and may be in quotes. A first line such as `sep=;` states the separator.',
      ],
      [
        'header',
        'Case, spaces and underscores do not matter. A title such as `latency_ms` or `size (kB)` states the unit of its column.',
      ],
      [
        'rows',
        'For `empirical` and `trace`, each row is one value. Other numbers could be counts or percentiles, so list their columns, as in `ignore=[threads, retries]`. Row numbers, Unix times, ids, and the latency, status and bytes of a request are exempt. If the title of the chosen column is as vague as `value`, also list the columns whose words differ.',
      ],
      [
        'skipped',
        'Empty rows and repeated headers. Except in load tests, also comments that begin with `#`.',
      ],
      [
        'numbers',
        '`1200.5`, `1.2005E+03`, `1,200.5` and `1 200,5`. The other numbers of the table decide what `1.200` means. If they do not, it is 1.2, or an error in a table with semicolons.',
      ],
      [
        'times',
        'Unix times in any unit, and dates that begin with the year, as in `2026-01-31T12:00:00+01:00`. A date without a zone is in UTC.',
      ],
    ],
  ),
];
