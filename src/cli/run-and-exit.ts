/** Runs the command that the process's arguments name, or prints help or a usage error. */
import { currentRelease } from '../lib/release.ts';
import {
  type CliCommand,
  UsageError,
  parseArguments,
  type ParsedArguments,
  type Usage,
} from './command.ts';
import { usages } from './usages.ts';

export type CommandName = keyof typeof usages;
type CommandLoader = (name: CommandName) => CliCommand | Promise<CliCommand>;

export async function runAndExit(load: CommandLoader): Promise<never> {
  // A reader such as `head` may close the pipe early. That is not an error.
  for (const stream of [process.stdout, process.stderr]) stream.on('error', () => undefined);
  process.exitCode = await main(process.argv.slice(2), load);
  // A world's timers and open connections must not keep the process alive.
  await flushed();
  process.exit();
}

async function main(argv: readonly string[], load: CommandLoader): Promise<number> {
  const [name = '--help', ...rest] = argv;
  if (name === '--help' || name === '-h' || name === 'help') {
    process.stdout.write(help());
    return 0;
  }
  if (name === '--version' || name === '-v' || name === 'version') {
    process.stdout.write(`kubarium ${currentRelease}\n`);
    return 0;
  }
  try {
    if (!isCommand(name)) throw new UsageError(`unknown command "${name}"\n\n${help()}`);
    if (isHelpAsked(rest)) {
      process.stdout.write(helpOf(usages[name]));
      return 0;
    }
    const command = await load(name);
    return await command.run(parseFlags(usages[name], rest, command));
  } catch (problem) {
    if (!(problem instanceof UsageError)) throw problem;
    process.stderr.write(`kubarium: ${problem.message.trimEnd()}\n`);
    return problem.code;
  }
}

function parseFlags(usage: Usage, argv: readonly string[], command: CliCommand): ParsedArguments {
  try {
    return parseArguments(usage, argv);
  } catch (problem) {
    if (problem instanceof UsageError) command.reportBadFlags?.(problem, argv);
    throw problem;
  }
}

function isCommand(name: string): name is CommandName {
  return Object.hasOwn(usages, name);
}

function isHelpAsked(args: readonly string[]): boolean {
  const end = args.indexOf('--');
  const own = end < 0 ? args : args.slice(0, end);
  return own.includes('--help') || own.includes('-h');
}

function help(): string {
  const version = { usage: '--version', about: 'Print the name of this release.' };
  const lines = [...Object.values(usages), version].map(
    ({ usage, about }) => `  kubarium ${usage}\n      ${about}\n`,
  );
  return `Kubarium ${currentRelease}: a whole Kubernetes cluster, simulated.\n\n${lines.join('')}`;
}

function helpOf({ usage, about, details }: Usage): string {
  return `${about}\n\nusage: kubarium ${usage}\n${details === undefined ? '' : `\n${details}`}`;
}

/** Waits until stdout and stderr are flushed. Writes to pipes are asynchronous. */
async function flushed(): Promise<void> {
  for (const stream of [process.stdout, process.stderr]) {
    await new Promise<void>((resolve) => stream.write('', () => resolve()));
  }
}
