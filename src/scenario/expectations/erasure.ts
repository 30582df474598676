/** `erasure(users) < 5s` bounds the time from an acknowledged delete until the last copy of the record is gone for good. */
import { type Evaluation, evaluation } from '../../analysis/check/evaluation.js';
import { formatBeside, formatCount, formatDuration, formatInstant } from '../../analysis/format.js';
import type { DeleteRecord } from '../../analysis/run-record.js';
import { greatest } from '../../kernel/collect.js';
import { andThen, quantityOf } from '../../language/arguments.js';
import { describe, fail, isSign, ok, readExpression } from '../../language/expression.js';
import { DELETE } from '../../model/operations.js';
import { type Compared, holds } from './holds.js';
import { type Evidence, type ExpectationData, type ExpectationKeyword, wholeGroup } from './keyword.js';

export interface Erasure extends ExpectationData, Compared {
  readonly kind: 'erasure';
  readonly client: string;
}

const EXAMPLE = 'erasure(users) < 5s';

export const erasure: ExpectationKeyword<Erasure> = {
  name: 'erasure',
  about:
    'The longest time from an acknowledged `delete` until the deleted record is erased from every replica, cache, projection, log and queue, as the GDPR requires. A value that comes back counts until it is gone again. Records from before the run count too. The result is inconclusive if a store or a cache never held a deleted record, or if a group that may hold one cannot report its contents.',
  example: EXAMPLE,
  groups: 'clients',
  read(subject) {
    const { rest, text, of: client } = subject;
    const sign = rest.next();
    const comparison = (['<', '<='] as const).find((each) => isSign(sign, each));
    if (comparison === undefined)
      return fail(sign, `< or <= and a deadline, as in ${EXAMPLE}`, describe(sign));
    return (
      wholeGroup(subject, 'a client group') ??
      andThen(readExpression(rest, 0), (limit) =>
        andThen(quantityOf(limit, 'duration', { positive: comparison === '<' }), (bound) =>
          ok({ kind: 'erasure', text, client, comparison, bound }),
        ),
      )
    );
  },
  groupOf: ({ client }) => client,
  misuse: (_, { name, operations }) =>
    operations?.includes(DELETE)
      ? undefined
      : {
          keyword: name,
          expected: `clients that send the operation ${DELETE}`,
          hint: `give ${name} operations: { read: 80%, write: 15%, delete: 5% }`,
        },
  evaluate,
  metric: ({ client, comparison, bound }) => ({
    name: `erasure(${client})`,
    unit: 'duration',
    comparison,
    bound,
    isMaximum: true,
  }),
  // A fault that never ends would keep a copy for ever. The run itself waits for the deadline.
  calmAtEnd: ({ bound }, duration) => Math.min(bound, duration / 4),
  waitsFor: () => undefined,
  summary: 'the longest',
  needs: [],
};

function evaluate(expectation: Erasure, { record }: Evidence): Evaluation {
  const { client, bound } = expectation;
  const { deletes = [], copies = [] } = record.erasures?.find((each) => each.client === client) ?? {};
  const checked = deletes.length;
  const slowest = greatest(deletes, timeOf);
  const value = slowest === undefined ? 0 : timeOf(slowest);
  const open = deletes.filter(({ last }) => last?.isOpen);
  const time = `${open.length > 0 ? 'at least ' : ''}${formatBeside(value, bound, formatDuration)}`;
  if (!holds(expectation, value))
    return evaluation('fail', time, checked, {
      value,
      ...(open.length > 0 && { isLowerBound: true }),
      reason: explain(slowest!),
      at: Math.max(slowest!.last!.from, slowest!.at + bound),
      ...eventsOf(slowest!),
    });
  const unreadable = copies.filter(({ isReadable }) => !isReadable);
  if (unreadable.length > 0) {
    const names = unreadable.map(({ group, model }) => `${group} (${model})`).join(', ');
    const reason = `a copy may remain in ${names}, whose contents cannot be read by key. docs/components/databases.md lists the models and settings that can be checked`;
    return evaluation('inconclusive', 'not checked in every copy', checked, { reason });
  }
  const undecided = greatest(open, ({ at }) => at);
  if (undecided !== undefined)
    return evaluation('inconclusive', time, checked, {
      value,
      reason: `${explain(undecided)}. The deadline had not passed, so lengthen the run or check a shorter deadline`,
      durationNeeded: undecided.at + bound,
    });
  const untested = copies.flatMap(({ group, isTested }) => (isTested ? [] : group));
  if (checked === 0 || untested.length > 0) {
    const where = untested.join(' or ') || 'any node';
    const reason = `no acknowledged delete of ${client} removed a record that ${where} held. Use fewer keys, more reads and writes, or a longer duration`;
    const observed = checked === 0 ? 'nothing was checked' : `never tested in ${where}`;
    // No delete was checked in every copy, so a hunt does not count this run.
    return evaluation('inconclusive', observed, 0, { reason, untested, idle: 'nothing to check' });
  }
  const holders = copies.map(({ group }) => group).join(', ');
  return evaluation('pass', `${time} (${formatCount(checked, 'delete')} from ${holders})`, checked, {
    value,
  });
}

const timeOf = ({ at, last }: DeleteRecord): number => (last?.to ?? at) - at;

/** A value that comes back does so in one step, which a counterexample marks. */
function eventsOf({ key, at, last }: DeleteRecord): Pick<Evaluation, 'steps' | 'onset'> {
  const { node, from, to } = last!;
  const steps = [
    { at, text: `the delete of key ${JSON.stringify(key)} is acknowledged` },
    { at: to, text: `the deleted value is last seen at ${node}` },
  ];
  return { steps, ...(from > at && { onset: { at: from, node } }) };
}

function explain({ key, at, last }: DeleteRecord): string {
  const { node, from, to, isOpen } = last!;
  const held =
    from > at
      ? `the deleted value came back to ${node} at ${formatInstant(from)}, and stayed`
      : `${node} kept the deleted value`;
  const end = `${isOpen ? 'the run ended at ' : ''}${formatInstant(to)}`;
  return `the delete of key ${JSON.stringify(key)} was acknowledged at ${formatInstant(at)}, but ${held} until ${end}`;
}
