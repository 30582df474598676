/** The questions of the corpus, as paths of the form `TOPIC/NAME.yaml`. */
import { readFileSync } from 'node:fs';
import { relative } from 'node:path';
import { filesIn, ROOT } from '../support/repository.js';

export const CORPUS = `${ROOT}test/corpus/`;

export const FILES = filesIn('test/corpus')
  .map((path) => relative('test/corpus', path))
  .sort();

export const QUESTIONS = FILES.filter((path) => /^[a-z]+\/[a-z-]+\.yaml$/.test(path));

/** Only these cheap questions run outside campaigns. */
export const SAMPLE = [
  'availability/restarts-of-fan-out-shards.yaml',
  'bandwidth/size-needs-a-price.yaml',
  'caching/catalog.yaml',
  'consensus/slow-disk-sync.yaml',
  'coordination/region-loss-cron.yaml',
  'databases/read-replicas.yaml',
  'defaults/cache-without-keys.yaml',
  'defaults/slow-answers.yaml',
  'hunts/election.yaml',
  'messaging/invoices.yaml',
  'messaging/short-visibility-timeout.yaml',
  'queueing/call-centre.yaml',
  'queueing/fan-out-tail.yaml',
  'regions/remote-database.yaml',
  'releases/recreate.yaml',
  'replication/quorums-without-overlap.yaml',
  'scaling/cpu-throttling.yaml',
  'services/payment-retries.yaml',
  'services/rare-caller-meets-slow-backend.yaml',
  'streaming/clicks.yaml',
  'traffic/rate-limit.yaml',
  'verdicts/idle-system-without-clients.yaml',
];

export const textOf = (path: string): string => readFileSync(CORPUS + path, 'utf8');

export const headerOf = (path: string, key: string): string | undefined =>
  new RegExp(`^# ${key}: (.*)$`, 'm').exec(textOf(path))?.[1]?.trim();
