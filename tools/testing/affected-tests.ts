/** Finds the test files that are nearest to a change, and the others that import it. */
import { posix } from 'node:path';

/** The files that each file imports, by its path. */
export type ImportGraph = ReadonlyMap<string, readonly string[]>;

export interface AffectedTests {
  /**
   * For each changed file, the tests that import it; else those of the closest folder above it that
   * has any; else those that reach it through the fewest imports.
   */
  readonly nearest: readonly string[];
  readonly others: readonly string[];
}

export const isTest = (path: string): boolean => /\.(test|spec)\.ts$/.test(path);

/** Returns the tests that reach a file, by the number of imports between them: 0 for the file itself. */
function testsByDistance(file: string, importers: ImportGraph): string[][] {
  const seen = new Set([file]);
  const groups: string[][] = [];
  for (let files = [file]; files.length > 0;) {
    groups.push(files.filter(isTest));
    files = [...new Set(files.flatMap((each) => importers.get(each) ?? []))];
    files = files.filter((each) => !seen.has(each));
    for (const each of files) seen.add(each);
  }
  return groups;
}

/** Returns the tests in the closest folder above a file that has any. */
function testsAbove(file: string, tests: readonly string[]): string[] {
  const folder = posix.dirname(file);
  if (folder === '.') return [];
  const found = tests.filter((test) => posix.dirname(test) === folder);
  return found.length > 0 ? found : testsAbove(folder, tests);
}

export function affectedTests(changed: readonly string[], graph: ImportGraph): AffectedTests {
  const importers = new Map<string, string[]>();
  for (const [file, imports] of graph)
    for (const path of imports) importers.set(path, [...(importers.get(path) ?? []), file]);
  const tests = [...graph.keys()].filter(isTest);
  // A deleted test is not in the graph.
  const nearest = new Set<string>();
  const all = new Set<string>();
  for (const file of changed) {
    const byDistance = testsByDistance(file, importers);
    const beside = isTest(file)
      ? [file]
      : byDistance[1]?.length
        ? byDistance[1]
        : testsAbove(file, tests);
    const first = [beside, ...byDistance].find(({ length }) => length > 0) ?? [];
    for (const test of first) nearest.add(test);
    for (const test of byDistance.flat()) all.add(test);
  }
  return {
    nearest: tests.filter((test) => nearest.has(test)),
    others: tests.filter((test) => all.has(test) && !nearest.has(test)),
  };
}
