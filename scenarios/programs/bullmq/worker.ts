/** Records each credit in the ledger, and then takes 50 ms to send a receipt. */
import { setTimeout as sleep } from 'node:timers/promises';
import { type Job, Worker } from 'bullmq';
import { Redis } from 'ioredis';

const connection = { host: 'cache' };
const report = (error: Error) => console.log(error.message);
const ledger = new Redis(connection).on('error', report);

async function credit({ id, data }: Job) {
  const entry = process.env.IDEMPOTENT === 'true' ? id! : crypto.randomUUID();
  await ledger.hset(`account:${data.account}`, entry, data.amount);
  await sleep(50);
}

// Both periods are 30 s by default. Shorter ones keep the runs short.
new Worker('credits', credit, { connection, concurrency: 4, lockDuration: 300, stalledInterval: 300 })
  .on('stalled', (id) => console.log(`${id} has stalled`))
  .on('error', report);
