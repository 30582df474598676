/** The command lines of each campaign. All but the last one of a campaign prepare it. */
import { BUILD, INSTALL_PROGRAMS } from '../support/by-name.mjs';

export const VITEST = 'vitest run --config test/vitest.config.ts';
const FULL = `CAMPAIGN=1 ${VITEST}`;
export const INSTALL_REDIS_LIBRARIES = 'node test/support/install.mjs test/campaigns/redis';
/** `test/support/node-flags.ts` and `test/vitest.config.ts` give the reasons for these flags. */
const NODE_FOR_SHORT_RUNS =
  'node --min-semi-space-size=32 --max-semi-space-size=32 --single-threaded-gc --no-allocation-site-pretenuring --no-turbo-inlining';
const ZOO = 'node test/zoo/zoo.mjs';
const hunt = (file, runs = 10_000) => `node dist/bundle/cli.js hunt scenarios/${file} --runs ${runs}`;

export const CAMPAIGNS = {
  advice: [BUILD, `${FULL} --maxWorkers 1 test/campaigns/advice`],
  agreement: [BUILD, `${FULL} --maxWorkers 1 test/campaigns/agreement`],
  'bad-input': [BUILD, `${FULL} test/campaigns/bad-input`],
  searches: [BUILD, `${FULL} --maxWorkers 1 test/campaigns/searches`],
  collapse: [BUILD, `${FULL} test/experiment/collapse`],
  conformance: ['node test/campaigns/conformance/run.mjs'],
  coverage: [BUILD, 'node test/campaigns/coverage/intervals.mjs'],
  'coverage-stopping': [BUILD, `${FULL} test/campaigns/coverage`],
  'design-events': [BUILD, 'node test/campaigns/metamorphic/design-events.mjs'],
  episodes: [BUILD, `${FULL} test/campaigns/episodes`],
  errata: [BUILD, 'node test/zoo/errata.mjs'],
  established: [BUILD, `${FULL} test/campaigns/metamorphic/established`],
  exhaustive: [BUILD, `${FULL} test/experiment/hunt/exhaustive`],
  cells: [BUILD, 'node test/campaigns/cells/compare.mjs'],
  facts: [BUILD, `${FULL} test/campaigns/facts`],
  fencing: [BUILD, hunt('coordination/fencing-hunt.yaml')],
  'full-size': [BUILD, `${FULL} test/campaigns/full-size`],
  generator: [BUILD, `${FULL} test/generator`],
  'hunt-speed': [BUILD, 'node test/zoo/speed.mjs'],
  log: [BUILD, hunt('streaming/log-hunt.yaml')],
  metamorphic: [BUILD, `${NODE_FOR_SHORT_RUNS} test/campaigns/metamorphic/run.mjs`],
  'node-versions': ['npm run -s compile', 'node test/determinism/node-versions.mjs'],
  packages: [
    'node test/support/install.mjs test/campaigns/packages',
    'npm run -s compile',
    'node test/campaigns/packages/run.mjs',
  ],
  page: [BUILD, `${FULL} test/host/page -t digest`],
  pbft: [BUILD, hunt('consensus/pbft-hunt.yaml', 20_000)],
  postgres: [BUILD, `${FULL} --maxWorkers 1 test/campaigns/postgres`],
  raft: [BUILD, 'node test/zoo/raft.mjs'],
  redis: [
    INSTALL_PROGRAMS,
    INSTALL_REDIS_LIBRARIES,
    BUILD,
    `${FULL} --maxWorkers 1 test/campaigns/redis test/models/caching/redis`,
  ],
  settings: [BUILD, `${FULL} --maxWorkers 1 test/campaigns/settings`],
  'test-cpu': ['node test/campaigns/cpu.mjs'],
  tutorials: [BUILD, `${FULL} test/campaigns/tutorials`],
  verdicts: [BUILD, `${FULL} test/campaigns/verdicts`],
  zoo: [BUILD, ZOO],
  'zoo-exhaustive': [BUILD, 'node test/zoo/exhaustive.mjs'],
};
