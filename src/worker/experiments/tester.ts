/** Runs one test of an application in slices. The page asks for each, and ends the worker to cancel. */
import type { Descriptions } from '../../api/open-api.ts';
import { testApplication } from '../../experiments/test-application.ts';
import type { ExperimentKind } from '../../lib/experiments/report.ts';
import { worldByName } from '../../world/index.ts';
import type { TestedHistory, TestProgress } from './tested-history.ts';

/** Real ms. */
const sliceMs = 250;

export interface Tester {
  startTest(history: TestedHistory, kinds: readonly ExperimentKind[]): void;
  /** Works for a moment, and returns what is known so far. */
  continueTest(): TestProgress;
}

/** @param now returns the real time in ms. */
export function createTester(descriptions: () => Descriptions, now: () => number): Tester {
  let test: Generator<TestProgress, TestProgress> | undefined;
  return {
    startTest({ world, until, ...history }, kinds) {
      const definition = worldByName(world);
      if (definition === undefined) throw new Error(`unknown world ${world}`);
      test = testApplication({ ...history, definition, descriptions }, until, {
        kinds: [...kinds],
      });
    },
    continueTest() {
      if (test === undefined) throw new Error('no test has started');
      for (const end = now() + sliceMs; ;) {
        const { done, value } = test.next();
        if (done === true || now() >= end) return value;
      }
    },
  };
}
