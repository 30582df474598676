/**
 * Tests the path from traces to predictions and remedies on real programs: nginx, Node.js, Redis and PostgreSQL.
 *
 *     npm run bench -- stack                   all stages that have no valid result yet; about 23 minutes
 *     npm run bench -- stack record            records traces at a low load
 *     npm run bench -- stack predict [NAME…]   imports them and writes down the predictions
 *     npm run bench -- stack measure [NAME…]   measures the experiments and their remedies
 *     npm run bench -- stack report            prints the tables, draws the chart and updates the documentation
 *
 *     --study NAME       changes (the default), failure-modes (25 minutes) or cpu (15 minutes); only changes takes names
 *     --results FOLDER   keeps the results there instead of in bench/stack/results
 *     --because TEXT     the mechanism that was corrected; a prediction after its measurement needs it
 *     --brief            only shows that the stages work: it repeats nothing, and accepts a busy machine
 */
import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { EXIT, UsageError } from '../src/host/cli/exit.js';
import { measureCpu, predictCpu, recordCpu } from './stack/cpu.js';
import { CAPACITY, EXPERIMENTS } from './stack/experiments.js';
import { measureFailureModes, predictFailureModes } from './stack/failure-modes.js';
import { measure, record } from './stack/measure.js';
import { predict } from './stack/predict.js';
import { report } from './stack/report.js';
import { PUBLISHED, Results } from './stack/results.js';
import { System } from './stack/system.js';

interface Request {
  readonly stage: string | undefined;
  readonly runs: (stage: string) => boolean;
  readonly names: readonly string[];
  readonly brief: boolean;
  readonly because: string | undefined;
}

const STUDIES: Readonly<Record<string, typeof changes>> = { changes, 'failure-modes': failureModes, cpu };
const STAGES = ['record', 'predict', 'measure', 'report'];
const NAMES = [CAPACITY, ...EXPERIMENTS].map(({ name }) => name);

async function main(): Promise<number> {
  const { values, positionals } = parseArgs({
    options: {
      study: { type: 'string', default: 'changes' },
      results: { type: 'string' },
      because: { type: 'string' },
      brief: { type: 'boolean' },
    },
    allowPositionals: true,
  });
  const [stage, ...given] = positionals;
  if ((stage !== undefined && !STAGES.includes(stage)) || given.some((name) => !NAMES.includes(name)))
    throw new UsageError(`Expected one of ${STAGES.join(', ')}, and then any of ${NAMES.join(', ')}.`);
  const { brief = false, because } = values;
  const results = new Results(resolve(values.results ?? (brief ? 'out/stack-brief' : PUBLISHED)));
  if (brief && results.folder === PUBLISHED)
    throw new UsageError('The results of --brief are not published.');
  const study = STUDIES[values.study];
  if (study === undefined) throw new UsageError(`Expected a study among ${Object.keys(STUDIES).join(', ')}.`);
  const runs = (name: string) => stage === undefined || stage === name;
  const own = await study(results, { stage, runs, names: given.length > 0 ? given : NAMES, brief, because });
  if (runs('report')) await report(results);
  const isInvalid = Object.values(own.read('measured')).some(({ invalid }) => invalid !== undefined);
  return runs('measure') && isInvalid ? EXIT.inconclusive : EXIT.pass;
}

function isRecorded(results: Results, { brief }: Request): boolean {
  const { at, invalid } = results.read('recording');
  return at !== undefined && (brief || invalid === undefined);
}

const records = (results: Results, request: Request) =>
  request.stage === 'record' || (request.stage === undefined && !isRecorded(results, request));

function requireRecording(results: Results, request: Request): void {
  if (request.runs('predict') && !isRecorded(results, request))
    throw new UsageError('There is no valid recording. Run the stage record on an idle machine.');
}

/** Whether a study that makes all its predictions at once makes them now. */
function predicts(results: Results, { stage }: Request): boolean {
  const isMissing = Object.keys(results.read('first')).length === 0;
  if (isMissing && stage === 'measure') throw new UsageError('Predict before you measure.');
  return stage === 'predict' || (stage === undefined && isMissing);
}

async function changes(results: Results, request: Request): Promise<Results> {
  const { stage, runs, names, brief, because } = request;
  const system = runs('record') || runs('measure') ? await System.create() : undefined;
  if (records(results, request)) await record(system!, results, brief);
  requireRecording(results, request);
  const isDue = (name: string) =>
    !results.isMeasured(name) && (results.read('first')[name]?.at ?? '') < results.read('recording').at!;
  const due = stage === 'predict' ? names : names.filter(isDue);
  if (runs('predict') && due.length > 0) predict(results, due, because);
  if (runs('measure')) await measure(system!, results, names, brief);
  await system?.stop();
  return results;
}

/** Uses the scenario that the study of changes has imported. */
async function failureModes(all: Results, request: Request): Promise<Results> {
  const results = all.of('failure-modes');
  if (!existsSync(all.imported))
    throw new UsageError('Run the stages record and predict without --study first.');
  if (predicts(results, request)) predictFailureModes(results, all.imported, request.because);
  if (request.runs('measure')) await measureFailureModes(results, request.brief);
  return results;
}

async function cpu(all: Results, request: Request): Promise<Results> {
  const { runs, brief, because } = request;
  const results = all.of('cpu');
  const system = runs('record') || runs('measure') ? await System.create(true) : undefined;
  if (records(results, request)) await recordCpu(system!, results, brief);
  requireRecording(results, request);
  if (predicts(results, request)) predictCpu(results, because);
  if (runs('measure')) await measureCpu(system!, results, brief);
  await system?.stop();
  return results;
}

// The programs that are still running stop when this process ends.
process.exit(
  await main().catch((error) => {
    if (!(error instanceof UsageError)) throw error;
    console.error(error.message);
    return EXIT.usage;
  }),
);
