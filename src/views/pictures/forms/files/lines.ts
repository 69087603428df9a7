/** Chooses the lines of a file that a picture shows, and hides the secrets in them. */
import { isObject } from '../../../../lib/json.ts';
import type { FileReading } from '../../read-files.ts';

export interface Line {
  readonly text: string;
  readonly change: 'added' | 'removed' | undefined;
}

/** A file without keys is shown whole up to this many lines. */
const maxShortFile = 2;
const hidden = '•••';

/** Returns what a file holds, if its lines must not be drawn or would say nothing. */
export function contentOf(
  text: string,
): 'privateKey' | 'certificate' | 'keyPair' | 'binary' | undefined {
  const hasCertificate = text.includes('-----BEGIN CERTIFICATE-----');
  if (text.includes('PRIVATE KEY-----')) return hasCertificate ? 'keyPair' : 'privateKey';
  if (hasCertificate) return 'certificate';
  return /[^\P{C}\t\r\n]/u.test(text) || text.startsWith('-----BEGIN') ? 'binary' : undefined;
}

/** Keeps the id of a bootstrap token. */
const withoutTokens = (line: string): string =>
  line.replaceAll(/\b([a-z0-9]{6})\.[a-z0-9]{16}\b/g, `$1.${hidden}`);

function withoutSecrets(line: string, isSecret: boolean): string {
  if (isSecret && !/^(apiVersion|kind|name|namespace|type):/.test(line))
    return line.replace(/^([\w.-]+: *)?(.*)/, (_, key = '', value) => key + (value && hidden));
  return withoutTokens(line)
    .replaceAll(
      /((?:secret|passw(?:or)?d|token|[_-]key|-data)"?\s*[:=]\s*)(?![\s/]|\w+\.•).+/gi,
      `$1${hidden}`,
    )
    .replaceAll(/(?=[\w+/]*\d)(?<![\w+/])(?!\/)[\w+/]{40,}=*/g, hidden);
}

function linesOf(text = ''): string[] {
  if (contentOf(text) !== undefined) return [];
  const isSecret = /^kind: *Secret$/m.test(text);
  return text
    .split('\n')
    .map((line) => line.trim().replace(/^- /, '').replaceAll(/\s+/g, ' '))
    .filter((line) => line !== '' && !line.startsWith('#'))
    .map((line) => withoutSecrets(line, isSecret));
}

const hasKey = (line: string, key: string): boolean =>
  key.startsWith('^') ? line.startsWith(key.slice(1)) : line.includes(key);

const keyOf = (line: string): string | undefined => line.split(/[:=]/, 1)[0];

/** Merges two versions. A removed line comes before the line that replaced it. */
function compareLines(before: readonly string[], now: readonly string[]): Line[] {
  const rest = [...before];
  const lines: Line[] = [];
  const remove = (count: number): void =>
    void lines.push(...rest.splice(0, count).map((text) => ({ text, change: 'removed' as const })));
  for (const [index, text] of now.entries()) {
    const later = now.slice(index);
    const replacementOf = (old: string) =>
      later.find((each) => each === old) ??
      later.find((each) => keyOf(each) === keyOf(old) && !before.includes(each));
    while (rest[0] !== undefined && replacementOf(rest[0]) === undefined) remove(1);
    if (rest[0] !== undefined && rest[0] !== text && replacementOf(rest[0]) === text) remove(1);
    const place = rest.indexOf(text);
    if (place >= 0) rest.splice(place, 1);
    lines.push({ text, change: place < 0 ? 'added' : undefined });
  }
  remove(rest.length);
  return lines;
}

/** If only a line's indentation has changed, returns both versions, with a dot for each space. */
function withIndentation(line: Line, before: string, now: string): Line[] {
  const [old, text] = [before, now].map((version) => {
    const [only, other] = version
      .split('\n')
      .filter((each) => each.trim().replace(/^- /, '') === line.text);
    return other ? undefined : only?.replace(/^ +/, (spaces) => '·'.repeat(spaces.length));
  });
  if (old === undefined || text === undefined || old === text) return [line];
  return [
    { text: old, change: 'removed' },
    { text, change: 'added' },
  ];
}

/**
 * Returns the lines that have one of the keys. Without keys, returns the changed lines, or a short file.
 * @param isNamed whether the subject names the file itself, and not only its folder.
 */
export function chooseLines(
  { now, before }: FileReading,
  keys: readonly string[],
  isNamed: boolean,
): Line[] {
  if (now?.kind !== 'file') return [];
  const unchanged = (text: string): Line => ({ text, change: undefined });
  if (keys.length > 0 && /^\{.*\}\n$/m.test(now.text.slice(now.text.lastIndexOf('\n{') + 1)))
    return lastEntryOf(now.text, keys).map(unchanged);
  const [old = [], lines = []] = [before, now].map((version) =>
    linesOf(version?.text).filter(
      (line) => keys.length === 0 || keys.some((key) => hasKey(line, key)),
    ),
  );
  const all = before && before.text !== now.text ? compareLines(old, lines) : lines.map(unchanged);
  if (before && keys.length > 0 && all.every(({ change }) => !change))
    return all.flatMap((line) => withIndentation(line, before.text, now.text));
  const isWhole = keys.length > 0 || (isNamed && lines.length <= maxShortFile);
  return isWhole ? all : all.filter(({ change }) => change);
}

/** Returns the fields of a JSON log's last line that has each `field=value`. */
function lastEntryOf(log: string, keys: readonly string[]): string[] {
  const fields = keys.map((key) => key.split('='));
  for (const line of log.trimEnd().split('\n').toReversed()) {
    if (!fields.every(([, wanted = '']) => line.includes(wanted))) continue;
    const entry = parseEntry(line);
    const values = fields.map(([path = '']) => {
      const value = path
        .split('.')
        .reduce<unknown>((part, name) => (isObject(part) ? part[name] : undefined), entry);
      return typeof value === 'object' ? '{…}' : value?.toString();
    });
    if (entry && fields.every(([, wanted], index) => !wanted || wanted === values[index]))
      return fields.flatMap(([path], index) =>
        values[index] === undefined ? [] : withoutSecrets(`${path}: ${values[index]}`, false),
      );
  }
  return [];
}

function parseEntry(line: string): unknown {
  try {
    return JSON.parse(line);
  } catch {
    return undefined;
  }
}

/** Shortens a line, and keeps the part at `focus`. */
export function excerpt(line: string, length: number, focus = 0): string {
  if (line.length <= length) return line;
  const start = Math.min(focus - Math.floor(length / 3), line.length - length + 1);
  if (focus < length - 8 || start <= 0) return `${line.slice(0, length - 1)}…`;
  return `…${excerpt(line.slice(start), length - 1)}`;
}

export const shortPath = (path: string, length: number): string =>
  path.length <= length ? path : `…${path.slice(1 - length).replace(/^[^/]+(?=\/.)/, '')}`;

/** Returns the end of a chain of errors, where Go puts the cause. */
export function causeOf(error: string): string {
  const parts = withoutTokens(error).split(/: (?:rpc error: code = \w+ desc = )?/);
  const start = parts.findLastIndex((_, index) => parts.slice(index).join(': ').length > 32);
  return parts
    .slice(Math.max(0, start))
    .join(': ')
    .replace(/\. [A-Z].*/, '');
}

/** Breaks a message into lines. */
export function wrap(message: string, length: number, maxLines: number): string[] {
  const lines =
    message.match(new RegExp(`\\S.{0,${length - 1}}(?=\\s|$)|\\S{${length}}`, 'g')) ?? [];
  const last = excerpt(lines.slice(maxLines - 1).join(' '), length);
  return lines.length <= maxLines ? [...lines] : [...lines.slice(0, maxLines - 1), last];
}
