/** `crictl ps`, `pods` and `images`. */
import {
  type Container,
  type ContainerRuntime,
  type Image,
  referenceOf,
  type Sandbox,
} from '../../host/runtime/index.ts';
import { linearRegExp } from '../../kernel/regexp/linear.ts';
import type { ParsedArgs } from '../../shell/command.ts';
import { CrictlError } from './errors.ts';

/** Truncates an id to 13 characters, as crictl does. */
const short = (id: string): string => id.slice(0, 13);

/** Formats an age as Docker does: `5 minutes ago`. */
export function formatAge(ms: number): string {
  const seconds = Math.floor(ms / 1000);
  if (seconds < 1) return 'Less than a second ago';
  if (seconds === 1) return '1 second ago';
  if (seconds < 60) return `${seconds} seconds ago`;
  const minutes = Math.floor(seconds / 60);
  if (minutes === 1) return 'About a minute ago';
  if (minutes < 60) return `${minutes} minutes ago`;
  const hours = Math.round(seconds / 3600);
  if (hours === 1) return 'About an hour ago';
  if (hours < 48) return `${hours} hours ago`;
  return `${Math.floor(hours / 24)} days ago`;
}

/** Formats columns as Go's tabwriter does, with a minimum width of 20 and a padding of 3. */
function table(rows: readonly (readonly string[])[]): string {
  const widths = (rows[0] ?? []).map((_, i) =>
    Math.max(20, ...rows.map((row) => (row[i] ?? '').length + 3)),
  );
  return rows
    .map((row) => {
      const cells = row.map((cell, i) =>
        i === row.length - 1 ? cell : cell.padEnd(widths[i] ?? 0),
      );
      return `${cells.join('')}\n`;
    })
    .join('');
}

const stateTexts = { created: 'Created', running: 'Running', exited: 'Exited' } as const;

/** Whether a text matches a filter such as `--name`, which is a regular expression. */
function matches(pattern: string | undefined, text: string): boolean {
  try {
    return pattern === undefined || linearRegExp(pattern).test(text);
  } catch {
    throw new CrictlError(`invalid regex: ${pattern ?? ''}`);
  }
}

function hasLabel(words: ParsedArgs, labels: Readonly<Record<string, string>>): boolean {
  const [key = '', value] = (words.value('L') ?? '').split('=');
  return key === '' || labels[key] === value;
}

/** Sorts newest first, and applies `--last` or `--latest`. */
function newest<T>(all: readonly T[], words: ParsedArgs): readonly T[] {
  const most = words.has('l') ? 1 : Number(words.value('n') ?? 0);
  return all.toReversed().slice(0, most > 0 ? most : undefined);
}

/** Returns the containers that match the filter options. */
export function filterContainers(
  runtime: ContainerRuntime,
  words: ParsedArgs,
): readonly Container[] {
  const wanted = words.value('s')?.toLowerCase();
  if (wanted !== undefined && !['created', 'running', 'exited', 'unknown'].includes(wanted)) {
    throw new CrictlError('--state should be one of created, running, exited or unknown');
  }
  const hasAll = words.has('a') || words.has('l') || words.has('n');
  const image = words.value('I');
  const found = [...runtime.containers.values()].filter(
    ({ state, config, sandbox, image: own }) =>
      (hasAll || state === (wanted ?? 'running')) &&
      matches(words.value('N'), config.name) &&
      matches(words.value('S'), sandbox.config.namespace) &&
      sandbox.id.startsWith(words.value('p') ?? '') &&
      (image === undefined || runtime.findImage(image) === own) &&
      hasLabel(words, config.labels),
  );
  return newest(found, words);
}

/** `crictl ps`. */
export function showContainers(runtime: ContainerRuntime, words: ParsedArgs, now: number): string {
  const shown = filterContainers(runtime, words);
  if (words.has('q')) return shown.map(({ id }) => `${id}\n`).join('');
  const cut = words.has('T') ? (id: string) => id : short;
  const head = ['CONTAINER', 'IMAGE', 'CREATED', 'STATE', 'NAME', 'ATTEMPT', 'POD ID', 'POD'];
  const rows = shown.map(({ id, image, createdAt, state, config, sandbox }) => [
    cut(id),
    cut(image.digest.slice(7)),
    formatAge(now - createdAt),
    stateTexts[state],
    config.name,
    String(config.attempt),
    cut(sandbox.id),
    sandbox.config.name,
    sandbox.config.namespace,
  ]);
  return table([[...head, 'NAMESPACE'], ...rows]);
}

/** `crictl pods`. */
export function showPods(runtime: ContainerRuntime, words: ParsedArgs, now: number): string {
  const wanted = words.value('s')?.toLowerCase();
  if (wanted !== undefined && wanted !== 'ready' && wanted !== 'notready') {
    throw new CrictlError('--state should be ready or notready');
  }
  const found = [...runtime.sandboxes.values()].filter(
    ({ isReady, config }: Sandbox) =>
      (wanted === undefined || isReady === (wanted === 'ready')) &&
      matches(words.value('N'), config.name) &&
      matches(words.value('S'), config.namespace) &&
      hasLabel(words, config.labels),
  );
  const shown = newest(found, words);
  if (words.has('q')) return shown.map(({ id }) => `${id}\n`).join('');
  const head = ['POD ID', 'CREATED', 'STATE', 'NAME', 'NAMESPACE', 'ATTEMPT', 'RUNTIME'];
  const rows = shown.map(({ id, createdAt, isReady, config }) => [
    words.has('T') ? id : short(id),
    formatAge(now - createdAt),
    isReady ? 'Ready' : 'NotReady',
    config.name,
    config.namespace,
    String(config.attempt),
    config.runtimeHandler ?? '(default)',
  ]);
  return table([head, ...rows]);
}

/** Formats a size with three digits (`71MB`, `740kB`), as go-units' HumanSizeWithPrecision. */
function sizeText(bytes: number): string {
  const units = ['B', 'kB', 'MB', 'GB'];
  let value = bytes;
  let i = 0;
  for (; value >= 1000 && i < units.length - 1; i++) value /= 1000;
  return `${Number(value.toPrecision(3))}${units[i]}`;
}

/** `crictl images`. */
export function showImages(runtime: ContainerRuntime, words: ParsedArgs): string {
  const [wanted] = words.operands;
  const shown = [...runtime.localImages]
    .filter((image) => wanted === undefined || runtime.findImage(wanted) === image)
    .sort((a: Image, b: Image) => (referenceOf(a) < referenceOf(b) ? -1 : 1));
  if (words.has('q')) return shown.map(({ digest }) => `${digest}\n`).join('');
  const head = ['IMAGE', 'TAG', 'IMAGE ID', 'SIZE'];
  const rows = shown.map(({ repository, tag, digest, sizeBytes }) => [
    repository,
    tag,
    digest.slice(7, 20),
    sizeText(sizeBytes),
  ]);
  return table([head, ...rows]);
}
