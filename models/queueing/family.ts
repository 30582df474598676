/** The family `queueing`: the stations, sources and dispatchers of queueing theory. */
import { defineFamily } from '../../src/plugin.js';
import { dispatcher } from './dispatcher.js';
import { forkJoin } from './fork-join.js';
import { source } from './source.js';
import { station } from './station.js';

export const queueing = defineFamily({
  name: 'queueing',
  models: [station, source, dispatcher, forkJoin],
});
