/** The instructions `COPY` and `ADD`. */
import { normalizePath } from '../../../host/files/files.ts';
import { formatNote } from '../../../lib/notes/format.ts';
import { UsageError } from '../../../shell/numbers.ts';
import { applyMode } from '../../../shell/commands/permissions.ts';
import { BuildError, type BuildErrorDetails, notSimulated } from './build-error.ts';
import { copyInto, type CopyOptions, parseOwnership, unpacked } from './copy.ts';
import { parseHeredocMarker } from './dockerfile.ts';
import type { CopySource, FileSource } from './file-source.ts';
import type { Instruction } from './instructions.ts';
import { layerEntryOf, recordWrites } from './layer-changes.ts';
import { isMadeOutside, isSystemPath } from './missing-sources.ts';
import type { PreparedStep, StepScope } from './build-session.ts';

/** Returns the paths that an instruction copies, without its here-documents. */
export const sourcePathsOf = ({ args }: Instruction): readonly string[] =>
  args.slice(0, -1).filter((word) => parseHeredocMarker(word) === undefined);

export function prepareCopy(
  instruction: Instruction,
  scope: StepScope,
  source: FileSource,
): PreparedStep {
  const { keyword, args, options } = instruction;
  const paths = sourcePathsOf(instruction).map((word) => scope.expand(word));
  if (paths.some((path) => /^(https?:\/\/|git@|git:\/\/)/.test(path))) {
    throw keyword === 'ADD'
      ? notSimulated('ADD of a URL. Download the file into the build context, and use COPY')
      : new BuildError("source can't be a URL for COPY");
  }
  const written = scope.expand(args.at(-1) ?? '');
  const slash = /(\/|^\.|\/\.)$/.test(written) ? '/' : '';
  const destination = normalizePath(written, scope.config.workingDir) + slash;
  const isContext = !options.has('from');
  const { found, missing } = readSources({ source, isContext, destination }, paths, scope);
  if (isContext) recordSources(found, missing, scope);
  if (missing.some((path) => !/\.\w+$/.test(path) || path.endsWith('.html')))
    scope.missingFolders.add(destination.replace(/\/index\.html$/, ''));
  const sources = [
    ...(keyword === 'ADD' ? found.map(unpacked) : found),
    ...heredocSources(instruction, scope),
  ];
  const [chown, chmod] = ['chown', 'chmod'].map((flag) =>
    scope.expand(options.get(flag)?.[0] ?? ''),
  );
  const flags = [chown && `--chown=${chown}`, chmod && `--chmod=${chmod}`].filter(Boolean);
  const markers = instruction.heredocs.map(({ name }) => `<<${name}`);
  // Files from the build context belong to root. Those from a stage or an image keep their owner.
  const defaultOwner = isContext ? { owner: 0, group: 0 } : undefined;
  return {
    shown: [keyword, ...flags, ...paths, ...markers, written].join(' '),
    inputs: [
      ...sources.map(({ path: top, entries }) => [
        top,
        destination,
        entries.map(([path, entry]) => [path, layerEntryOf({ ...entry, ...defaultOwner })]),
      ]),
      ...missing,
    ],
    *change() {
      const files = scope.createFiles();
      const ownership = chown ? parseOwnership(files, chown) : defaultOwner;
      const copy = { destination, ownership, modeOf: modeChanger(chmod, scope) };
      const changes = recordWrites(files, () => {
        for (const each of sources) copyInto(files, each, copy);
      });
      return { ...changes, isSkipped: missing.length > 0 };
    },
  };
}

interface Copy {
  readonly source: FileSource;
  readonly isContext: boolean;
  readonly destination: string;
}

/** Reads the sources. `missing` has those that the real build would have, and this one goes without. */
function readSources(
  { source, isContext, destination }: Copy,
  paths: readonly string[],
  scope: StepScope,
): { readonly found: CopySource[]; readonly missing: readonly string[] } {
  const { isAllowed } = scope.session.skipped;
  const isExcused = (path: string): boolean =>
    isContext
      ? isMadeOutside(source, path, destination, scope.instructions)
      : source.isIncomplete || source.limits.size > 0 || isSystemPath(path);
  const missing = paths.filter((path) => {
    try {
      // A wildcard may match nothing. In `yarn.lock*`, that is intended.
      const isEmpty = source.read([path]).length === 0 && /\*[^/]*\.\w+$|\/\*$/.test(path);
      return isEmpty && isAllowed && isExcused(path);
    } catch (problem) {
      if (!(problem instanceof BuildError) || !problem.details.isMissingSource) throw problem;
      if (!isExcused(path)) throw withChecksumWords(problem, scope);
      if (isAllowed) return true;
      const note = formatNote(isContext ? 'buildMadeOutside' : 'buildImageFile', { path });
      throw withChecksumWords(problem, scope, { note, isNotSimulated: true });
    }
  });
  return { found: source.read(paths.filter((path) => !missing.includes(path))), missing };
}

/** Words the error for a missing source as BuildKit does. */
function withChecksumWords(
  { message, details }: BuildError,
  { session }: StepScope,
  more: BuildErrorDetails = {},
): BuildError {
  if (!message.endsWith(': not found'))
    return new BuildError(message, undefined, { ...details, ...more });
  const { random } = session.process;
  const id = (): string =>
    Array.from({ length: 25 }, () => (random.next() % 36).toString(36)).join('');
  const ofTask = `failed to calculate checksum of ref ${id()}::${id()}: ${message}`;
  const all = { ...details, ...more, ofTask };
  return new BuildError(`failed to compute cache key: ${ofTask}`, undefined, all);
}

function recordSources(
  found: readonly CopySource[],
  missing: readonly string[],
  { session }: StepScope,
): void {
  session.skipped.readsContext ||= missing.length > 0;
  for (const { path, entries } of found)
    for (const [below, entry] of entries)
      if (entry.type === 'file')
        session.sources.set(normalizePath(path + below).slice(1), entry.text);
}

const heredocSources = ({ heredocs }: Instruction, scope: StepScope): CopySource[] =>
  heredocs.map(({ name, content, expands }) => {
    const text = expands ? scope.expand(content, 'heredoc') : content;
    return { path: `/${name}`, entries: [['', { type: 'file', text, mode: 0o644 }]] };
  });

const modeChanger =
  (chmod: string | undefined, { session }: StepScope): CopyOptions['modeOf'] =>
  (entry) => {
    try {
      return chmod ? applyMode(session.process, chmod, entry) : entry.mode;
    } catch (problem) {
      if (!(problem instanceof UsageError)) throw problem;
      throw new BuildError(
        `invalid chmod parameter: '${chmod}'. it should be octal string and between 0 and 07777`,
      );
    }
  };
