/** Tests explain speed and the narration with visitors, with a manual clock. */
import { expect, it, vi } from 'vitest';
import type { Activity, ActivityType } from '../protocol.ts';
import { DirectorHarness } from '../testing.ts';

it(
  'narrates an outage once, at a watchable speed, and stops hurrying',
  { timeout: 90_000 },
  async () => {
    const harness = new DirectorHarness();
    const { director } = harness;
    await director.open({ world: 'three-nodes' });
    vi.spyOn(director.replayer.checkpoints, 'workOn').mockReturnValue();
    const to = { kind: 'Service', namespace: 'default', name: 'web' } as const;
    const sentences = (): Activity[] =>
      harness.updates.flatMap(({ story = [] }) => story).filter(({ by }) => by === 'visitors');
    async function until(did: ActivityType): Promise<void> {
      while (sentences().at(-1)?.did !== did) await harness.pass(500);
    }
    const text =
      'kubectl create deployment web --image=nginx --replicas=2; kubectl expose deployment web --port=80';
    await director.act({ type: 'line', terminal: 'console', text });
    await harness.pass(16);
    await harness.playTo(harness.now + 20_000);
    await director.act({ type: 'visitors', to, rate: 4 });
    await harness.pass(5_000);
    expect(harness.playback.factor).toBe(1);

    await director.act({ type: 'fault', fault: { do: 'power-off', machine: 'worker-2' } });
    await until('requests-failing');
    const { real } = harness;
    await until('requests-recovered');
    expect(harness.real - real).toBeGreaterThan(12_000);
    expect(harness.real - real).toBeLessThan(40_000);

    // This Pod never gets ready, so the cluster never comes to rest.
    await director.act({
      type: 'line',
      terminal: 'console',
      text: 'kubectl run bad --image=nginx:none',
    });
    await harness.playTo(harness.now + 440_000);
    expect(harness.playback.factor).toBe(1);

    await director.act({ type: 'visitors', to, rate: 0 });
    await until('visitor-rate');
    expect(sentences().map(({ did }) => did)).toEqual([
      'visitor-rate',
      'requests-failing',
      'requests-recovered',
      'visitor-rate',
    ]);
  },
);
