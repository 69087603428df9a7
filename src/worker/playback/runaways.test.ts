import { describe, expect, it } from 'vitest';
import type { Input, Runaway } from '../protocol.ts';
import { DirectorHarness } from '../testing.ts';

const line = (text: string): Input => ({ type: 'line', terminal: 'console', text });
const flood = `kubectl run flood --image=busybox -- sh -c 'while true; do date; done'`;

async function played(...lines: string[]) {
  const harness = new DirectorHarness();
  await harness.director.open({});
  await harness.director.setPace(20);
  await harness.pass(16);
  for (const text of lines) {
    await harness.director.act(line(text));
    await harness.playTo(harness.now + 1_000);
  }
  const end = harness.now + 20_000;
  while (harness.playback.runaway === undefined && harness.now < end) await harness.pass(16);
  return harness;
}

const typed = async ({ director }: DirectorHarness) =>
  (await director.export()).inputs.flatMap(({ input }) =>
    input.type === 'line' ? input.text : [],
  );

describe('a runaway workload', { timeout: 120_000 }, () => {
  it('is traced to the command that created it, and not to later ones', async () => {
    const harness = await played('kubectl create ns a', flood, 'kubectl get pods', 'touch notes');
    const { runaway } = harness.playback;
    expect(runaway).toMatchObject({ workload: 'pod/flood', what: flood });
    await harness.director.undo(runaway?.inputAt);
    await harness.pass(16);
    expect(await typed(harness)).toEqual(['kubectl create ns a']);
    expect(harness.playback.runaway).toBeUndefined();
  });

  it('is traced to its own command if it runs in a terminal', async () => {
    const loop = 'while true; do date; done >/dev/null &';
    const { playback } = await played('touch notes', loop, 'kubectl create ns a');
    expect(playback.runaway).toMatchObject({ workload: 'shell@laptop', what: loop });
  });

  it('can be undone while its session is replayed', async () => {
    const saved = await (await played('kubectl create ns a', flood)).director.export();
    const harness = new DirectorHarness();
    harness.costMs = 1;
    const later = { at: saved.until + 3_600_000, input: line('echo later') };
    const session = { ...saved, inputs: [...saved.inputs, later], until: later.at };
    const opened = harness.director.open({ session });
    let runaway: Runaway | undefined;
    while (runaway === undefined) runaway = (await harness.director.replayProgress())?.runaway;
    await Promise.all([harness.director.undo(runaway.inputAt), opened]);
    await harness.pass(16);
    expect(harness.now).toBeLessThan(saved.until);
    expect(await typed(harness)).toEqual(['kubectl create ns a']);
    expect((await harness.director.export()).branches?.[0]?.inputs).toHaveLength(3);
  });
});
