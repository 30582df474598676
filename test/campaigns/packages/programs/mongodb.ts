import { MongoClient } from 'mongodb';
import { serve } from './shared.js';

const items = new MongoClient('mongodb://server').db('app').collection('items');

export const fetch = serve((text) => items.findOne({ text }).then(() => text));
