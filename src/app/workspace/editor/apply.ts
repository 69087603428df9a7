/** The command behind the Apply button, and kubectl's answer to it. */
import { withContext } from '../actions/subject.ts';
import { yamlLines } from '../pointing/yaml-lines.ts';

export interface ApplyAnswer {
  readonly text: string;
  readonly isError: boolean;
  /** Set if no command printed it in the console. */
  readonly isOnlyHere?: boolean;
}

// oxlint-disable-next-line no-control-regex
const ESCAPES = /\x1b\[[0-9;?]*[A-Za-z]|\r/g;
const SUCCESS = /^(\S+\/\S+ (created|configured|unchanged|serverside-applied)\b|Warning: )/;

const quoted = (word: string): string =>
  /^[\w./@+,:-]+$/.test(word) ? word : `'${word.replaceAll("'", `'\\''`)}'`;

/** kubectl would take such a name for an option, its standard input or a URL. */
const asPath = (path: string): string => (/^-|^\w+:/.test(path) ? `./${path}` : path);

/** The value of `-f` is a list in CSV. */
const asListItem = (path: string): string =>
  /[,"]/.test(path) ? `"${path.replaceAll('"', '""')}"` : path;

/**
 * A kustomization is not a manifest: kubectl applies its folder.
 * @param clusters the world's clusters, if it has several. A file in a folder of such a name goes there.
 */
export function applyCommand(path: string, clusters: readonly string[] = []): string {
  const cluster = clusters.find((name) => path.startsWith(`${name}/`));
  const [isKustomization, folder = '.'] = /^(?:(.+)\/)?kustomization\.ya?ml$/.exec(path) ?? [];
  const source = isKustomization
    ? `-k ${quoted(asPath(folder))}`
    : `-f ${quoted(asListItem(asPath(path)))}`;
  return withContext(`kubectl apply ${source}`, cluster);
}

/** @param output what the console printed, from the echo of the command to the next prompt. */
export function answerIn(output: string): ApplyAnswer {
  const lines = output
    .replaceAll(ESCAPES, '')
    .split('\n')
    .slice(1, -1)
    .filter((line) => line.trim() !== '');
  const isError = lines.some((line) => /^(error|Error|The |Unable |-?bash: )/.test(line));
  return { text: lines.join('\n'), isError: isError || !lines.some((line) => SUCCESS.test(line)) };
}

/** Returns the line of a manifest that kubectl's error is about, counted from 1. */
export function lineOfError(error: string, manifest: string): number | undefined {
  const lines = yamlLines(manifest);
  const number = /\bline (\d+):/.exec(error)?.[1];
  // kubectl counts from the start of a document, and does not say of which.
  if (number !== undefined)
    return lines[0]?.document === lines.at(-1)?.document ? Number(number) : undefined;
  const kind = /(\w+)(?:\.[\w.]+)? (?:"[^"]*" is invalid|in version)/.exec(error)?.[1];
  const documents = lines
    .filter(({ path, value }) => path === 'kind' && value === kind)
    .map(({ document }) => document);
  const own = lines.filter(
    ({ document }) => documents.length === 0 || documents.includes(document),
  );
  const field =
    /(?:unknown field "|" is invalid:[\s*[]+(?!patch:)|struct field \w*\.)([\w.[\]]+)/.exec(
      error,
    )?.[1] ?? '';
  const indexes = field.includes('[') ? /^$/g : /\.\d+\b/g;
  // A missing field has no line, so its parent is shown.
  for (const steps = field.match(/\w+/g) ?? []; steps.length > 0; steps.pop()) {
    const found = own.find(({ path }) =>
      `${path.replaceAll(indexes, '')}.`.startsWith(`${steps.join('.')}.`),
    );
    if (found) return found.line;
  }
  return undefined;
}
