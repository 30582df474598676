import { Queue, Worker } from 'bullmq';
import { pending, serve } from './shared.js';

const connection = { host: 'cache' };
const queue = new Queue('echo', { connection });
new Worker('echo', async ({ data }) => pending.resolve(data.text), { connection });

export const fetch = serve((text) => pending.after(text, () => queue.add('echo', { text })));
