/** Expectations about the messages of a broker or a group of consumers: loss, duplicates, order and lag. */

import {
  andThen,
  type Cursor,
  didYouMean,
  type ExpectationData,
  type ExpectationKeyword,
  fail,
  type Group,
  type Groups,
  ok,
  oneOf,
  quantityOf,
  type Read,
  readExpression,
  type Subject,
  withoutBound,
} from '../../../src/plugin.js';
import { describe, isSign, namesOf, readWithin } from '../../../src/plugin-private.js';
import { brokerTrait, pullerTrait } from '../contract.js';
import {
  type DeliveryCheckOptions,
  type DeliveryName,
  evaluateDelivery,
  ofKeyClass,
} from './check-delivery.js';
import { evaluateLag, type LagCheckOptions } from './check-lag.js';
import { deliveries } from './observer.js';

export interface DeliveryExpectation extends ExpectationData, DeliveryCheckOptions {
  readonly kind: DeliveryName;
}

export interface Lag extends ExpectationData, LagCheckOptions {
  readonly kind: 'lag';
}

const SUBJECT = 'a broker or a group of its consumers';
const SHARED = {
  groups: 'nodes',
  groupOf: ({ group }: DeliveryCheckOptions) => group,
  misuse,
  needs: [deliveries],
} as const;

/** `orders.gold` selects the messages whose keys are in the class `gold`. */
const selected = ({ of, part }: Subject) => ({ group: of, ...(part !== undefined && { keyClass: part }) });

/** The longest lag is always the lag of the worst key, so the suffix `worst-key` only adds the key to the result. */
function selectedForLag(subject: Subject) {
  const words = subject.part?.split('.') ?? [];
  if (words.pop() !== 'worst-key') return selected(subject);
  return { ...selected({ ...subject, part: words.join('.') || undefined }), namesKey: true as const };
}

const expectation = (
  name: DeliveryName,
  clauses: readonly Clause[],
  about: string,
): ExpectationKeyword<DeliveryExpectation> => ({
  ...SHARED,
  name,
  about,
  example: `${name}(orders)`,
  read: (subject) =>
    andThen(readClauses(subject.rest, clauses), (read) =>
      ok({ kind: name, text: subject.text, ...selected(subject), ...read }),
    ),
  evaluate: (options, { record, scenario }) =>
    evaluateDelivery(name, options, ofKeyClass(options, record, scenario)),
  summary: 'one run',
  ...(name === 'no-duplicates' && { countsWrites: true }),
  needsSharedKeys: name === 'in-order',
  // Add a margin of 25 %, because messages that a fault has delayed arrive after the fault has ended.
  calmAtEnd: ({ within }) => within && 1.25 * within,
});

export const DELIVERY_EXPECTATIONS = [
  expectation(
    'at-least-once',
    ['from GROUP', 'unless dropped', 'within DURATION'],
    'Every message that the broker confirmed is acknowledged, dead-lettered or still queued. The argument is a broker or a group of its consumers. In all expectations about messages, it may be followed by a class of keys, as in `orders.gold`. The clause `unless dropped` allows messages to expire or to be dropped on overflow. The clause `within 5s` limits how long a message may wait after the last fault has ended. The clause `from db` requires every write to the group db to produce a message.',
  ),
  expectation('at-most-once', [], 'The consumers receive no message twice.'),
  expectation(
    'no-duplicates',
    [],
    'No message is processed twice. A message counts as processed twice if two of its deliveries both write to another group. If the consumer makes no writes, two acknowledgements count instead. A write that is repeated within one delivery, by a retry whose idempotency key is missing or unknown, also counts.',
  ),
  expectation(
    'duplicates-flagged',
    [],
    'A message that the broker delivers again is flagged as redelivered.',
  ),
  expectation(
    'in-order',
    ['from GROUP'],
    'The messages of each key are acknowledged in the order in which they were published.',
  ),
];

