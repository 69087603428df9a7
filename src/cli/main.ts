/** The entry point of the `kubarium` command. */
import { type CliCommand, UsageError, parseArguments, type Usage } from './command.ts';
import { usages } from './usages.ts';

/** Commands load lazily, so that help and `exec` do not wait for the simulation's code. */
const commands: Readonly<Record<keyof typeof usages, () => Promise<CliCommand>>> = {
  run: () => import('./commands/run.ts'),
  replay: () => import('./commands/replay.ts'),
  serve: () => import('./commands/serve.ts'),
  exec: () => import('./commands/exec.ts'),
  lesson: () => import('./commands/lesson.ts'),
  charts: () => import('./commands/charts.ts'),
  chaos: () => import('./commands/chaos.ts'),
  bench: () => import('./commands/bench.ts'),
};

// A reader such as `head` may close the pipe early. That is not an error.
for (const stream of [process.stdout, process.stderr]) stream.on('error', () => undefined);
process.exitCode = await main(process.argv.slice(2));
// A world's timers and open connections must not keep the process alive.
await flushed();
process.exit();

async function main(argv: readonly string[]): Promise<number> {
  const [name = '--help', ...rest] = argv;
  if (name === '--help' || name === '-h' || name === 'help') {
    process.stdout.write(help());
    return 0;
  }
  try {
    if (!isCommand(name)) throw new UsageError(`unknown command "${name}"\n\n${help()}`);
    if (isHelpAsked(rest)) {
      process.stdout.write(helpOf(usages[name]));
      return 0;
    }
    const args = parseArguments(usages[name], rest);
    const command = await commands[name]();
    return await command.run(args);
  } catch (problem) {
    if (!(problem instanceof UsageError)) throw problem;
    process.stderr.write(`kubarium: ${problem.message.trimEnd()}\n`);
    return problem.code;
  }
}

function isCommand(name: string): name is keyof typeof usages {
  return Object.hasOwn(usages, name);
}

function isHelpAsked(args: readonly string[]): boolean {
  const end = args.indexOf('--');
  const own = end < 0 ? args : args.slice(0, end);
  return own.includes('--help') || own.includes('-h');
}

function help(): string {
  const lines = Object.values(usages).map(
    ({ usage, about }) => `  kubarium ${usage}\n      ${about}\n`,
  );
  return `Kubarium: a whole Kubernetes cluster, simulated.\n\n${lines.join('')}`;
}

function helpOf({ usage, about }: Usage): string {
  return `${about}\n\nusage: kubarium ${usage}\n`;
}

/** Waits until stdout and stderr are flushed. Writes to pipes are asynchronous. */
async function flushed(): Promise<void> {
  for (const stream of [process.stdout, process.stderr]) {
    await new Promise<void>((resolve) => stream.write('', () => resolve()));
  }
}
