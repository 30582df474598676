async function post(...parts) {
  const response = await fetch(parts.join('/'), { method: 'POST' });
  if (!response.ok) throw new Error(`HTTP ${response.status}`);
  return response.json();
}

export const choose = ({ url, key, value }) => post(url, 'setDefault', key % 3, value % 4);
export const list = ({ url, key }) => post(url, 'list', key % 3);
