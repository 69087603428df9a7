/** The runner of the test commands. */
import { afterEach, expect, it, vi } from 'vitest';
import { runSteps, type Step } from '../tools/testing/run-steps.mjs';

const step = (name: string, more: Partial<Step> = {}): Step => ({
  name,
  args: ['-e', '0'],
  ...more,
});

afterEach(() => vi.restoreAllMocks());

/** Runs steps on two cores. `order` has a step's name for its start, and a dot for any end. */
async function run(...steps: Step[]) {
  const log = vi.spyOn(console, 'log').mockReturnValue();
  const results = await runSteps(steps, 2);
  const lines = log.mock.calls.map(([line]) => String(line));
  const order = lines.map((line) => /(\w+): started/.exec(line)?.[1] ?? '.').join('');
  return { results, lines, order };
}

it('runs at most one step for each core', async () => {
  expect((await run(step('a'), step('b'), step('c'))).order).toBe('ab.c..');
});

it('runs a step that uses all cores alone', async () => {
  expect((await run(step('a'), step('b', { usesAllCores: true }), step('c'))).order).toBe('a.b.c.');
});

it('starts a step after the one that it needs', async () => {
  const first = step('a');
  expect((await run(first, step('b', { after: first }))).order).toBe('a.b.');
});

it('gives the free core to a later step while one waits', async () => {
  const first = step('a');
  expect((await run(first, step('b', { after: first }), step('c'))).order).toMatch(/^ac\.+b/);
});

it('reports a step that fails, is killed or cannot start, and runs the others', async () => {
  const { results, lines } = await run(
    step('fails', { args: ['-e', 'throw new Error("on purpose")'] }),
    step('killed', { args: ['-e', 'process.kill(process.pid, "SIGKILL")'] }),
    step('missing', { node: './no-such-node' }),
    step('passes'),
  );
  expect(Object.fromEntries(results.map(({ name, hasPassed }) => [name, hasPassed]))).toEqual({
    fails: false,
    killed: false,
    missing: false,
    passes: true,
  });
  expect(lines.join()).toContain('Error: on purpose');
});

it('names the earlier failures when a step starts', async () => {
  const failing = step('a', { args: ['-e', 'process.exit(1)'] });
  const { lines } = await run(failing, step('b', { after: failing }));
  expect(lines[0]).toMatch(/a: started after \d+ s$/);
  expect(lines[2]).toMatch(/b: started after \d+ s; FAILED so far: a$/);
});
