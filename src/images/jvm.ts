/**
 * The options of the JVM that determine its memory.
 *
 * Simplified (CPU and memory): A JVM reads only the options for the size of its heap. Its program never runs
 * out of heap.
 */
import type { Process } from '../host/index.ts';
import { reportNotSimulated } from '../host/notes/not-simulated.ts';
import type { GivenSetting } from '../lib/settings.ts';
import { StartError } from './entry-point.ts';
import { parseBinarySize, type ServerMemory } from './server-memory.ts';
import { javaFlags } from './settings.ts';

export interface JavaProgram {
  /** Its memory outside the heap. */
  readonly nativeBytes: number;
  /** The part of the heap that it has used when it is idle. */
  readonly heapBytes: number;
  /** The options that its start script passes. */
  readonly options: readonly (string | undefined)[];
}

const minHeapBytes = 2 * 2 ** 20;

/** Splits `-Xmx1g`, `-Da=b` or `-XX:+Name` into a name without the dash, and a value. */
function splitOption(word: string): GivenSetting {
  const [, sign, flag] = /^-XX:([+-])(.*)/.exec(word) ?? [];
  if (flag !== undefined) return [`XX:${flag}`, String(sign === '+')];
  const [, name = word, value = ''] = /^-(Xm[nsx]|Xss|[^=]*)=?(.*)/.exec(word) ?? [];
  return [name, value];
}

/** Returns the options, of which later ones win. The JVM reads two variables itself. */
function readOptions(process: Process, fromScript: JavaProgram['options']): GivenSetting[] {
  const [first, last] = ['JAVA_TOOL_OPTIONS', '_JAVA_OPTIONS'].map((name) => {
    const value = process.env[name];
    if (value) process.writeError(`Picked up ${name}: ${value}\n`);
    return value;
  });
  const all = [first, process.env['JDK_JAVA_OPTIONS'], ...fromScript, last].join(' ');
  return (all.match(/(?<!\S)-\S+/g) ?? []).map(splitOption);
}

/** Returns the memory that a Java program's options give it. Throws a `StartError` if they are invalid. */
export function startJvm(process: Process, program: JavaProgram): ServerMemory {
  const given = readOptions(process, program.options);
  const options = new Map(given);
  const { cgroup, machine } = process;
  const totalBytes = Math.min(
    machine.description.memoryBytes,
    cgroup?.memory.limitBytes ?? Infinity,
  );
  const sizeOf = (name: string, word: string): number | undefined => {
    const text = options.get(name);
    const bytes = parseBinarySize(text ?? '');
    if (text === undefined || bytes !== undefined) return bytes;
    throw new StartError(
      `Invalid ${word} heap size: -${name}${text}\n` +
        'Error: Could not create the Java Virtual Machine.\n' +
        'Error: A fatal exception has occurred. Program will exit.',
    );
  };
  const shareOf = (name: string, percent: number): number =>
    (totalBytes * (Number(options.get(name)) || percent)) / 100;
  const [initial, max] = [sizeOf('Xms', 'initial'), sizeOf('Xmx', 'maximum')];
  const fail = (text: string) =>
    new StartError(`Error occurred during initialization of VM\n${text}`);
  if (max !== undefined && (initial ?? 0) > max)
    throw fail('Initial heap size set to a larger value than the maximum heap size');
  if (max !== undefined && max < minHeapBytes) throw fail('Too small maximum heap');
  reportNotSimulated(process, javaFlags, given);

  const maxBytes = max ?? Math.max(initial ?? 0, shareOf('XX:MaxRAMPercentage', 25));
  const initialBytes = initial ?? Math.min(maxBytes, shareOf('XX:InitialRAMPercentage', 100 / 64));
  // Linux counts a page only once it is written.
  const touchedBytes = options.get('XX:AlwaysPreTouch') === 'true' ? initialBytes : 0;
  const name = ['Xmx', 'Xms', 'XX:MaxRAMPercentage'].find((one) => options.has(one));
  const setting = name && `-${name}${name.startsWith('XX') ? '=' : ''}${options.get(name)}`;
  return {
    idleBytes: program.nativeBytes + Math.max(touchedBytes, Math.min(program.heapBytes, maxBytes)),
    ceiling: setting ? { setting, bytes: program.nativeBytes + maxBytes } : undefined,
  };
}
