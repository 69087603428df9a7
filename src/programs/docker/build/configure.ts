/** The instructions that change only an image's configuration, such as `ENV` and `CMD`. */
import { isUnsimulatedSignal, parseSignal } from '../../../host/processes/program.ts';
import type { ImageConfig } from '../../../host/runtime/built-image.ts';
import { goDurationProblem, parseGoDuration } from '../../../lib/go/duration.ts';
import { goQuote } from '../../../lib/go/text.ts';
import type { Json } from '../../../lib/json.ts';
import { BuildError, notSimulated } from './build-error.ts';
import { type Instruction, parseJsonList } from './instructions.ts';

export interface ConfigChange {
  readonly fields: Partial<ImageConfig>;
  /** The instruction's arguments as the image's history shows them. */
  readonly shown: string;
}

const quotedList = (words: readonly string[]): string => `[${words.map(goQuote).join(' ')}]`;

/** Returns the arguments of `RUN`, `CMD` or `ENTRYPOINT`. The shell form runs in the image's shell. */
export function commandOf(
  { args, isJson }: Pick<Instruction, 'args' | 'isJson'>,
  { other }: ImageConfig,
): readonly string[] {
  const shell = (other?.['Shell'] as readonly string[] | undefined) ?? ['/bin/sh', '-c'];
  return isJson ? args : [...shell, args.join(' ')];
}

/**
 * @param expand expands the variables in a word.
 * @param hasOwnCommand whether the stage has had a `CMD`. Otherwise `ENTRYPOINT` clears the base's.
 */
export function configure(
  instruction: Instruction,
  config: ImageConfig,
  expand: (word: string) => string,
  hasOwnCommand: boolean,
): ConfigChange {
  const { keyword, args, pairs, rest } = instruction;
  const other = (name: string, value: Json) => ({ other: { ...config.other, [name]: value } });
  switch (keyword) {
    case 'ENV':
    case 'LABEL': {
      const given = pairs.map(([name, value = '']) => [expand(name), expand(value)] as const);
      const field = keyword === 'ENV' ? 'env' : 'labels';
      const fields = { [field]: { ...config[field], ...Object.fromEntries(given) } };
      return { fields, shown: given.map((pair) => pair.join('=')).join(' ') };
    }
    case 'CMD':
    case 'ENTRYPOINT': {
      const words = commandOf(instruction, config);
      const command = hasOwnCommand ? config.command : [];
      const fields = keyword === 'CMD' ? { command: words } : { entrypoint: words, command };
      return { fields, shown: quotedList(words) };
    }
    case 'EXPOSE': {
      const ports = args.flatMap((word) => expand(word).split(/\s+/)).flatMap(parsePorts);
      return {
        fields: { exposedPorts: [...new Set([...config.exposedPorts, ...ports])] },
        shown: `map[${ports.map((port) => `${port}:{}`).join(' ')}]`,
      };
    }
    case 'VOLUME': {
      const paths = args.map(expand);
      if (paths.includes('')) throw new BuildError('VOLUME specified can not be an empty string');
      const volumes = [...new Set([...config.volumes, ...paths])];
      return { fields: { volumes }, shown: `[${paths.join(' ')}]` };
    }
    case 'STOPSIGNAL': {
      const signal = expand(rest);
      if (isUnsimulatedSignal(signal.toUpperCase())) throw notSimulated(`the signal ${signal}`);
      if (!parseSignal(signal.toUpperCase())) throw new BuildError(`invalid signal: ${signal}`);
      return { fields: { stopSignal: signal }, shown: signal };
    }
    case 'USER':
      return { fields: { user: expand(rest) }, shown: expand(rest) };
    case 'SHELL':
      return { fields: other('Shell', args), shown: `[${args.join(' ')}]` };
    case 'HEALTHCHECK':
      return { fields: other('Healthcheck', healthCheckOf(instruction)), shown: rest };
    default:
      // MAINTAINER is only a line of the history.
      return { fields: {}, shown: rest };
  }
}

/** Parses `80`, `53/udp` or `8000-8002`. A host port before a colon is dropped, as in Docker. */
function parsePorts(word: string): string[] {
  if (word === '') return [];
  const [range = '', given = 'tcp'] = word.slice(word.lastIndexOf(':') + 1).split('/');
  const [, start, end = start] = /^(\d{1,5})(?:-(\d{1,5}))?$/.exec(range) ?? [];
  const [first, last, protocol] = [Number(start), Number(end), given.toLowerCase()];
  if (!(first <= last && last < 65_536)) throw new BuildError(`invalid containerPort: ${range}`);
  if (!/^(tcp|udp|sctp)$/.test(protocol)) throw new BuildError(`invalid proto: ${given}`);
  if (last - first >= 1_000) throw notSimulated('a range of more than 1,000 ports');
  return Array.from({ length: last - first + 1 }, (_, i) => `${first + i}/${protocol}`);
}

function healthCheckOf(instruction: Instruction): Json {
  const { rest, options } = instruction;
  if (rest.toUpperCase() === 'NONE') return { Test: ['NONE'] };
  const command = rest.slice('CMD'.length).trim();
  const list = parseJsonList(command, instruction);
  const check: Record<string, Json> = { Test: list ? ['CMD', ...list] : ['CMD-SHELL', command] };
  for (const [flag, [value = '']] of options) {
    const field = flag.replaceAll(/(?:^|-)(\w)/g, (_, letter: string) => letter.toUpperCase());
    const ms = parseGoDuration(value);
    if (flag === 'retries' && !/^\d+$/.test(value))
      throw new BuildError(`strconv.ParseInt: parsing ${goQuote(value)}: invalid syntax`);
    if (flag !== 'retries' && ms === undefined) throw new BuildError(goDurationProblem(value));
    check[field] = flag === 'retries' ? Number(value) : (ms ?? 0) * 1e6;
  }
  return check;
}
