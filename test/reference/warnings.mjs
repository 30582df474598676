/** The reference page of warnings, from their catalogue and from the definition of a result. */
import { WARNINGS, warningText } from '../../dist/src/analysis/warnings.js';
import { code, plain, sentence, table } from './markdown.mjs';
import { schema } from './schema.mjs';

const LONGER = 'Use the `duration` that the output suggests.';
const CAPACITY = 'Add capacity at the named resource, or reduce the load.';

/** What to do about each kind or field that the result defines. Null means that it is never printed as a warning. */
const ACTIONS = {
  expectation: null,
  steady: null,
  changing: null,
  violation: 'Replay the seed, and read the counterexample.',
  'growing backlog': CAPACITY,
  growing: CAPACITY,
  exempt: 'Add an expectation for that key class if its delay matters.',
  drift: CAPACITY,
  'wandering queue': CAPACITY,
  'deferred work': LONGER,
  'remaining load': 'Use the `duration` that the output suggests, or `continue: false`.',
  'remaining plan': 'Raise `effort`, shorten the plan, or use `continue: false`.',
  'unreached timer': 'Use the `duration` that the output suggests, or `continue: false`.',
  'inexact start': 'Use the `duration` that the output suggests, or set `hitRatio` if you know it.',
  'lucky placement': 'Use the number of runs that the output suggests.',
  'too short': LONGER,
  'rare episode': LONGER,
  'lasting episode': 'Limit the redeliveries, the retries or the time of that work.',
  'near collapse': 'Lower the load, or limit the retries.',
  leak: LONGER,
  'crash loop': LONGER,
  resizing: LONGER,
  'dormant defect': LONGER,
  'moving sessions': LONGER,
  'no receiver': 'Check the keys of both client groups.',
  'blocked job': 'Increase `duration`, or let the job wait longer at each attempt.',
  'unmeasured clients': 'Shorten `warmUp`, or lengthen `duration`.',
  pending: 'Add machines, or lower the requests of the nodes.',
  overcommitted: 'Raise the memory requests to what the nodes use.',
  'no success': 'Check the error, the names of the operations and the timeout.',
  'idle fault': 'Move the fault to a time and a node with work.',
  'warm-up': 'Increase `duration`, or state `warmUp` as a time.',
  aborted: 'Correct the error that the output names.',
  guard:
    'Shorten the run, simulate a part of the load, or state the limit that the real system has. See [guards](../explanation/verdicts.md#guards).',
  stopped: 'Remove the cause that the output names.',
  lost: 'Report the error with the scenario and the seed.',
  'unstated facts': 'State the real value of each [fact](../explanation/defaults.md#unstated-facts).',
  'inputs incomplete': 'Repeat the command, and let it finish.',
  interrupted: 'Repeat the command, and let it finish.',
  shortened: 'Repeat the command, and let it finish.',
  'other version':
    'Repeat the hunt that found the failure, or replay the file with the version that wrote it.',
  dilution: 'Add `in every` to the bound.',
  sqlErrors: 'Correct the statement or the schema, unless the program expects the error.',
  uncontrolled: 'Remove the named source of nondeterminism.',
  notRepeated: 'Find the first difference with `foretell determinism`.',
};

export function warningsPage() {
  const result = schema.$defs.result.properties;
  const { dilution } = resolved(result.expectations.items).properties;
  const { reasons, steadiness, sqlErrors, uncontrolled, notRepeated } = result;
  const exempt = formsOf(steadiness)[0].properties.exempt.items;
  return [
    '# Warnings',
    'This page lists everything that `foretell run` can print as a warning. Scripts should read the kinds and values in the [JSON result](results.md), because the wording may change.',
    '## Warnings that do not affect the verdict',
    'Each element of `warnings` has a `kind`, a `text` and the values below. A name that ends in `_s` is in seconds.',
    table(
      ['Kind', 'Meaning', 'Example', 'Values'],
      Object.entries(WARNINGS).map(([kind, { about, example }]) => [
        code(kind),
        plain(about),
        plain(`${warningText({ kind, ...example })}.`),
        Object.keys(example).map(code).join(', '),
      ]),
    ),
    '## Reasons for the verdict',
    'Each element of `reasons` prevents a pass. Those that the headline does not state are printed as warnings.',
    actionTable('Kind', kindsOf(resolved(reasons).items)),
    '## Steady state',
    'These are the kinds of `steadiness` and of `steadiness.exempt`.',
    actionTable('Kind', [steadiness, exempt].flatMap(kindsOf)),
    '## Other fields',
    'The first field belongs to an expectation, and the others to the result.',
    actionTable('Field', Object.entries({ dilution, sqlErrors, uncontrolled, notRepeated })),
  ];
}

const resolved = (type) => schema.$defs[type.$ref?.replace('#/$defs/', '')] ?? type;
const formsOf = (type) => resolved(type).anyOf ?? resolved(type).oneOf ?? [resolved(type)];
const kindsOf = (type) => formsOf(type).map((form) => [form.properties.kind.const, form]);

function actionTable(title, entries) {
  const rows = entries.flatMap(([name, { description }]) => {
    if (!(name in ACTIONS))
      throw new Error(`State what to do about "${name}" in test/reference/warnings.mjs`);
    return ACTIONS[name] === null ? [] : [[code(name), sentence(description), ACTIONS[name]]];
  });
  return table([title, 'Meaning', 'What to do'], rows);
}
