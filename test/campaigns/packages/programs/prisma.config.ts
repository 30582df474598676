import { defineConfig } from '@prisma/orm-postgres/config';
import { definePrismaConfig } from 'prisma/config';

// biome-ignore lint/style/noDefaultExport: Prisma requires it.
export default definePrismaConfig({ orm: defineConfig({ contract: './contract.prisma' }) });
