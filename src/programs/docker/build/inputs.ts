/** Finds and reads a build's Dockerfile and `.dockerignore`. */
import { decodeTextFile, notUnicodeMessage } from '../../../api/text-file.ts';
import { cleanPastedText } from '../../../api/pasted-text.ts';
import { normalizePath, type Process } from '../../../host/index.ts';
import { bytesOf } from '../../../kernel/bytes.ts';
import { BuildError } from './build-error.ts';

const maxDockerfileLength = 1_000_000;

/** Decodes a file as users save it: with CRLF, a byte order mark, in UTF-16, or pasted from a page. */
export function decodeBuildFile(name: string, raw: string): string {
  if (raw.length > maxDockerfileLength)
    throw new BuildError(`${name} exceeds Kubarium's limit of 1,000,000 characters`);
  const text = decodeTextFile(bytesOf(raw));
  if (typeof text !== 'string') throw new BuildError(`${name}:${text.line}: ${notUnicodeMessage}`);
  return cleanPastedText(text);
}

/** Returns the path of the Dockerfile, which may not exist. `-f` is relative to the working directory. */
export function findDockerfile(
  { files, cwd }: Process,
  context: string,
  given: string | undefined,
  isPodman: boolean,
): string {
  const candidates =
    given === undefined
      ? (isPodman ? ['Containerfile', 'Dockerfile'] : ['Dockerfile', 'dockerfile']).map((name) =>
          normalizePath(name, context),
        )
      : (isPodman ? [cwd, context] : [cwd]).map((folder) => normalizePath(given, folder));
  return candidates.find((path) => files.stat(path) !== undefined) ?? candidates[0] ?? '';
}

/** Returns the error for a Dockerfile that cannot be read, with a pointer to a similar file. */
export function missingDockerfile({ files }: Process, path: string, context: string): BuildError {
  const name = path.slice(path.lastIndexOf('/') + 1);
  const similar = files.list(context)?.find((each) => /^(docker|container)file\b/i.test(each));
  const reason = files.stat(path)
    ? `read ${name}: is a directory`
    : `open ${name}: no such file or directory`;
  return new BuildError(`failed to read dockerfile: ${reason}`, undefined, {
    podman:
      name === 'Containerfile'
        ? `no Containerfile or Dockerfile specified or found in context directory, ${context}`
        : `the specified Containerfile or Dockerfile does not exist, ${path}`,
    ...(similar !== undefined &&
      similar !== name && {
        note: `The build context has ${similar}. Rename it, or name it with -f.`,
      }),
  });
}

/** Returns the text of the ignore file. One that is named after the Dockerfile comes first. */
export function readIgnoreFile(
  { files }: Process,
  context: string,
  dockerfile: string,
  isPodman: boolean,
): string {
  const names = isPodman ? ['.containerignore', '.dockerignore'] : ['.dockerignore'];
  const paths = [dockerfile, `${context}/`].flatMap((start) => names.map((name) => start + name));
  const [text = ''] = paths.flatMap((path) => files.read(path) ?? []);
  return decodeBuildFile('.dockerignore', text);
}
