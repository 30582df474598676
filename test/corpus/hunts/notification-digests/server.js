import { pool, serve } from './lib.js';

const inboxes = new Map();

async function subscribe(user) {
  await pool.query('INSERT INTO subscriptions VALUES ($1) ON CONFLICT DO NOTHING', [user]);
  if (!inboxes.has(user)) inboxes.set(user, { events: [], timer: null });
}

function disarm(inbox) {
  clearTimeout(inbox.timer);
  inbox.timer = null;
}

function notify(user, event) {
  const inbox = inboxes.get(user);
  if (!inbox) return false;
  inbox.events.push(event);
  inbox.timer ??= setTimeout(() => flush(user), 250);
  return true;
}

function flush(user) {
  const inbox = inboxes.get(user);
  disarm(inbox);
  pool.query('INSERT INTO digests (user_id, events) VALUES ($1, $2)', [user, inbox.events.splice(0)])
    .catch((error) => console.warn(error.message));
}

async function unsubscribe(user) {
  if (inboxes.has(user)) disarm(inboxes.get(user));
  await pool.query('DELETE FROM subscriptions WHERE user_id = $1', [user]);
  inboxes.delete(user);
}

serve({ subscribe, notify, unsubscribe });
