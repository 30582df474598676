/** Connects an ordinary client to a private cluster. */
import pg from 'pg';
import { type Cluster, SUPERUSER } from '../../src/host/postgres/cluster.js';

export async function connectTo({ folder }: Cluster, database: string, options = ''): Promise<pg.Client> {
  const client = new pg.Client({
    host: folder,
    port: 5432,
    user: SUPERUSER,
    database,
    ssl: false,
    options: `-c application_name=foretell ${options}`,
  });
  client.on('error', () => {});
  await client.connect();
  return client;
}
