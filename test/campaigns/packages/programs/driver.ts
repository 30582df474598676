export async function read({ url, id }: { url: string; id: string }) {
  const text = await (await fetch(`${url}/${id}`)).text();
  if (text !== id) throw new Error(`expected ${id}, but got ${text}`);
  return null;
}
