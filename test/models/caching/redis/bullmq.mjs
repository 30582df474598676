/** Uses the features of BullMQ, and prints results that do not depend on timing. `REDIS` has the options of ioredis. */
import { FlowProducer, Queue, QueueEvents, Worker } from 'bullmq';

const connection = JSON.parse(process.env.REDIS);
const sleep = (ms) => new Promise((resolve) => setTimeout(resolve, ms));

/** Prints the result of `use`, and the events of the queue. `work(count, …)` runs a worker until that many jobs have ended. */
async function feature(name, use) {
  const queue = new Queue(name, { connection });
  const events = new QueueEvents(name, { connection, lastEventId: '0' });
  const seen = [];
  for (const event of ['active', 'progress', 'completed', 'failed', 'stalled', 'deduplicated', 'duplicated'])
    events.on(event, ({ jobId }) => seen.push(`${event} ${jobId.replace(/\d{13}/, 'TIME')}`));
  const work = async (count, processor = async (job) => job.data, options = {}) => {
    const worker = new Worker(name, processor, { connection, ...options });
    while (seen.filter((event) => /^(completed|failed)/.test(event)).length < count) await sleep(10);
    await worker.close();
  };
  console.log(name, JSON.stringify([await use(queue, work), seen, await queue.getJobCounts()]));
  await queue.obliterate({ force: true });
  await Promise.all([queue.close(), events.close()]);
}

await feature('order', async (queue, work) => {
  const options = [{ priority: 9 }, { priority: 2 }, {}, { lifo: true }, { priority: 20, delay: 100 }];
  const jobs = await queue.addBulk(options.map((opts) => ({ name: 'job', data: { text: 'é€' }, opts })));
  await jobs[0].changePriority({ priority: 1 });
  const state = await jobs[2].getState();
  await work(5, undefined, { limiter: { max: 2, duration: 50 } });
  return [state, (await queue.getJob('1')).returnvalue];
});

await feature('retries', async (queue, work) => {
  await queue.add('job', {}, { attempts: 3, backoff: { type: 'exponential', delay: 20 } });
  await work(1, async (job) => {
    await job.log(`attempt ${job.attemptsMade}`);
    await job.updateProgress(50);
    throw new Error('no');
  });
  const { attemptsMade, failedReason, opts } = await queue.getJob('1');
  await queue.retryJobs();
  await work(2);
  return [attemptsMade, failedReason, opts.backoff.delay, await queue.getJobLogs('1')];
});

await feature('deduplication', async (queue, work) => {
  for (const options of [{ jobId: 'a' }, { deduplication: { id: 'b' }, removeOnComplete: true }])
    for (const data of [1, 2]) await queue.add('job', data, options);
  await work(2);
  return (await queue.getCompleted()).map(({ data }) => data);
});

await feature('flows', async (queue, work) => {
  const flows = new FlowProducer({ connection });
  const node = (jobId, children) => ({ name: 'job', queueName: 'flows', opts: { jobId }, children });
  const { job } = await flows.add(node('parent', [node('a'), node('b', [node('c')])]));
  const { unprocessed } = await job.getDependencies({ unprocessed: { count: 10 } });
  await work(4, async (each) => Object.values(await each.getChildrenValues()).reduce((a, b) => a + b, 1));
  await flows.close();
  const { total } = await queue.getDependencies('parent', 'processed', 0, -1);
  return [unprocessed.sort(), total, (await queue.getJob('parent')).returnvalue];
});

await feature('stalls', async (queue, work) => {
  await queue.add('job', {});
  const lost = new Worker('stalls', null, { connection, lockDuration: 50 });
  await lost.getNextJob('token');
  await lost.close();
  await work(1, undefined, { stalledInterval: 50 });
  return (await queue.getJob('1')).stalledCounter;
});

await feature('schedulers', async (queue, work) => {
  await queue.upsertJobScheduler('tick', { every: 100, limit: 3 });
  await work(3);
  return queue.removeJobScheduler('tick');
});

await feature('administration', async (queue, work) => {
  await queue.pause();
  const jobs = await queue.addBulk([0, 1e6, 1e6].map((delay) => ({ name: 'job', opts: { delay } })));
  await jobs[1].promote();
  await jobs[2].remove();
  await sleep(5);
  const cleaned = await queue.clean(0, 1, 'wait');
  const done = work(1);
  while ((await queue.getWorkersCount()) === 0) await sleep(10);
  await queue.resume();
  await done;
  return cleaned;
});
