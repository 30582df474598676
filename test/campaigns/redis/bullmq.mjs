/** Each request tries one of the `FEATURES` of BullMQ. A broken guarantee is an unhandled rejection. */
import { setTimeout as sleep } from 'node:timers/promises';
import { FlowProducer, Queue, QueueEvents, Worker } from 'bullmq';

const { FEATURES, REMEDIES } = process.env;
const hasRemedies = REMEDIES === 'true';
const connection = { host: 'cache' };
const quiet = (emitter) => emitter.on('error', () => {});
const check = (holds, problem) => void (holds || Promise.reject(new Error(problem)));

const queue = quiet(new Queue('jobs', { connection }));
const flows = quiet(
  new FlowProducer({ connection: { ...connection, autoResendUnfulfilledCommands: !hasRemedies } }),
);
const events = quiet(new QueueEvents('jobs', { connection, lastEventId: hasRemedies ? '0' : undefined }));

const runs = new Map();
const running = new Set();
const unannounced = new Set();
events.on('added', ({ jobId }) => unannounced.delete(jobId));
events.on('completed', ({ jobId }) => check(!unannounced.has(jobId), 'an event was skipped'));

const features = {
  retries: {
    add: (jobId) => queue.add('retries', {}, { jobId, attempts: 2, backoff: 20 }),
    run({ id }) {
      runs.set(id, (runs.get(id) ?? 0) + 1);
      check(runs.get(id) <= 2, 'a job has run too often');
      throw new Error('try again');
    },
  },
  delays: {
    add: (jobId) => queue.add('delays', Date.now() + 100, { jobId, delay: 100 }),
    run: ({ data }) => check(Date.now() >= data, 'a job has run too early'),
  },
  deduplication: {
    add: (jobId, id) =>
      queue.add('deduplication', id, { jobId, deduplication: { id, keepLastIfActive: true } }),
    async run({ data }) {
      check(!running.has(data), 'two duplicates run at once');
      running.add(data);
      await sleep(200);
      running.delete(data);
    },
  },
  flows: {
    async add() {
      const optional = { name: 'flows', queueName: 'jobs', opts: { ignoreDependencyOnFailure: true } };
      // No worker serves the second child, so the parent keeps waiting.
      const slow = { name: 'slow', queueName: 'other' };
      const { job, children } = await flows.add({
        name: 'parent',
        queueName: 'jobs',
        children: [optional, slow],
      });
      if (await children[0].job.isFailed())
        check(
          (await job.getDependenciesCount()).unprocessed === 1,
          'a parent waits for a child that has failed',
        );
    },
    run: () => Promise.reject(new Error('the optional step has failed')),
  },
  events: {
    async add(jobId) {
      await events.waitUntilReady();
      unannounced.add(jobId);
      await queue.add('events', {}, { jobId });
    },
    run: () => sleep(200),
  },
};

// A stalled job runs again, which scenarios/programs/bullmq.yaml shows.
const options = { connection, concurrency: 8, skipStalledCheck: true };
quiet(new Worker('jobs', async (job) => features[job.name]?.run(job), options));

export async function fetch(request) {
  const names = FEATURES.split('+');
  const { add } = features[names[Math.floor(Math.random() * names.length)]];
  const id = crypto.randomUUID();
  await add(id, new URL(request.url).pathname);
  return Response.json(id);
}
