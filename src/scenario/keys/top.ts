/** The keys at the top level of a scenario file. */
import { estimable, ruled, settings } from '../../language/setting.js';
import { parseWarmUp } from '../expression/warm-up.js';
import { REGIONS, STACKS } from '../places/keys.js';
import { SHARING } from '../sharing/keys.js';
import { HUNT, VALUES } from './hunt.js';
import { NETWORK } from './network.js';
import { byName, listOf, MODULE_PATH, ref, supported } from './shared.js';

const GUESS = {
  type: 'object',
  properties: { setting: { type: 'string' }, guess: {}, reason: { type: 'string' } },
  required: ['setting', 'reason'],
  additionalProperties: false,
};

const BOUNDED = {
  type: 'object',
  properties: { setting: { type: 'string' }, atLeast: { type: 'integer', minimum: 1 } },
  required: ['setting', 'atLeast'],
  additionalProperties: false,
};

/** Maps the name of each alternative to its settings. */
const ALTERNATIVES = { type: 'object', minProperties: 1, additionalProperties: { type: ['object', 'null'] } };

export const TOP = settings({
  name: estimable({
    kind: 'text',
    expected: 'a title as text',
    optional: true,
    compiles: true,
    doc: 'The title of the scenario. The default is the file name.',
  }),
  question: estimable({
    kind: 'text',
    expected: 'a question as text',
    default: '',
    compiles: true,
    doc: 'The question that this scenario answers.',
  }),
  duration: estimable({
    kind: 'time',
    positive: true,
    optional: true,
    compiles: true,
    doc: 'The end of the measured period, in simulated time. By default, Foretell chooses it: a run lasts until the system has settled, and has recovered from its faults. A hunt then uses 60s. If faults have an `mtbf`, it is the period of the SLO instead, such as 1y, and 30d by default.',
  }),
  continue: estimable({
    kind: 'flag',
    default: true,
    doc: 'Whether a PASS also requires that the expectations keep holding if the load lasts. With false, only the measured period matters, as for a ticket sale.',
  }),
  start: estimable({
    kind: 'choice',
    options: ['warm', 'cold'],
    optional: true,
    compiles: true,
    doc: 'The default of the parameter `start` of all models. With warm, the system is established: caches are full, stores have a leader, and alerts have a healthy history. With cold, it has just been switched on. The default is warm, and cold in hunts.',
  }),
  warmUp: estimable({
    kind: parseWarmUp,
    expected: 'a duration such as 5s, a number of operations such as 1000 operations, or mser-5',
    examples: ['5s', '1000 operations', 'mser-5'],
    default: '0s',
    compiles: true,
    doc: 'The initial period that is excluded from the metrics. With mser-5, the end of the warm-up is detected automatically. If it is left out, Foretell chooses it, unless the file states a duration and either has no statistical bound or asks about the start.',
  }),
  seed: estimable({
    kind: 'custom',
    default: '1',
    schema: { title: 'text or integer', type: ['string', 'number'] },
    compiles: true,
    doc: 'The seed for all random numbers.',
  }),
  runs: estimable({
    kind: 'count',
    min: 1,
    max: 1_000_000,
    optional: true,
    compiles: true,
    doc: 'The number of runs. Each run has a different seed. By default, runs are added until the bounds are decided.',
  }),
  maxEvents: estimable({
    kind: 'count',
    min: 1,
    max: Number.MAX_SAFE_INTEGER,
    default: 250_000_000,
    compiles: true,
    doc: 'The maximum number of simulation events in a run. A run that reaches it stops, and is INCONCLUSIVE unless it has already failed.',
  }),
  effort: estimable({
    kind: 'number',
    min: 0.001,
    max: 1000,
    default: 1,
    doc: 'A factor for the budget of work. A larger budget decides closer bounds and reaches later times. A smaller one ends sooner, and the result says if that has reduced its evidence.',
  }),
  scaleDown: estimable({
    kind: 'count',
    min: 1,
    unlimited: true,
    default: 'unlimited',
    doc: 'The largest factor by which a large system may be scaled down to a cell. With 1, every run has the full size.',
  }),
  plugins: estimable({
    ...ruled(
      'The paths of plugin modules. Each module exports either a family of models or one keyword, such as a distribution, a fault or an expectation.',
      { ...listOf({ type: 'string', pattern: MODULE_PATH }), examples: [['./my-family.js']] },
    ),
    compiles: (all: readonly string[]) => all.length === 0,
  }),
  operations: supported(
    'Declares operation names as reads or writes, for checkers, stores, caches and retries.',
    {
      type: 'object',
      additionalProperties: { enum: ['read', 'write'] },
      examples: [{ view: 'read', upload: 'write' }],
    },
  ),
  keyClasses: supported(
    'Divides the keys into named classes, for example tenants that are slow. A class is a share of the keys, top(N) for the N lowest keys, or rest. The shares must add up to 100%, unless one class is rest.',
    { ...byName({ type: ['string', 'number'] }), examples: [{ down: '2%', slow: '5%', healthy: 'rest' }] },
  ),
  regions: REGIONS,
  stacks: STACKS,
  nodes: supported('The groups of server nodes, keyed by name.', {
    ...byName(ref('nodeGroup')),
    minProperties: 1,
  }),
  network: {
    kind: 'mapping',
    keys: NETWORK,
    doc: 'The default properties of all links, and overrides for specific links.',
  },
  clients: supported('The groups of clients that generate load, keyed by name.', {
    ...byName(ref('clientGroup')),
    minProperties: 0,
  }),
  faults: supported('The faults to inject, and when to inject them.', listOf(ref('fault'))),
  expect: supported(
    'The expectations (assertions), such as SLOs. A run fails if any of them fails.',
    listOf(ref('expectation')),
  ),
  observe: supported(
    'Expectations that are checked and reported, but do not affect the verdict of the run.',
    listOf(ref('expectation')),
  ),
  unknown: supported(
    'The paths of settings whose real values are not known, such as nodes.api.params.cores. Until such a setting has a value, a verdict that would rest on it is inconclusive. An item with the keys `setting` and `atLeast` states the least number of threads or connections that is possible. An item with the keys `setting`, `guess` and `reason` records a guessed value instead. The commands print its reason for as long as the setting has that value.',
    listOf({ anyOf: [{ type: 'string' }, BOUNDED, GUESS] }),
  ),
  report: supported(
    'The charts to draw. The default is all applicable charts. They are written as SVG, and also as PNG with --png.',
    listOf({ type: 'string' }),
  ),
  sweep: ruled(
    'The settings that foretell sweep varies by default. An entry maps a path to a list of values, or maps a name of your choice to named sets of settings (alternatives). A value may contain a range: poisson(100/s..900/s:9) expands to nine rates. For logarithmic steps, write 1..1000:4log. To run a single alternative, use foretell run FILE --set size=small.',
    {
      type: 'object',
      additionalProperties: { anyOf: [...VALUES, ALTERNATIVES] },
      examples: [
        { 'nodes.db.count': [3, 5, 7] },
        { size: { small: { 'nodes.db.count': 3 }, large: { 'nodes.db.count': 7 } } },
      ],
    },
  ),
  hunt: ruled(
    'The settings of foretell hunt, which define what it randomises for each seed. The faults in the file are injected too, unless you pass --set faults=[].',
    (schemaOf) => schemaOf({ kind: 'mapping', keys: HUNT }),
  ),
  ...SHARING,
});
