/** The program and the driver of `unruly.yaml`. Everything that they compute goes through a socket, and so into the digest. */
import { AsyncLocalStorage } from 'node:async_hooks';
import { randomUUIDv7 } from 'node:crypto';
import { Hono } from 'hono';

const storage = new AsyncLocalStorage();
let requests = 0;

async function describe() {
  await new Promise((resolve) => setTimeout(resolve, 1.5 ** (requests % 7)));
  const stored = await fetch(`${process.env.STORE}/key`).then(
    (response) => response.text(),
    (error) => error.stack,
  );
  const date = new Date();
  return [
    [stored, storage.getStore(), new Error('here').stack, performance.now()],
    Array.from({ length: 20 }, (_, n) => (1 + Math.random()) ** n),
    [
      `${date}`,
      date.getHours(),
      new Date(2025, 5, 1),
      Date.parse('2025-06-01 12:00'),
      new Intl.DateTimeFormat().format(),
    ],
    [date.toLocaleDateString([]), (1234.5).toLocaleString(), 'ä'.localeCompare('z'), 'I'.toLocaleLowerCase()],
    Object.getOwnPropertyNames(Temporal.Now).map((name) => [
      Temporal.Now[name](),
      Temporal.Now[name]().toLocaleString(),
    ]),
    [date.toLocaleString(undefined, { timeZone: undefined }), randomUUIDv7()],
  ];
}

export const app = new Hono().get('/', async (c) => {
  if (++requests === 15) Promise.reject(new Error('unhandled'));
  return c.json(await storage.run(crypto.randomUUID(), describe));
});

export const read = async ({ url }) => (await fetch(url)).json();
