/** Forwards requests to the group `ledger`, and retries those that fail. */
export default {
  async fetch(request: Request): Promise<Response> {
    const url = `http://ledger${new URL(request.url).pathname}`;
    const body = request.method === 'GET' ? null : await request.text();
    const id = crypto.randomUUID();
    for (let attempt = 1; attempt <= 3; attempt++) {
      try {
        const headers = { 'idempotency-key': id };
        const signal = AbortSignal.timeout(250);
        const response = await fetch(url, { method: request.method, body, headers, signal });
        if (response.ok) return Response.json(await response.json());
      } catch (error) {
        console.warn(`attempt ${attempt} failed: ${(error as Error).message}`);
      }
    }
    return new Response('the ledger is unavailable', { status: 502 });
  },
};
