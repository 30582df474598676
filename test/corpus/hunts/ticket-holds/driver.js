async function post(...parts) {
  const response = await fetch(parts.join('/'), { method: 'POST' });
  if (!response.ok) throw new Error(`HTTP ${response.status}`);
  return response.json();
}

export async function book({ url, key }) {
  const id = await post(url, 'hold', key);
  await new Promise((resolve) => setTimeout(resolve, Math.random() * 350));
  return post(url, 'confirm', id);
}
