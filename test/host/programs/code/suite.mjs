/** Turns named cases into a driver. It runs unchanged under the simulator and on Node (see `real.mjs`). */

/** `down` refuses connections. `first` and `second` are for cases that end the server. */
const HOSTS = { web: 'http://web', down: 'http://down', first: 'http://first', second: 'http://second' };

export const sleep = (ms) => new Promise((resolve) => setTimeout(resolve, ms));

/** Describes an error without its message, which differs between versions of Node. */
const kindOf = (error) =>
  error instanceof Error
    ? [error.name, error.code, error.cause?.code].filter(Boolean).join(' ')
    : { thrown: error };

/** Calls the functions in turn, and returns their results or the kinds of their errors. */
export async function each(...functions) {
  const results = [];
  for (const call of functions) results.push(await (async () => call())().catch(kindOf));
  return results;
}

export const suite =
  (cases) =>
  async ({ hosts = HOSTS }) => {
    const results = {};
    for (const [name, run] of Object.entries(cases))
      results[name] = await (async () => run(hosts))().catch((error) => `the case threw ${error?.stack}`);
    return results;
  };
