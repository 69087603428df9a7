/** The options of `standin`, which say how a stand-in's containers behave. */
import { formatQuantity, quantityOf, quantityProblem, quantityValue } from '../../api/quantity.ts';
import type { StandInOptions } from '../../host/runtime/stand-ins.ts';
import type { OptionSpec, ParsedArgs } from '../../lib/flags/getopt.ts';
import { formatGoDuration, parseGoDuration } from '../../lib/go/duration.ts';
import { UsageError } from '../../shell/numbers.ts';

export const behaviourOptions = [
  'crash',
  'crash-after',
  'start-delay',
  'not-ready',
  'memory',
  'port',
  'replace',
];

export const optionSpec: OptionSpec = {
  simulated: `all,A all-tags auto builds file,f= show list,l remove help,h crash crash-after= start-delay= not-ready memory= port,p= replace`,
};

export const help = `Runs a stand-in in place of an image that Kubarium does not have.

A stand-in runs the shell commands of a container, its probes and its hooks. It skips
each program that it lacks, and says so. In place of the application, it serves a page
about itself on any port, or exits with code 0 in an init container or a Job. For each
request, it calls the Services that its container names. To correct what it assumes,
edit the output of 'standin --show IMAGE', and add it with -f.

Usage:
  standin [OPTION]... IMAGE...   Create stand-ins, or replace their options
  standin [OPTION]... --all      Create them for all images that Pods cannot pull
  standin [OPTION]... --auto     From now on, use one for each image that Kubarium lacks
  standin --builds               From now on, finish each docker build that needs a compiler
                                 or a missing image, as a stand-in
  standin -f FILE                Add image descriptions: ports, pages, log lines, calls
  standin --show [IMAGE]         Print an image's description, or list the described ones
  standin --list                 List the stand-ins
  standin --remove IMAGE...      Remove stand-ins (with --all: every one)
  standin --remove --auto        Turn --auto off. --builds is turned off in the same way

      --all-tags                 Cover every missing tag of each image, not only one

--all-tags and --auto leave out misspelt well-known images, and those that you have
built. The options of one tag win over those of --all-tags, and those over --auto.

Options that also change running containers, at once:
      --crash                    Exit with code 1, 3s after the container starts
      --crash-after DURATION     The same, after this time
      --not-ready                Fail readiness probes, if the container has one
      --memory QUANTITY          Use this much memory, such as 300Mi

Options that take effect when a container next starts:
      --start-delay DURATION     Wait before listening and passing probes, such as 30s
  -p, --port PORT                Also listen on this TCP port (can be repeated)
      --replace                  Also replace an image that the registry has, in Pods

Examples:
  standin --all-tags jane/shop
  standin jane/shop:1.0
  standin jane/shop:1.0 --memory 300Mi
  standin jane/shop:1.0          Without options, it is healthy again
`;

const defaultCrashMs = 3_000;
const maxDurationMs = 86_400_000;
const maxMemoryBytes = 1024 ** 4;
const maxPorts = 20;

const invalid = (option: string, text: string, wanted: string): UsageError =>
  new UsageError(`invalid value "${text}" for --${option}: use ${wanted}`, 2);

function readDuration(words: ParsedArgs, option: string): number | undefined {
  const text = words.value(option);
  if (text === undefined) return undefined;
  const ms = parseGoDuration(/^\d+(\.\d+)?$/.test(text) ? `${text}s` : text);
  if (ms !== undefined && ms >= 0 && ms <= maxDurationMs) return ms;
  throw invalid(option, text, 'a duration of at most 24h, such as 30s or 2m');
}

function readMemory(words: ParsedArgs): number | undefined {
  const text = words.value('memory');
  if (text === undefined) return undefined;
  const bytes = quantityProblem(text) === undefined ? quantityValue(text) : 0;
  // The lower limit catches `300` and `300m`, which mean 300 bytes and 0.3 bytes.
  if (bytes >= 1_000_000 && bytes <= maxMemoryBytes) return bytes;
  throw invalid('memory', text, 'a quantity from 1M to 1Ti, such as 300Mi');
}

function readPorts(words: ParsedArgs): readonly number[] {
  const texts = words.values('port').flatMap((text) => text.split(','));
  if (texts.length > maxPorts) throw new UsageError(`use --port at most ${maxPorts} times`, 2);
  return texts.map((text) => {
    if (/^[1-9]\d*$/.test(text) && Number(text) < 65_536) return Number(text);
    throw invalid('port', text, 'a number from 1 to 65535');
  });
}

/** Reads the behaviour from a command line. Throws a UsageError for an invalid value. */
export function readStandInOptions(words: ParsedArgs): StandInOptions {
  const crashAfterMs =
    readDuration(words, 'crash-after') ?? (words.has('crash') ? defaultCrashMs : undefined);
  const startDelayMs = readDuration(words, 'start-delay');
  const memoryBytes = readMemory(words);
  const ports = readPorts(words);
  return {
    ...(crashAfterMs === undefined ? {} : { crashAfterMs }),
    ...(startDelayMs === undefined ? {} : { startDelayMs }),
    ...(words.has('not-ready') ? { isNotReady: true } : {}),
    ...(memoryBytes === undefined ? {} : { memoryBytes }),
    ...(words.has('replace') ? { replacesImage: true } : {}),
    ...(ports.length === 0 ? {} : { ports }),
  };
}

/** Formats the options that reach running containers, as they are typed. */
export const formatLiveOptions = ({ crashAfterMs, isNotReady, memoryBytes }: StandInOptions) => [
  ...(crashAfterMs === undefined ? [] : [`--crash-after=${formatGoDuration(crashAfterMs)}`]),
  ...(isNotReady === true ? ['--not-ready'] : []),
  ...(memoryBytes === undefined ? [] : [`--memory=${formatMemory(memoryBytes)}`]),
];

/** Formats the options that a container reads only when it starts. */
export const formatStartOptions = ({ startDelayMs, ports = [], replacesImage }: StandInOptions) => [
  ...(startDelayMs === undefined ? [] : [`--start-delay=${formatGoDuration(startDelayMs)}`]),
  ...ports.map((port) => `--port=${port}`),
  ...(replacesImage === true ? ['--replace'] : []),
];

export const formatMemory = (bytes: number): string =>
  formatQuantity(quantityOf(bytes, bytes % 1024 ** 2 === 0 ? 'BinarySI' : 'DecimalSI'));
