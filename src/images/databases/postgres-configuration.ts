/** Reads PostgreSQL's command line, postgresql.conf and pg_hba.conf. */
import { normalizePath, type Process } from '../../host/index.ts';
import { reportNotSimulated } from '../../host/notes/not-simulated.ts';
import { formatMicroTime } from '../../kernel/calendar.ts';
import { type GivenSetting, settingType } from '../../lib/settings.ts';
import { StartError } from '../entry-point.ts';
import { parseOptions } from '../options.ts';
import type { HbaRule } from './postgres-dialect.ts';
import { postgresFlags, postgresParameters } from './postgres-settings.ts';

export const socketFolder = '/var/run/postgresql';

/** Formats log lines such as `LOG:  text` with their time. */
export function formatLog({ site }: Process, lines: readonly string[]): string {
  const at = formatMicroTime(site.clock)
    .replace('T', ' ')
    .replace(/\d{3}Z$/, ' UTC');
  return lines.map((line) => `${at} [1] ${line}`).join('\n');
}

export const fatal = (process: Process, ...lines: readonly string[]): StartError =>
  new StartError(formatLog(process, lines));

/** The options that stand for a parameter. */
const parameterOfLetter: Readonly<Record<string, string>> = {
  h: 'listen_addresses',
  k: 'unix_socket_directories',
  p: 'port',
  N: 'max_connections',
  B: 'shared_buffers',
  D: 'data_directory',
};

/** Returns the parameters: the defaults, overridden by the file and then by the command line. */
export function readParameters(process: Process): Map<string, string> {
  const { env, files, cwd } = process;
  const own = readCommandLine(process);
  const option = (name: string) => own.findLast(([other]) => other === name)?.[1];
  const folder = normalizePath(option('data_directory') ?? env['PGDATA'] ?? '', cwd);
  const path = normalizePath(option('config_file') ?? `${folder}/postgresql.conf`, cwd);
  const text = files.read(path);
  if (text === undefined || files.isUnreadable(path)) {
    const reason = text === undefined ? 'No such file or directory' : 'Permission denied';
    throw new StartError(
      `postgres: could not access the server configuration file "${path}": ${reason}`,
      2,
    );
  }
  const given = [...parseFile(process, path, text), ...own];
  reportNotSimulated(process, postgresParameters, given);
  return new Map([
    ['listen_addresses', 'localhost'],
    ['port', env['PGPORT'] ?? '5432'],
    ['max_connections', '100'],
    ['unix_socket_directories', socketFolder],
    ['data_directory', folder],
    ['config_file', path],
    ['hba_file', `${folder}/pg_hba.conf`],
    ...given,
  ]);
}

function readCommandLine(process: Process): GivenSetting[] {
  const words = process.args.slice(1).map((word) => word.replace(/^--(?=.)/, '-c'));
  const letters = [...'cDhkpNBieEFjlOPsTCdfrStW'].map((letter) => `${letter}=${letter}`).join(' ');
  const { given, invalid, operands } = parseOptions(words, { flags: postgresFlags, letters });
  const usage = (text: string) =>
    new StartError(`postgres: ${text}\nTry "postgres --help" for more information.`);
  if (invalid !== undefined) throw usage(`invalid option -- '${invalid.slice(1)}'`);
  if (operands.length > 0) throw usage(`invalid argument: "${operands[0]}"`);
  reportNotSimulated(process, postgresFlags, given);
  return given.flatMap(([letter, text]): GivenSetting[] => {
    if (letter === 'i') return [['listen_addresses', '*']];
    const [written, value] =
      letter === 'c' ? text.split(/=(.*)/s) : [parameterOfLetter[letter], text];
    if (written === undefined) return [];
    if (value === undefined) throw fatal(process, `FATAL:  -c ${written} requires a value`);
    const name = written.trim().toLowerCase().replaceAll('-', '_');
    const problem = parameterError(name, value);
    if (problem !== undefined) throw fatal(process, `FATAL:  ${problem}`);
    return [[name, value]];
  });
}

function parameterError(name: string, value: string): string | undefined {
  const type = settingType(postgresParameters, name);
  // Names with a dot belong to extensions.
  if (type === undefined && !name.includes('.'))
    return `unrecognized configuration parameter "${name}"`;
  if (type === 'int' && !/^\d+$/.test(value))
    return `invalid value for parameter "${name}": "${value}"`;
  if (type === 'bool' && !/^(on|off|true|false|yes|no|1|0)$/i.test(value))
    return `parameter "${name}" requires a Boolean value`;
  return undefined;
}

function parseFile(process: Process, path: string, text: string): GivenSetting[] {
  const fail = (problem: string) =>
    fatal(process, `LOG:  ${problem}`, `FATAL:  configuration file "${path}" contains errors`);
  return text.split('\n').flatMap((line, index): GivenSetting[] => {
    const tokens = (line.match(/'(?:''|[^'])*'|#.*|=|[^\s=#']+/g) ?? []).filter(
      (one) => one[0] !== '#',
    );
    if (tokens.length === 0) return [];
    const [written = '', quoted, extra] = tokens.filter((token) => token !== '=');
    const place = `in file "${path}" line ${index + 1}`;
    const wrong = quoted === '*' ? quoted : extra;
    if (quoted === undefined || wrong !== undefined)
      throw fail(
        `syntax error ${place}, near ${wrong === undefined ? 'end of line' : `token "${wrong}"`}`,
      );
    const [name, value] = [written.toLowerCase(), quoted.replace(/^'(.*)'$/, '$1')];
    const problem = parameterError(name, value);
    if (problem !== undefined)
      throw fail(problem.startsWith('unrec') ? `${problem} ${place}` : problem);
    return [[name, value]];
  });
}

const methods = /^(trust|reject|scram-sha-256|md5|password|gss|ident|peer|ldap|radius|cert|pam)$/;

/** Returns the rules of pg_hba.conf. There is no TLS, so `hostssl` lines never match. */
export function readHbaRules(process: Process, path: string): HbaRule[] {
  const fail = (problem: string) =>
    fatal(process, `LOG:  ${problem}`, `FATAL:  could not load ${path}`);
  const text = process.files.read(path);
  if (text === undefined) throw fail(`could not open file "${path}": No such file or directory`);
  return text.split('\n').flatMap((line): HbaRule[] => {
    const [type = '', databases = '', users = '', ...rest] = line
      .replace(/#.*/, '')
      .trim()
      .split(/\s+/);
    if (type === '' || type === 'hostssl') return [];
    if (!/^(local|host|hostnossl)$/.test(type)) throw fail(`invalid connection type "${type}"`);
    const isLocal = type === 'local';
    const [address = '', method = ''] = isLocal ? ['', ...rest] : rest;
    if (!methods.test(method)) throw fail(`invalid authentication method "${method}"`);
    return [{ isLocal, databases: databases.split(','), users: users.split(','), address, method }];
  });
}
