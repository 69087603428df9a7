/** Tests a component by its visible behaviour, and shows that these tests need every transition of its chart. */
import { beforeAll, expect, test } from 'vitest';
import { type AnyStateMachine, createMachine } from 'xstate';
import { Chart } from '../../src/kernel/index.ts';

interface StateConfig {
  on?: Record<string, unknown>;
  after?: Record<string, unknown>;
  states?: Record<string, StateConfig>;
}

/** Returns a copy of a definition for each of its transitions, without that transition. */
function mutantsOf(config: StateConfig, path: string): { name: string; config: StateConfig }[] {
  const own = (['on', 'after'] as const).flatMap((part) =>
    Object.entries(config[part] ?? {}).flatMap(([event, given]) => {
      const all = [given].flat();
      return all.map((_, index) => {
        const { [event]: __, ...others } = config[part]!;
        const rest = all.length === 1 ? others : { ...others, [event]: all.toSpliced(index, 1) };
        return { name: `${path} ${event} ${index}`, config: { ...config, [part]: rest } };
      });
    }),
  );
  const below = Object.entries(config.states ?? {}).flatMap(([key, child]) =>
    mutantsOf(child, `${path}.${key}`).map((mutant) => ({
      name: mutant.name,
      config: { ...config, states: { ...config.states, [key]: mutant.config } },
    })),
  );
  return [...own, ...below];
}

/**
 * A scenario must not read the chart's state: it asserts on requests, responses, packets or routes.
 *
 * @param setUp creates what the scenarios share. It runs again for every mutant.
 */
export function testScenarios(
  chart: Chart<AnyStateMachine>,
  scenarios: Record<string, () => void>,
  setUp = (): unknown => undefined,
) {
  beforeAll(() => void setUp());
  for (const [title, scenario] of Object.entries(scenarios)) test(title, scenario);

  test('removing any transition makes one of these scenarios fail', () => {
    const original = { ...chart };
    const { config, implementations, id } = chart.machine;
    const survives = (definition: StateConfig) => {
      setUp();
      Object.assign(chart, new Chart(createMachine(definition as never, implementations as never)));
      try {
        for (const scenario of Object.values(scenarios)) scenario();
        return true;
      } catch {
        return false;
      } finally {
        Object.assign(chart, original);
      }
    };
    expect(survives(config as StateConfig)).toBe(true);
    const survivors = mutantsOf(config as StateConfig, id).filter((mutant) =>
      survives(mutant.config),
    );
    expect(survivors.map(({ name }) => name)).toEqual([]);
  });
}
