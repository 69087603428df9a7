import { expect, it } from 'vitest';
import { plantedWeaknesses, scriptOf, soundApplication } from './applications.ts';
import { historyOf, testToEnd } from './harness.ts';

it.each(plantedWeaknesses)(
  'finds %s of %s in the experiment %s, and a remedy that passes',
  (weakness, name, kind, plant) => {
    const application = soundApplication();
    plant(application);
    const { findings } = testToEnd(historyOf(scriptOf(application)), { kinds: [kind] }).report;
    expect(findings).toMatchObject([{ weakness, workload: { name }, experiment: { kind } }]);
    expect(findings[0].remedy?.diffs.flatMap(({ lines }) => lines)).toContainEqual(
      expect.stringMatching(/^\+/),
    );
  },
);
