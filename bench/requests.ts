/**
 * The events and the allocated bytes of one request on the general engine. Unlike times, they do not depend on the load of the machine.
 *
 *     npm run bench -- requests [FILE [PATH=VALUE ...]]
 *
 * The flag makes V8 optimise at the same points in every process. The command prints one line of JSON for each file.
 */
import { GCProfiler, getHeapStatistics } from 'node:v8';
import { simulate } from '../src/experiment/run/simulate.js';
import { metricsOfRun } from '../src/experiment/run/summary.js';
import { goodputOf, totalOf } from '../src/experiment/verdict/statistics/goodput.js';
import { settingsOf } from '../src/host/cli/settings.js';
import { loadScenario } from '../src/host/files/scenario-file.js';
import { sumOf } from '../src/kernel/collect.js';

const FILES = ['scenarios/services/orders.yaml', 'scenarios/designs/web-stack.yaml'];
/** Unoptimised code allocates more, so runs with this many events come first. */
const WARM_UP_EVENTS = 1_000_000;

async function measure(file: string, settings: readonly string[]) {
  const { scenario, models } = await loadScenario(file, settingsOf(settings));
  const run = () =>
    simulate(scenario, models, { seed: '1', engine: 'general', histories: 'needed', isShown: false }).record;
  for (let events = 0; events < WARM_UP_EVENTS;) events += run().events;
  const profiler = new GCProfiler();
  profiler.start();
  const before = getHeapStatistics().used_heap_size;
  const record = run();
  const kept = getHeapStatistics().used_heap_size - before;
  const freed = sumOf(
    profiler.stop().statistics,
    ({ beforeGC, afterGC }) => beforeGC.heapStatistics.usedHeapSize - afterGC.heapStatistics.usedHeapSize,
  );
  const { duration, warmUp } = scenario;
  const requests =
    (totalOf(goodputOf(metricsOfRun(scenario, record), []), 'offered') * duration) / (duration - warmUp);
  return {
    file,
    events: Number((record.events / requests).toFixed(2)),
    bytes: Math.round((kept + freed) / requests),
  };
}

const [given, ...settings] = process.argv.slice(2);
for (const file of given === undefined ? FILES : [given])
  console.log(JSON.stringify(await measure(file, settings)));
