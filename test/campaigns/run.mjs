/**
 * Runs a check that is too long for the test suite. CONTRIBUTING.md describes each of them.
 *
 *     npm run campaign -- NAME [ARGUMENTS]
 */
import { BUILD, INSTALL_PROGRAMS, runByName } from '../support/by-name.mjs';

const VITEST = 'CAMPAIGN=1 vitest run --config test/vitest.config.ts';
const INSTALL_REDIS_LIBRARIES = 'node test/support/install.mjs test/campaigns/redis';
/** `test/support/node-flags.ts` and `test/vitest.config.ts` give the reasons for these flags. */
const NODE_FOR_SHORT_RUNS =
  'node --min-semi-space-size=32 --max-semi-space-size=32 --single-threaded-gc --no-allocation-site-pretenuring --no-turbo-inlining';
const ZOO = 'node test/zoo/zoo.mjs';
const hunt = (file, runs = 10_000) => `node dist/bundle/cli.js hunt scenarios/${file} --runs ${runs}`;

const CAMPAIGNS = {
  advice: [BUILD, `${VITEST} --maxWorkers 1 test/campaigns/advice`],
  agreement: [BUILD, `${VITEST} --maxWorkers 1 test/campaigns/agreement`],
  'bad-input': [BUILD, `${VITEST} test/campaigns/bad-input`],
  collapse: [BUILD, `${VITEST} test/experiment/collapse`],
  conformance: ['node test/campaigns/conformance/run.mjs'],
  coverage: [BUILD, 'node test/campaigns/coverage/intervals.mjs'],
  'coverage-stopping': [BUILD, `${VITEST} test/campaigns/coverage`],
  'design-events': [BUILD, 'node test/campaigns/metamorphic/design-events.mjs'],
  errata: [BUILD, 'node test/zoo/errata.mjs'],
  fencing: [BUILD, hunt('coordination/fencing-hunt.yaml')],
  full: [
    INSTALL_PROGRAMS,
    INSTALL_REDIS_LIBRARIES,
    BUILD,
    `${ZOO} --campaigns 1`,
    `${ZOO} --clean 300`,
    'vitest run --config test/campaigns/vitest.config.ts --maxWorkers 2',
  ],
  'full-size': [BUILD, `${VITEST} test/campaigns/full-size`],
  generator: [BUILD, `${VITEST} test/generator`],
  'hunt-speed': [BUILD, 'node test/zoo/speed.mjs'],
  log: [BUILD, hunt('streaming/log-hunt.yaml')],
  metamorphic: [BUILD, `${NODE_FOR_SHORT_RUNS} test/campaigns/metamorphic/run.mjs`],
  'node-versions': ['npm run -s compile', 'node test/determinism/node-versions.mjs'],
  packages: [
    'node test/support/install.mjs test/campaigns/packages',
    'npm run -s compile',
    'node test/campaigns/packages/run.mjs',
  ],
  page: [BUILD, `${VITEST} test/host/page -t digest`],
  pbft: [BUILD, hunt('consensus/pbft-hunt.yaml', 20_000)],
  postgres: [BUILD, `${VITEST} --maxWorkers 1 test/campaigns/postgres`],
  raft: [BUILD, 'node test/zoo/raft.mjs'],
  redis: [
    INSTALL_PROGRAMS,
    INSTALL_REDIS_LIBRARIES,
    BUILD,
    `${VITEST} --maxWorkers 1 test/campaigns/redis test/models/caching/redis`,
  ],
  settings: [BUILD, `${VITEST} --maxWorkers 1 test/campaigns/settings`],
  'test-cpu': ['node test/campaigns/cpu.mjs'],
  tutorials: [BUILD, `${VITEST} test/campaigns/tutorials`],
  verdicts: [BUILD, `${VITEST} test/campaigns/verdicts`],
  zoo: [BUILD, ZOO],
};

const [name, ...args] = process.argv.slice(2);
process.exitCode = runByName(CAMPAIGNS, name, args);
