import { Kafka } from 'kafkajs';
import { serve } from './shared.js';

const producer = new Kafka({ brokers: ['server:9092'] }).producer();
await producer.connect();

export const fetch = serve((value) =>
  producer.send({ topic: 'echo', messages: [{ value }] }).then(() => value),
);
