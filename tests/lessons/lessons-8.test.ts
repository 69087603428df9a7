import { testLessons } from './lesson-tests.ts';

testLessons(import.meta.filename);
