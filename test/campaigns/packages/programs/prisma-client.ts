import { PrismaPg } from '@prisma/adapter-pg';
import { PrismaClient } from '../generated/prisma/client.js';
import { DATABASE, serve } from './shared.js';

const prisma = new PrismaClient({ adapter: new PrismaPg({ connectionString: DATABASE }) });

export const fetch = serve((text) =>
  prisma.$transaction(async ({ item }) => {
    const { id } = await item.create({ data: { text } });
    return (await item.findUniqueOrThrow({ where: { id } })).text;
  }),
);
