/** Tells the user when a starting container's limits will not act as on Linux. */
import type { Machine } from '../../machine.ts';
import { showNote } from '../../not-simulated.ts';
import type { ResourceConsumer } from './consumer.ts';

const Mi = 2 ** 20;
/** Below this limit, a real container may fail with any command. */
const minLimitBytes = 6 * Mi;

/** Returns `python` for `/usr/bin/python3`. */
const programOf = (word: string): string =>
  word.slice(word.lastIndexOf('/') + 1).split(/\d/)[0] ?? '';

/** Whether a container has its own command, which names neither the image's program nor a script. */
function runsOtherProgram({ config, image }: ResourceConsumer): boolean {
  const {
    entrypoint: [entry = ''],
    command: [main = ''],
  } = image;
  const args = [...(config.command.length > 0 ? config.command : image.entrypoint), ...config.args];
  // An entry point that is a script runs its arguments as a command.
  if (args[0] === entry && entry.endsWith('.sh')) args.shift();
  const words: string[] = args.join(' ').match(/[\w./-]+/g) ?? [];
  const own = new Set([entry, main].map(programOf).filter(Boolean));
  return (
    words[0]?.startsWith('-') === false &&
    !words.some((word) => word.endsWith('.sh') || own.has(programOf(word)))
  );
}

export function noteResourceLimits(machine: Machine, container: ResourceConsumer): void {
  const { memoryLimitBytes = Infinity, swapLimitBytes = 0 } = container.config;
  const { memoryBytes, repository } = container.image;
  const isKilled = memoryBytes > memoryLimitBytes + swapLimitBytes;
  if (isKilled && memoryLimitBytes >= minLimitBytes && runsOtherProgram(container))
    showNote(machine, 'typicalMemory', {
      image: repository,
      size: `${Math.ceil(memoryBytes / Mi)}Mi`,
    });
}
