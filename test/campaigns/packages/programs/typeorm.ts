import 'reflect-metadata';
import { Column, DataSource, Entity, PrimaryGeneratedColumn } from 'typeorm';
import { DATABASE, serve } from './shared.js';

@Entity()
class Item {
  @PrimaryGeneratedColumn() id!: number;
  @Column() text!: string;
}

const source = await new DataSource({ type: 'postgres', url: DATABASE, entities: [Item] }).initialize();

export const fetch = serve((text) =>
  source.transaction(async (manager) => {
    const { id } = await manager.save(Item, { text });
    return (await manager.findOneByOrFail(Item, { id })).text;
  }),
);
