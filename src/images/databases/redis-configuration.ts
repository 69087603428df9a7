/** Reads and validates the settings of a Redis server. */
import { errnoMessage } from '../../host/files/errno.ts';
import { normalizePath, type Process } from '../../host/index.ts';
import { type GivenSetting, settingType } from '../../lib/settings.ts';
import { StartError } from '../entry-point.ts';
import { dayFirstTime } from '../log-times.ts';
import { redisDirectives } from './redis-settings.ts';

/** Returns the official image's defaults. It turns protected mode off. */
export const defaultSettings = ({ cwd }: Process): GivenSetting[] => [
  ['appendonly', 'no'],
  ['bind', '* -::*'],
  ['dir', cwd],
  ['maxclients', '10000'],
  ['maxmemory', '0'],
  ['maxmemory-policy', 'noeviction'],
  ['port', '6379'],
  ['save', '3600 1 300 100 60 10000'],
  ['dbfilename', 'dump.rdb'],
  ['appendfilename', 'appendonly.aof'],
  ['appenddirname', 'appendonlydir'],
  ['protected-mode', 'no'],
  ['requirepass', ''],
  ['stop-writes-on-bgsave-error', 'yes'],
];

/** Splits a line into words. Quotes keep a word together. */
export const splitWords = (line: string): string[] =>
  (line.match(/"[^"]*"|'[^']*'|\S+/g) ?? []).map((word) => word.replace(/^(["'])(.*)\1$/, '$2'));

const maxIncludeDepth = 10;

/** Returns the settings in the configuration file and on the command line. */
export function readSettings(process: Process, version: string): GivenSetting[] {
  const words = process.args.slice(1);
  const path = words[0]?.startsWith('-') === false ? words.shift() : undefined;
  const options = words.map((word) =>
    word.startsWith('--') ? `\n${word.slice(2)}` : ` "${word}"`,
  );
  const parse = (text: string, depth: number): GivenSetting[] =>
    text.split('\n').flatMap((line, index): GivenSetting[] => {
      const [written = '#', ...args] = splitWords(line);
      if (written.startsWith('#')) return [];
      const name = written.toLowerCase();
      const problem = settingError(process, name, args);
      if (problem !== undefined) {
        throw new StartError(
          `\n*** FATAL CONFIG FILE ERROR (Redis ${version}) ***\n` +
            `Reading the configuration file, at line ${index + 1}\n>>> '${line.trim()}'\n${problem}`,
        );
      }
      if (name !== 'include')
        return [[name === 'slaveof' ? 'replicaof' : name, settingValue(name, args)]];
      return depth < maxIncludeDepth ? parse(readFile(process, args[0] ?? ''), depth + 1) : [];
    });
  const given = parse((path === undefined ? '' : readFile(process, path)) + options.join(''), 0);
  // Each `save` adds to the earlier ones, and an empty one removes them.
  const points = given.filter(([name]) => name === 'save').map(([, value]) => value);
  const save = points.slice(points.lastIndexOf('') + 1).join(' ');
  return points.length === 0 ? given : [...given, ['save', save]];
}

function readFile({ files, cwd, site }: Process, written: string): string {
  const path = normalizePath(written, cwd);
  // Redis reads a directory as an empty file.
  const text = files.list(path) === undefined ? files.read(path) : '';
  if (text !== undefined && !files.isUnreadable(path)) return text;
  const reason = errnoMessage(text === undefined ? 'ENOENT' : 'EACCES');
  throw new StartError(
    `1:C ${dayFirstTime(site.clock)} # Fatal error, can't open config file '${path}': ${reason}`,
  );
}

const policies =
  'volatile-lru, volatile-lfu, volatile-random, volatile-ttl, allkeys-lru, allkeys-lfu, allkeys-random, noeviction';
const memoryValue = /^(\d+)([kmg]?b?)$/i;

/** Returns Redis' error for an invalid directive. */
export function settingError(
  { files, cwd }: Process,
  name: string,
  args: readonly string[],
): string | undefined {
  const type = settingType(redisDirectives, name);
  const [value = ''] = args;
  if (type === undefined) return 'Bad directive or wrong number of arguments';
  if (name === 'save')
    return /^(\d+ \d+ ?)*$/.test(args.join(' ')) ? undefined : 'Invalid save parameters';
  const isSingle = type === 'bool' || type === 'int' || /^(requirepass|dir|maxmemory)$/.test(name);
  const count = type === 'list' ? args.join(' ').split(' ').length - 1 : args.length;
  if (args.length === 0 || ((isSingle || type === 'list') && count !== 1))
    return 'wrong number of arguments';
  if (type === 'bool' && !/^(yes|no)$/i.test(value)) return "argument must be 'yes' or 'no'";
  if (type === 'int' && !/^\d+$/.test(value)) return "argument couldn't be parsed into an integer";
  if (name === 'port' && Number(value) > 65_535)
    return 'argument must be between 0 and 65535 inclusive';
  if (name === 'maxmemory' && !memoryValue.test(value)) return 'argument must be a memory value';
  if (name === 'maxmemory-policy' && !policies.split(', ').includes(value.toLowerCase()))
    return `argument(s) must be one of the following: ${policies}`;
  if (name === 'dir' && files.list(normalizePath(value, cwd)) === undefined)
    return errnoMessage('ENOENT');
  return undefined;
}

/** Returns a valid setting as `CONFIG GET` shows it. Sizes are in bytes. */
export function settingValue(name: string, args: readonly string[]): string {
  const text = args.join(' ');
  if (settingType(redisDirectives, name) === 'bool') return text.toLowerCase();
  if (name !== 'maxmemory') return text;
  const [, count, unit = ''] = memoryValue.exec(text.toLowerCase()) ?? [];
  return String(
    Number(count) * (unit.length === 2 ? 1024 : 1000) ** ('kmg'.indexOf(unit[0] ?? 'b') + 1),
  );
}
