import { connect } from 'amqplib';
import { serve } from './shared.js';

const channel = await (await connect('amqp://server')).createChannel();

export const fetch = serve(async (text) => channel.sendToQueue('echo', Buffer.from(text)) && text);
