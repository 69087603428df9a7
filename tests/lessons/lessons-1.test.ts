import { testLessons } from './lessons-tests.ts';

testLessons(import.meta.filename);
