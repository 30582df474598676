import { testPart } from './suite.js';

testPart(2);
