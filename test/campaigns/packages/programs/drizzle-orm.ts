import { eq } from 'drizzle-orm';
import { drizzle } from 'drizzle-orm/node-postgres';
import { pgTable, serial, text } from 'drizzle-orm/pg-core';
import { DATABASE, serve } from './shared.js';

const item = pgTable('item', { id: serial().primaryKey(), text: text().notNull() });
const db = drizzle(DATABASE);

export const fetch = serve((text) =>
  db.transaction(async (tx) => {
    const [{ id }] = await tx.insert(item).values({ text }).returning();
    return (await tx.select().from(item).where(eq(item.id, id)))[0].text;
  }),
);
