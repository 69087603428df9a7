import { expect, it } from 'vitest';
import { plantedWeaknesses, scriptOf, soundApplication } from './applications.ts';
import { historyOf, testToEnd } from './harness.ts';

it.each(plantedWeaknesses)(
  'finds %s of %s in the experiment %s, and a remedy that passes',
  (weakness, name, kind, plant) => {
    const application = soundApplication();
    plant(application);
    const { report, lanes } = testToEnd(historyOf(scriptOf(application)), { kinds: [kind] });
    const { findings } = report;
    expect(findings).toMatchObject([{ weakness, workload: { name }, experiment: { kind } }]);
    expect(findings[0].remedy?.diffs.flatMap(({ lines }) => lines)).toContainEqual(
      expect.stringMatching(/^\+/),
    );
    const [{ id, loss }] = findings;
    if (loss.is !== 'requests') return;
    const failures = lanes[id].map(
      (run) =>
        run.lanes.flatMap(({ signs }) => signs).filter(({ shape }) => shape === 'failure').length,
    );
    expect(failures[0]).toBeGreaterThan(0);
    expect(failures).toHaveLength(2);
    expect(JSON.stringify(lanes).length).toBeLessThan(30_000);
  },
);
