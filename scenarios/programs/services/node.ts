/** Keeps a counter in the key-value service that the variable STORE names, and takes its ids from lin-tso. */
import { createInterface } from 'node:readline';

interface Body {
  readonly type: string;
  readonly msg_id?: number;
  readonly in_reply_to?: number;
  readonly value?: number;
  readonly delta?: number;
  readonly ts?: number;
}

const STORE = process.env.STORE!;
const waiting = new Map<number, (response: Body) => void>();
let self = '';
let sent = 0;

const send = (dest: string, body: object): void => console.log(JSON.stringify({ src: self, dest, body }));

const call = (dest: string, body: object): Promise<Body> =>
  new Promise((resolve) => {
    waiting.set(++sent, resolve);
    send(dest, { ...body, msg_id: sent });
  });

const read = async (): Promise<number> => (await call(STORE, { type: 'read', key: 'sum' })).value ?? 0;

async function add(delta: number): Promise<void> {
  const from = await read();
  const swap = { type: 'cas', key: 'sum', from, to: from + delta, create_if_not_exists: true };
  if ((await call(STORE, swap)).type === 'error') await add(delta);
}

async function fieldsFor({ type, delta = 0 }: Body): Promise<object> {
  if (type === 'add') await add(delta);
  if (type === 'read') return { value: await read() };
  if (type === 'generate') return { id: (await call('lin-tso', { type: 'ts' })).ts };
  return {};
}

createInterface({ input: process.stdin }).on('line', async (line) => {
  const { src, dest, body }: { src: string; dest: string; body: Body } = JSON.parse(line);
  self = dest;
  if (body.in_reply_to !== undefined) waiting.get(body.in_reply_to)?.(body);
  else send(src, { ...(await fieldsFor(body)), type: `${body.type}_ok`, in_reply_to: body.msg_id });
});
