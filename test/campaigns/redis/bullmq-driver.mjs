/** Adds a job, and returns the identifier that was given to it. */
export const generate = async ({ url, key }) => (await fetch(`${url}/${key}`, { method: 'POST' })).json();
