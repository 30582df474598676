/**
 * Tests the path from traces to predictions and remedies on real programs: nginx, Node.js, Redis and PostgreSQL.
 *
 *     npm run bench -- stack                   all stages that have no valid result yet; about 23 minutes
 *     npm run bench -- stack record            records traces at a low load
 *     npm run bench -- stack predict [NAME…]   imports them and writes down the predictions
 *     npm run bench -- stack measure [NAME…]   measures the experiments and their remedies
 *     npm run bench -- stack report            prints the tables, draws the chart and updates the documentation
 *
 *     --results FOLDER   keeps the results there instead of in bench/stack/results
 *     --because TEXT     the mechanism that was corrected; a prediction after its measurement needs it
 *     --brief            only shows that the stages work: it repeats nothing, and accepts a busy machine
 */
import { resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { EXIT, UsageError } from '../src/host/cli/exit.js';
import { CAPACITY, EXPERIMENTS } from './stack/experiments.js';
import { measure, record } from './stack/measure.js';
import { predict } from './stack/predict.js';
import { report } from './stack/report.js';
import { PUBLISHED, Results } from './stack/results.js';
import { System } from './stack/system.js';

const STAGES = ['record', 'predict', 'measure', 'report'];
const NAMES = [CAPACITY, ...EXPERIMENTS].map(({ name }) => name);

async function main(): Promise<number> {
  const { values, positionals } = parseArgs({
    options: { results: { type: 'string' }, because: { type: 'string' }, brief: { type: 'boolean' } },
    allowPositionals: true,
  });
  const [stage, ...given] = positionals;
  if ((stage !== undefined && !STAGES.includes(stage)) || given.some((name) => !NAMES.includes(name)))
    throw new UsageError(`Expected one of ${STAGES.join(', ')}, and then any of ${NAMES.join(', ')}.`);
  const { brief = false, because } = values;
  const results = new Results(resolve(values.results ?? (brief ? 'out/stack-brief' : PUBLISHED)));
  if (brief && results.folder === PUBLISHED)
    throw new UsageError('The results of --brief are not published.');
  const names = given.length > 0 ? given : NAMES;
  const runs = (name: string) => stage === undefined || stage === name;
  const system = runs('record') || runs('measure') ? await System.create() : undefined;
  const recording = () => results.read('recording');
  const isRecorded = () => recording().at !== undefined && (brief || recording().invalid === undefined);

  if (stage === 'record' || (stage === undefined && !isRecorded())) await record(system!, results, brief);
  if (runs('predict')) {
    if (!isRecorded())
      throw new UsageError('There is no valid recording. Run the stage record on an idle machine.');
    const isDue = (name: string) =>
      !results.isMeasured(name) && (results.read('first')[name]?.at ?? '') < recording().at!;
    const due = stage === 'predict' ? names : names.filter(isDue);
    if (due.length > 0) predict(results, due, because);
  }
  if (runs('measure')) await measure(system!, results, names, brief);
  await system?.stop();
  if (runs('report')) await report(results);
  const isInvalid = Object.values(results.read('measured')).some(({ invalid }) => invalid !== undefined);
  return runs('measure') && isInvalid ? EXIT.inconclusive : EXIT.pass;
}

// The programs that are still running stop when this process ends.
process.exit(
  await main().catch((error) => {
    if (!(error instanceof UsageError)) throw error;
    console.error(error.message);
    return EXIT.usage;
  }),
);
