/** A queue that nothing consumes gets a warning. */
import { expect, test } from 'vitest';
import { trackFamilyNotes } from '../../../src/experiment/evaluate/family-notes.js';
import { scenarioWith, service } from '../../sim/spans/followed.js';

const queue = (params: object = {}) => ({ model: 'messaging/queue', params });
const notesOf = (queues: object) =>
  trackFamilyNotes(scenarioWith({ a: service(['publish q']), w: service(['wait 1ms']), ...queues })).notes();

test('a queue without consumers gets a warning, unless it holds dead letters', () => {
  expect(notesOf({ q: queue() })).toEqual([
    { text: expect.stringContaining('The queue q has no consumers') },
  ]);
  expect(notesOf({ q: queue({ subscribers: 'w' }) })).toEqual([]);
  expect(notesOf({ q: queue({ consumers: 'w', deadLetters: 'dead' }), dead: queue() })).toEqual([]);
});
