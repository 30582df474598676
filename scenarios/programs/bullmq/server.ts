/** GET reads the balance of an account. POST queues a credit, and responds when a worker has recorded it. */
import { Queue, QueueEvents } from 'bullmq';
import { Redis } from 'ioredis';

const connection = { host: 'cache' };
const report = (error: Error) => console.log(error.message);
const ledger = new Redis(connection).on('error', report);
const queue = new Queue('credits', { connection }).on('error', report).setMaxListeners(0);
const events = new QueueEvents('credits', { connection }).on('error', report);

export async function fetch(request: Request) {
  const account = new URL(request.url).pathname.slice(1);
  if (request.method === 'GET') {
    const credits = await ledger.hvals(`account:${account}`);
    return Response.json(credits.reduce((sum, amount) => sum + Number(amount), 0));
  }
  // With its own identifier, the job is added once even if ioredis sends the command again.
  const options = { jobId: `job-${crypto.randomUUID().slice(0, 8)}`, attempts: 1 };
  const job = await queue.add('credit', { account, amount: await request.text() }, options);
  await job.waitUntilFinished(events);
  return Response.json(null);
}
