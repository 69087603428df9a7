/** The command behind the Apply button, and kubectl's answer to it. */
import { withContext } from '../actions/subject.ts';

export interface ApplyAnswer {
  readonly text: string;
  readonly isError: boolean;
}

// oxlint-disable-next-line no-control-regex
const ESCAPES = /\x1b\[[0-9;?]*[A-Za-z]|\r/g;
const SUCCESS = /^(\S+\/\S+ (created|configured|unchanged|serverside-applied)\b|Warning: )/;

const quoted = (path: string): string =>
  /^[\w./@+,:-]+$/.test(path) ? path : `'${path.replaceAll("'", `'\\''`)}'`;

/**
 * A kustomization is not a manifest: kubectl applies its folder.
 * @param clusters the world's clusters, if it has several. A file in a folder of such a name goes there.
 */
export function applyCommand(path: string, clusters: readonly string[] = []): string {
  const cluster = clusters.find((name) => path.startsWith(`${name}/`));
  const [isKustomization, folder = '.'] = /^(?:(.+)\/)?kustomization\.ya?ml$/.exec(path) ?? [];
  const source = isKustomization ? `-k ${quoted(folder)}` : `-f ${quoted(path)}`;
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
