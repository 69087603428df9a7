/** `crictl ps`, `pods` and `images`. */
import type { Container, ContainerRuntime, Image, Sandbox } from '../../host/runtime/index.ts';
import { linearRegExp } from '../../kernel/regexp/linear.ts';
import { standInLabels } from '../../host/runtime/stand-in-labels.ts';
import type { Json } from '../../lib/json.ts';
import type { UrfaveArgs } from '../../lib/flags/urfave-flags.ts';
import { CrictlError } from './errors.ts';
import { findImage, imageStatus, listImages } from './images.ts';
import { formatOutput } from './output.ts';

/** Truncates an id to 13 characters, as crictl does. */
const short = (id: string): string => id.slice(0, 13);

/** Formats an age as Docker does: `5 minutes ago`. */
function formatAge(ms: number): string {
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

/** Formats a table with one more column, NOTE, if a row has a note. */
function tableWithNotes(head: readonly string[], rows: readonly (readonly string[])[]): string {
  return table([rows.some((row) => row.length > head.length) ? [...head, 'NOTE'] : head, ...rows]);
}

const noteOf = ({ standInFor }: Image): readonly string[] =>
  standInFor === undefined ? [] : ['stand-in'];

const stateTexts = { created: 'Created', running: 'Running', exited: 'Exited' } as const;

/** Whether a text matches a filter such as `--name`, which is a regular expression. */
function matches(pattern: string | undefined, text: string): boolean {
  try {
    return pattern === undefined || linearRegExp(pattern).test(text);
  } catch {
    throw new CrictlError(`invalid regex: ${pattern ?? ''}`);
  }
}

const hasLabels = (words: UrfaveArgs, labels: Readonly<Record<string, string>>): boolean =>
  words.values('label').every((pair) => {
    const [key = '', value] = pair.split('=');
    if (value === undefined) throw new CrictlError(`incorrectly specified label: ${pair}`);
    return labels[key] === value;
  });

/** Returns the labels that the kubelet puts on everything that it creates for a Pod. */
const podLabels = ({ config }: Sandbox): Readonly<Record<string, string>> => ({
  'io.kubernetes.pod.name': config.name,
  'io.kubernetes.pod.namespace': config.namespace,
  'io.kubernetes.pod.uid': config.uid,
});

const sandboxLabels = (sandbox: Sandbox): Readonly<Record<string, string>> => ({
  ...sandbox.config.labels,
  ...podLabels(sandbox),
});

export const containerLabels = ({
  config,
  image,
  sandbox,
}: Container): Readonly<Record<string, string>> => ({
  'io.kubernetes.container.name': config.name,
  ...podLabels(sandbox),
  ...standInLabels(image),
});

/** Formats a list for `--output`. Returns undefined if a table is wanted. */
function formatList(list: () => Json, words: UrfaveArgs): string | undefined {
  const format = words.value('output') ?? 'table';
  if (format === 'json' || format === 'yaml') return formatOutput(list(), words);
  if (format !== 'table') throw new CrictlError(`unsupported output format "${format}"`);
  return undefined;
}

const nanoseconds = (ms: number): string => `${Math.floor(ms)}000000`;

/** Sorts newest first, and applies `--last` or `--latest`. */
function newest<T>(all: readonly T[], words: UrfaveArgs): readonly T[] {
  const most = words.has('latest') ? 1 : Number(words.value('last') ?? 0);
  return all.toReversed().slice(0, most > 0 ? most : undefined);
}

/** Returns the containers that match the filter options. */
export function filterContainers(
  runtime: ContainerRuntime,
  words: UrfaveArgs,
): readonly Container[] {
  const wanted = words.value('state')?.toLowerCase();
  if (wanted !== undefined && !['created', 'running', 'exited', 'unknown'].includes(wanted)) {
    throw new CrictlError('--state should be one of created, running, exited or unknown');
  }
  const hasAll = words.has('all') || words.has('latest') || words.has('last');
  const image = words.value('image');
  const found = [...runtime.containers.values()].filter((container) => {
    const { id, state, config, sandbox, image: own } = container;
    return (
      (wanted === undefined ? hasAll || state === 'running' : state === wanted) &&
      id.startsWith(words.value('id') ?? '') &&
      matches(words.value('name'), config.name) &&
      matches(words.value('namespace'), sandbox.config.namespace) &&
      sandbox.id.startsWith(words.value('pod') ?? '') &&
      (image === undefined || findImage(runtime, image)?.digest === own.digest) &&
      hasLabels(words, containerLabels(container))
    );
  });
  return newest(found, words);
}

/** `crictl ps`. */
export function showContainers(runtime: ContainerRuntime, words: UrfaveArgs, now: number): string {
  const shown = filterContainers(runtime, words);
  const summary = (container: Container): Json => ({
    createdAt: nanoseconds(container.createdAt),
    id: container.id,
    image: { image: container.image.digest, userSpecifiedImage: container.config.image },
    imageRef: container.image.digest,
    labels: containerLabels(container),
    metadata: { attempt: container.config.attempt, name: container.config.name },
    podSandboxId: container.sandbox.id,
    state: `CONTAINER_${container.state.toUpperCase()}`,
  });
  const formatted = formatList(() => ({ containers: shown.map(summary) }), words);
  if (formatted !== undefined) return formatted;
  if (words.has('quiet')) return shown.map(({ id }) => `${id}\n`).join('');
  const cut = words.has('no-trunc') ? (id: string) => id : short;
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
    ...noteOf(image),
  ]);
  return tableWithNotes([...head, 'NAMESPACE'], rows);
}

