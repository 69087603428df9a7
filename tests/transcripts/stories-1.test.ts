import { testStories } from './story-tests.ts';

testStories(import.meta.filename);
