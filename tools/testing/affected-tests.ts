/** Finds the test files that are nearest to a change, and the others that import it. */
import { posix } from 'node:path';

/** The files that each file imports, by its path. */
export type ImportGraph = ReadonlyMap<string, readonly string[]>;

export interface AffectedTests {
  /** For each changed file, the tests that reach it through the fewest imports. */
  readonly nearest: readonly string[];
  readonly others: readonly string[];
}

export const isTest = (path: string): boolean => /\.(test|spec)\.ts$/.test(path);

/** Returns the tests that import a file, grouped by the number of imports between them. */
function testsByDistance(file: string, importers: ImportGraph): string[][] {
  const seen = new Set([file]);
  const groups: string[][] = [];
  for (let files = [file]; files.length > 0;) {
    groups.push(files.filter(isTest));
    files = [...new Set(files.flatMap((each) => importers.get(each) ?? []))];
    files = files.filter((each) => !seen.has(each));
    for (const each of files) seen.add(each);
  }
  return groups.filter(({ length }) => length > 0);
}

/** Returns the tests in the closest folder above a file that has any. */
function testsAbove(file: string, tests: readonly string[]): string[] {
  const folder = posix.dirname(file);
  if (folder === '.') return [];
  const found = tests.filter((test) => posix.dirname(test) === folder);
  return found.length > 0 ? found : testsAbove(folder, tests);
}

/** A file that no test imports, such as a recording, belongs to the tests of its folder. */
export function affectedTests(changed: readonly string[], graph: ImportGraph): AffectedTests {
  const importers = new Map<string, string[]>();
  for (const [file, imports] of graph)
    for (const path of imports) importers.set(path, [...(importers.get(path) ?? []), file]);
  const tests = [...graph.keys()].filter(isTest);
  const groups = changed.map((file) => {
    const found = testsByDistance(file, importers);
    return found.length > 0 ? found : [testsAbove(file, tests)];
  });
  // A deleted test is not in the graph.
  const nearest = new Set(groups.flatMap(([first = []]) => first));
  const all = new Set(groups.flat(2));
  return {
    nearest: tests.filter((test) => nearest.has(test)),
    others: tests.filter((test) => all.has(test) && !nearest.has(test)),
  };
}
