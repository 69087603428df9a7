/** The export table, in the format of exports(5), and the access that it gives to a client. */
import { settingType } from '../../lib/settings.ts';
import { type Files, normalizePath } from '../files/files.ts';
import { isInCidr, isIp, prefixOfMask } from '../net/address.ts';
import { readHosts } from '../net/hosts-file.ts';
import { exportSettings } from './settings.ts';

/** The table that the server uses. `exportfs` writes it. */
export const activeExportsPath = '/var/lib/nfs/etab';

/** One directory for one client. */
export interface Export {
  readonly path: string;
  /** An address, a network, a host name, or a pattern for host names. */
  readonly client: string;
  readonly options: readonly string[];
}

/** A client's rights in a directory, and the mapping of its users. */
export interface Access {
  readonly isReadOnly: boolean;
  readonly squash: 'none' | 'root' | 'all';
  readonly anonymous: { readonly uid: number; readonly gid: number };
}

export const nobodyId = 65_534;

export interface ParsedExports {
  readonly exports: readonly Export[];
  /** The warnings and errors, as exportfs prints them. */
  readonly messages: readonly string[];
  readonly hasFailed: boolean;
}

/** Returns the error for the first invalid option. `where` is the file and line. */
export function optionError(options: readonly string[], where: string): string | undefined {
  for (const option of options) {
    const [name = '', value] = option.split(/=(.*)/);
    const type = settingType(exportSettings, name);
    if (type === undefined || (type === 'bool' && value !== undefined))
      return `${where}: unknown keyword "${option}"`;
    if (type === 'int' && !/^-?\d{1,10}$/.test(value ?? ''))
      return `${where.replace(/:(?=\d+$)/, ': ')}: bad ${name} "${option}"`;
  }
  return undefined;
}

const splitOptions = (list: string): string[] => list.split(',').filter(Boolean);

/** Parses a table. As in exportfs, the first syntax error ends the file. */
export function parseExports(text: string, file: string): ParsedExports {
  const exports: Export[] = [];
  const messages: string[] = [];
  const failed = (message: string): ParsedExports => ({
    exports,
    messages: [...messages, message],
    hasFailed: true,
  });
  let number = 0;
  for (const line of text.split(/(?<!\\)\n/)) {
    number += line.split('\n').length;
    const words = line.replaceAll('\\\n', ' ').match(/#.*|"[^"]*"|[^ \t\r]+/g) ?? [];
    const [first, ...clients] = words.filter((word) => !word.startsWith('#'));
    if (first === undefined) continue;
    const path = first.replace(/^"(.*)"$/, '$1');
    const defaults = clients[0]?.startsWith('-')
      ? splitOptions(clients.shift()?.slice(1) ?? '')
      : [];
    for (const word of clients.length === 0 ? [''] : clients) {
      const [, host = '', list] = /^([^(]*)(\(.*)?$/s.exec(word) ?? [];
      if (list !== undefined && host === '')
        messages.push(`No host name given with ${path} ${word}, suggest *${word} to avoid warning`);
      if (list === undefined && defaults.length === 0)
        messages.push(`No options for ${path} ${word}: suggest ${word}(sync) to avoid warning`);
      if (list !== undefined && !/^\([^)]*\)$/.test(list))
        return failed(`${file}:${number}: syntax error: bad option list`);
      const options = [...defaults, ...splitOptions(list?.slice(1, -1) ?? '')];
      const error = optionError(options, `${file}:${number}`);
      if (error !== undefined) return failed(error);
      const client = host || '*';
      if (!options.some((option) => option.endsWith('subtree_check')))
        messages.push(subtreeWarning(`${file} [${number}]`, `${client}:${path}`));
      exports.push({ path: path.startsWith('/') ? normalizePath(path) : path, client, options });
    }
  }
  return { exports, messages, hasFailed: false };
}

export const subtreeWarningMark = "Neither 'subtree_check'";

const subtreeWarning = (where: string, name: string): string =>
  `${where}: ${subtreeWarningMark} or 'no_subtree_check' specified for export "${name}".\n` +
  "  Assuming default behaviour ('no_subtree_check').\n" +
  '  NOTE: this default has changed since nfs-utils version 1.0.x\n';

/** Returns the last of these options that an export has, or else the first. */
export const choiceOf = ({ options }: Export, ...choices: readonly [string, ...string[]]): string =>
  options.findLast((option) => choices.includes(option)) ?? choices[0];

export const optionValue = (options: readonly string[], name: string): string | undefined =>
  options.findLast((option) => option.startsWith(`${name}=`))?.slice(name.length + 1);

export function accessOf(one: Export): Access {
  const idOf = (name: string): number => Number(optionValue(one.options, name) ?? nobodyId) >>> 0;
  const isAll = choiceOf(one, 'no_all_squash', 'all_squash') === 'all_squash';
  const isRoot = choiceOf(one, 'root_squash', 'no_root_squash') === 'root_squash';
  return {
    isReadOnly: choiceOf(one, 'ro', 'rw') === 'ro',
    squash: isAll ? 'all' : isRoot ? 'root' : 'none',
    anonymous: { uid: idOf('anonuid'), gid: idOf('anongid') },
  };
}

export const formatExports = (exports: readonly Export[]): string =>
  exports
    .map(({ path, client, options }) => {
      return `${/\s/.test(path) ? `"${path}"` : path}\t${client}(${options.join(',')})\n`;
    })
    .join('');

export const readActiveExports = (files: Files): readonly Export[] =>
  parseExports(files.read(activeExportsPath) ?? '', activeExportsPath).exports;

/** The kinds of client, from the most specific. The first kind that matches decides. */
export const clientKinds = ['host', 'network', 'pattern', 'anyone'] as const;

export function clientKindOf(client: string): (typeof clientKinds)[number] {
  if (client === '*') return 'anyone';
  return client.includes('/') ? 'network' : /[*?@]/.test(client) ? 'pattern' : 'host';
}

/** Returns the exports in the order in which they are tried and listed. */
export const inMatchOrder = (exports: readonly Export[]): readonly Export[] =>
  clientKinds.flatMap((kind) => exports.filter(({ client }) => clientKindOf(client) === kind));

/** Whether a name matches a pattern with `*` and `?`. */
function matchesPattern(pattern: string, name: string): boolean {
  let ends = [0];
  for (const letter of pattern) {
    const [first = Infinity] = ends;
    ends =
      letter === '*'
        ? [...Array(name.length + 1).keys()].filter((end) => end >= first)
        : ends.filter((end) => letter === '?' || name[end] === letter).map((end) => end + 1);
  }
  return ends.includes(name.length);
}

/** Whether an address is an export's client. A pattern matches the address only if it has no name. */
export function isClientOf({ client }: Export, ip: string, files: Files): boolean {
  const names = readHosts(files).flatMap((host) => (host.ip === ip ? host.names : []));
  const [network = '', mask = ''] = client.split('/');
  switch (clientKindOf(client)) {
    case 'anyone':
      return true;
    case 'network':
      return isInCidr(ip, `${network}/${isIp(mask) ? prefixOfMask(mask) : mask}`);
    case 'pattern':
      return (names.length > 0 ? names : [ip]).some((name) => matchesPattern(client, name));
    case 'host':
      return client === ip || names.includes(client);
  }
}
