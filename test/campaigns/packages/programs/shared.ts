/** Each program passes the path of a request through its package, and responds with the text that comes out. */

export const DATABASE = 'postgres://app@db/app';

export const serve = (echo: (text: string) => Promise<unknown>) => async (request: Request) =>
  new Response(String(await echo(new URL(request.url).pathname.slice(1))));

const waiting = new Map<string, (text: string) => void>();

/** Lets a request wait for its job. */
export const pending = {
  resolve: (text: string) => waiting.get(text)?.(text),
  after: (text: string, enqueue: () => Promise<unknown>) =>
    new Promise((resolve, reject) => {
      waiting.set(text, resolve);
      enqueue().catch(reject);
    }),
};