/** Returns the sandboxes that match the filter options. */
export function filterPods(runtime: ContainerRuntime, words: UrfaveArgs): readonly Sandbox[] {
  const wanted = words.value('state')?.toLowerCase();
  if (wanted !== undefined && wanted !== 'ready' && wanted !== 'notready') {
    throw new CrictlError('--state should be ready or notready');
  }
  const found = [...runtime.sandboxes.values()].filter(
    (sandbox) =>
      (wanted === undefined || sandbox.isReady === (wanted === 'ready')) &&
      sandbox.id.startsWith(words.value('id') ?? '') &&
      matches(words.value('name'), sandbox.config.name) &&
      matches(words.value('namespace'), sandbox.config.namespace) &&
      hasLabels(words, sandboxLabels(sandbox)),
  );
  return newest(found, words);
}

/** Returns the fields of a sandbox that its list entry and its status share. */
export function sandboxSummary(sandbox: Sandbox): Readonly<Record<string, Json>> {
  const { attempt, name, namespace, uid, runtimeHandler = '' } = sandbox.config;
  return {
    createdAt: nanoseconds(sandbox.createdAt),
    id: sandbox.id,
    labels: sandboxLabels(sandbox),
    metadata: { attempt, name, namespace, uid },
    runtimeHandler,
    state: sandbox.isReady ? 'SANDBOX_READY' : 'SANDBOX_NOTREADY',
  };
}

/** `crictl pods`. */
export function showPods(runtime: ContainerRuntime, words: UrfaveArgs, now: number): string {
  const shown = filterPods(runtime, words);
  const formatted = formatList(() => ({ items: shown.map(sandboxSummary) }), words);
  if (formatted !== undefined) return formatted;
  if (words.has('quiet')) return shown.map(({ id }) => `${id}\n`).join('');
  const head = ['POD ID', 'CREATED', 'STATE', 'NAME', 'NAMESPACE', 'ATTEMPT', 'RUNTIME'];
  const rows = shown.map(({ id, createdAt, isReady, config }) => [
    words.has('no-trunc') ? id : short(id),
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
export function showImages(runtime: ContainerRuntime, words: UrfaveArgs): string {
  const [wanted] = words.operands;
  const shown = listImages(runtime)
    .filter(
      ({ image, repoTags }) =>
        wanted === undefined ||
        findImage(runtime, wanted)?.digest === image.digest ||
        repoTags.some((name) => name.includes(wanted)),
    )
    .toSorted((a, b) => ((a.repoTags[0] ?? '~') < (b.repoTags[0] ?? '~') ? -1 : 1));
  const formatted = formatList(() => ({ images: shown.map(imageStatus) }), words);
  if (formatted !== undefined) return formatted;
  if (words.has('quiet')) return shown.map(({ image }) => `${image.digest}\n`).join('');
  const cut = (digest: string) => (words.has('no-trunc') ? digest : short(digest.slice(7)));
  const hasDigests = words.has('digests');
  const head = ['IMAGE', 'TAG', ...(hasDigests ? ['DIGEST'] : []), 'IMAGE ID', 'SIZE'];
  const rows = shown.flatMap(({ image, repoTags, repoDigests }) => {
    const [repository = '<none>', digest] = repoDigests[0]?.split('@') ?? [];
    return (repoTags.length > 0 ? repoTags : [`${repository}:<none>`]).map((name) => [
      name.slice(0, name.lastIndexOf(':')),
      name.slice(name.lastIndexOf(':') + 1),
      ...(hasDigests ? [digest === undefined ? '<none>' : cut(digest)] : []),
      cut(image.digest),
      sizeText(image.sizeBytes),
      ...noteOf(image),
    ]);
  });
  return tableWithNotes(head, rows);
}
