import { Client, credentials } from '@grpc/grpc-js';
import { serve } from './shared.js';

const client = new Client('server:50051', credentials.createInsecure());

export const fetch = serve(
  (text) =>
    new Promise((resolve, reject) =>
      client.makeUnaryRequest('/Echo/Echo', Buffer.from, String, text, (error, reply) =>
        error ? reject(error) : resolve(reply),
      ),
    ),
);
