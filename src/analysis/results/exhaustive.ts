/** What the exhaustive search of a hunt has covered. */

import { count, list, mark, oneOf, record, type TypeOf, text, texts } from './definition.js';

const bounds = (description: string) =>
  record(description, {
    operations: count('The most operations of clients.'),
    crashes: count('The most crashes.'),
    timeouts: count('The most timers that fire.')
      .nullable()
      .describe('The most timers that fire, or null for any number.'),
    duplicates: count('The most messages that arrive twice.'),
    overtakes: count('The most overtakes.')
      .nullable()
      .describe(
        'The most events that overtake a message on their link, or a sync or a job of their node, or null for any number.',
      ),
    states: count('The states that were visited, after the reductions.'),
  });

export const exhaustive = record('The exhaustive search. Absent if the hunt did not try one.', {
  searches: list(
    'One for the expectations on histories, and one for the invariants.',
    record('A search.', {
      expectations: texts('What it has checked.'),
      finished: list('The largest bounds within which no state has a violation.', bounds('Finished bounds.')),
      unfinished: list(
        'The next bounds, for which the budget did not suffice.',
        bounds('Unfinished bounds.'),
      ),
    }),
  ),
  fixed: list(
    'What the system has, and the search has not varied.',
    oneOf('An input.', ['keys', 'retries', 'clocks', 'random numbers', 'the values of hunt.vary']),
  ).exactOptional(),
  isStated: mark('Present if the file states the bounds.'),
  obstacle: text('Why there was no search.').exactOptional(),
  seed: text('The seed under which the failure that it has found is listed.').exactOptional(),
});

export type ExhaustiveResult = TypeOf<typeof exhaustive>;
