import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { currentRelease } from './release.ts';

it("has the package's version", () => {
  expect(currentRelease).toBe(JSON.parse(readFileSync('package.json', 'utf8')).version);
});
