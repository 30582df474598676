import { testPart } from './suite.js';

testPart(6);
