/** Plays a scenario on the page's own director, and exports its session as the page does. */
import type { SessionFile } from '../../src/session/session-file.ts';
import { DirectorHarness } from '../../src/worker/testing.ts';
import { ScenarioPlayer } from './scenario-player.ts';
import type { Scenario } from './scenario.ts';

/** Simulated ms per ms on the page's clock. */
const pace = 5;

export async function playOnPage({ world, seed, steps }: Scenario): Promise<SessionFile> {
  const bench = new DirectorHarness();
  const { director } = bench;
  const user = new ScenarioPlayer({ director, pass: (ms) => bench.pass(ms / pace) });
  await director.subscribe(
    (update) => user.handleUpdate(update),
    ({ message }) => {
      throw new Error(message);
    },
  );
  const refusal = await director.open({ world, seed });
  if (refusal !== undefined) throw new Error(refusal.detail);
  await director.setPace(pace);
  for (const step of steps) await user.do(step);
  return await director.export();
}
