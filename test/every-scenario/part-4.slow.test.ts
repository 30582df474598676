import { testPart } from './suite.js';

testPart(4);
