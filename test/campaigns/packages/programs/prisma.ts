import postgres from '@prisma/orm-postgres/runtime';
import { contractFromJson } from '@prisma/orm-postgres/static';
import type { Contract } from '../generated/contract/contract.d.js';
import contractJson from '../generated/contract/contract.json' with { type: 'json' };
import { DATABASE, serve } from './shared.js';

const db = postgres({ contract: contractFromJson<Contract>(contractJson), url: DATABASE });

export const fetch = serve((text) =>
  db.transaction(async ({ orm }) => {
    const { id } = await orm.public.Item.create({ text });
    return (await orm.public.Item.first({ id }))?.text;
  }),
);
