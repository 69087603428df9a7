import { afterAll, expect, it, vi } from 'vitest';
import { parseQuery } from './match.ts';
import { searchFeatures, searchStartingPoints } from './search-features.ts';

// These tests run without Svelte's compiler.
vi.hoisted(() => vi.stubGlobal('$state', { raw: (value: unknown) => value }));
afterAll(() => void vi.unstubAllGlobals().resetModules());

it.each([
  [
    '#lesson=rollout-without-errors',
    ['what if', 'What-if?', 'whatif', '如果', '如果会怎样', '假如'],
  ],
  ['#on-call', ['incident', 'on-call', 'oncall', 'on call', '值班', '故障演练']],
  ['#exams', ['mock exams', 'CKA practice', '模拟考试']],
  ['#review', ['daily review', 'drill', '复习']],
  ['#start=web', ['sandbox starting points', '起点']],
  [undefined, ['', 'pods', 'zzz', '节点']],
])('offers %s first for %s', (href, texts) => {
  for (const text of texts) {
    const query = parseQuery(text);
    expect([...searchFeatures(query), ...searchStartingPoints(query)][0]?.href, text).toBe(href);
  }
});