export const lag: ExpectationKeyword<Lag> = {
  ...SHARED,
  name: 'lag',
  about:
    'The longest time from a publish to its acknowledgement. The form `lag(orders.gold)` selects a class of keys, and `lag(orders.worst-key)` also names the key with the longest lag. A dropped, lost or dead-lettered message has infinite lag. With the clause `unless dropped`, only a lost message has infinite lag. The clause `outside faults` ignores messages that waited during a fault. The clause `within 1min` applies the bound only from one minute after the last fault. The clause `from db` measures lag from the write to the group db. The clause `in every 1min` does not change the verdict, but adds when the longest lag began. Hunts ignore this expectation.',
  example: 'lag(billing) < 5s',
  read: (subject) =>
    andThen(readLimit(subject.rest), (limit) =>
      andThen(
        readClauses(subject.rest, ['from GROUP', 'outside faults', 'unless dropped', 'within DURATION']),
        (read) =>
          ok({
            kind: 'lag',
            text: subject.text,
            ...selectedForLag(subject),
            ...limit,
            ...read,
            ...(subject.window && { window: subject.window }),
          }),
      ),
    ),
  misuse: (options, group, groups) => ofStore(group) ?? misuse(options, group, groups),
  evaluate: (options, { record, scenario }) =>
    evaluateLag(
      options,
      { ...ofKeyClass(options, record, scenario), ...(record.isPast && { endedAt: scenario.duration }) },
      scenario.warmUp,
    ),
  metric: ({ text, limit, inclusive, namesKey, keyClass, source, outsideFaults, within }) => ({
    name: withoutBound(text),
    unit: 'duration',
    comparison: inclusive ? '<=' : '<',
    bound: limit,
    isMaximum: true,
    ...(namesKey && { namesKey }),
    ...((keyClass ?? source) === undefined && {
      series: { name: 'done', statistic: 'max', outsideFaults, within },
    }),
  }),
  summary: 'the longest',
  isPerformance: true,
};

function readLimit(rest: Cursor): Read<Pick<Lag, 'limit' | 'inclusive'>> {
  const sign = rest.next();
  const inclusive = isSign(sign, '<=');
  if (!inclusive && !isSign(sign, '<'))
    return fail(sign, `< or <= and a duration, as in ${lag.example}`, describe(sign));
  return andThen(readExpression(rest, 0), (time) => {
    const limit = quantityOf(time, 'duration');
    if (limit.ok) return ok({ limit: limit.value, inclusive });
    const { expected, received } = limit.problem;
    const hint = `lag is a time; for a number of messages, write backlog(GROUP) ${sign.text} ${received}`;
    return /^\d+$/.test(received) ? fail(time, expected, received, hint) : limit;
  });
}

type Clause = 'from GROUP' | 'within DURATION' | 'unless dropped' | 'outside faults';
type Clauses = Pick<Lag, 'source' | 'within' | 'unlessDropped' | 'outsideFaults'>;

/** Reads clauses in any order, each at most once. */
function readClauses(rest: Cursor, allowed: readonly Clause[]): Read<Clauses> {
  const keyword = rest.peek();
  if (keyword.kind !== 'word' || allowed.length === 0) return ok({});
  const firsts = allowed.map((each) => each.split(' ')[0]!);
  const clause = allowed[firsts.indexOf(keyword.text)];
  if (clause === undefined)
    return fail(keyword, oneOf([...allowed, 'the end']), describe(keyword), didYouMean(keyword.text, firsts));
  const others = allowed.filter((each) => each !== clause);
  return andThen(readClause(rest, clause), (one) =>
    andThen(readClauses(rest, others), (more) => ok({ ...one, ...more })),
  );
}

function readClause(rest: Cursor, clause: Clause): Read<Clauses> {
  if (clause === 'within DURATION') return andThen(readWithin(rest, 'within 5s'), (within) => ok({ within }));
  const first = rest.next();
  const second = rest.next();
  if (clause === 'from GROUP' && second.kind === 'word') return ok({ source: second.text });
  if (`${first.text} ${second.text}` !== clause) return fail(second, clause, describe(second));
  return ok(clause === 'unless dropped' ? { unlessDropped: true } : { outsideFaults: true });
}

/** `lag` is the lag of a broker's consumers, which is easily confused with the lag of a store's replicas. */
const ofStore = ({ name, model }: Group) =>
  model?.measures?.['replication-lag'] && {
    keyword: name,
    expected: SUBJECT,
    hint: `for the lag of the replicas of ${name}, write p99(${name}.replication-lag) < 1s`,
  };

function misuse({ source }: DeliveryCheckOptions, { name, model }: Group, groups: Groups) {
  const nodes = namesOf(groups, 'nodes');
  if (source !== undefined && !nodes.includes(source))
    return { keyword: source, expected: `a node group: ${oneOf(nodes)}`, hint: didYouMean(source, nodes) };
  const isBroker = ({ model }: Group) => model === undefined || brokerTrait.of(model) !== undefined;
  const brokers = nodes.filter((each) => isBroker(groups.get(each)!));
  const names = (from: string, to: string) => groups.get(from)!.named?.()?.includes(to) ?? true;
  // A group that only publishes to a broker also names it.
  const pulls = (broker: string) => pullerTrait.of(model) !== undefined && names(name, broker);
  if (brokers.some((each) => each === name || names(each, name) || pulls(each))) return undefined;
  return {
    keyword: name,
    expected: SUBJECT,
    hint:
      brokers.length === 0
        ? 'add a node group with a broker model, such as messaging/queue'
        : `no broker delivers to ${name} directly; use ${oneOf(brokers)}`,
  };
}
