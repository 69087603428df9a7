/** The program `kubarium`. */
import { type CliCommand, UsageError, parseArguments, type Usage } from './command.ts';
import { usages } from './usages.ts';

/** Loaded when asked for: who only wants help, or sends one request, need not wait for a simulation. */
const commands: Readonly<Record<keyof typeof usages, () => Promise<CliCommand>>> = {
  run: () => import('./commands/run.ts'),
  replay: () => import('./commands/replay.ts'),
  serve: () => import('./commands/serve.ts'),
  exec: () => import('./commands/exec.ts'),
  lesson: () => import('./commands/lesson.ts'),
  chaos: () => import('./commands/chaos.ts'),
  bench: () => import('./commands/bench.ts'),
};

// Who reads along may leave before the end, as `head` does: that is no mistake.
for (const stream of [process.stdout, process.stderr]) stream.on('error', () => undefined);
process.exitCode = await main(process.argv.slice(2));
// A world's timers and open connections must not keep an ended command alive.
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
    const words = parseArguments(usages[name], rest);
    const command = await commands[name]();
    return await command.run(words);
  } catch (problem) {
    if (!(problem instanceof UsageError)) throw problem;
    process.stderr.write(`kubarium: ${problem.message.trimEnd()}\n`);
    return problem.code;
  }
}

function isCommand(name: string): name is keyof typeof usages {
  return Object.hasOwn(usages, name);
}

function isHelpAsked(words: readonly string[]): boolean {
  const end = words.indexOf('--');
  const own = end < 0 ? words : words.slice(0, end);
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

/** Pipes are written to behind our back: what was printed must be out before the end. */
async function flushed(): Promise<void> {
  for (const stream of [process.stdout, process.stderr]) {
    await new Promise<void>((resolve) => stream.write('', () => resolve()));
  }
}
