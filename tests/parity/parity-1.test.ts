import { testParity } from './parity-tests.ts';

testParity(import.meta.filename);
