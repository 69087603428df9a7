/** The entry point of the `kubarium` command. */
import type { CliCommand } from './command.ts';
import { type CommandName, runAndExit } from './run-and-exit.ts';

/** Commands load lazily, so that help and `exec` do not wait for the simulation's code. */
const commands: Readonly<Record<CommandName, () => Promise<CliCommand>>> = {
  run: () => import('./commands/run.ts'),
  try: () => import('./commands/try.ts'),
  replay: () => import('./commands/replay.ts'),
  serve: () => import('./commands/serve.ts'),
  exec: () => import('./commands/exec.ts'),
  lesson: () => import('./commands/lesson.ts'),
  site: () => import('./commands/site.ts'),
  classroom: () => import('./commands/classroom.ts'),
  charts: () => import('./commands/charts.ts'),
  chaos: () => import('./commands/chaos.ts'),
  bench: () => import('./commands/bench.ts'),
};

await runAndExit((name) => commands[name]());
