/** The instructions `COPY` and `ADD`. */
import { normalizePath } from '../../../host/files.ts';
import { UsageError } from '../../../shell/numbers.ts';
import { applyMode } from '../../../shell/commands/permissions.ts';
import { BuildError, notSimulated } from './build-error.ts';
import { copyInto, type CopyOptions, parseOwnership, unpacked } from './copy.ts';
import { parseHeredocMarker } from './dockerfile.ts';
import type { CopySource, FileSource } from './file-source.ts';
import type { Instruction } from './instructions.ts';
import { layerEntryOf, recordWrites } from './layer-changes.ts';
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
  const found = readSources(source, paths, scope);
  const sources = [
    ...(keyword === 'ADD' ? found.map(unpacked) : found),
    ...heredocSources(instruction, scope),
  ];
  const written = scope.expand(args.at(-1) ?? '');
  const slash = /(\/|^\.|\/\.)$/.test(written) ? '/' : '';
  const destination = normalizePath(written, scope.config.workingDir) + slash;
  const [chown, chmod] = ['chown', 'chmod'].map((flag) =>
    scope.expand(options.get(flag)?.[0] ?? ''),
  );
  const flags = [chown && `--chown=${chown}`, chmod && `--chmod=${chmod}`].filter(Boolean);
  const markers = instruction.heredocs.map(({ name }) => `<<${name}`);
  // Files from the build context belong to root. Those from a stage or an image keep their owner.
  const defaultOwner = options.has('from') ? undefined : { owner: 0, group: 0 };
  return {
    shown: [keyword, ...flags, ...paths, ...markers, written].join(' '),
    inputs: sources.map(({ path: top, entries }) => [
      top,
      destination,
      entries.map(([path, entry]) => [path, layerEntryOf({ ...entry, ...defaultOwner })]),
    ]),
    *change() {
      const files = scope.createFiles();
      const ownership = chown ? parseOwnership(files, chown) : defaultOwner;
      const copy = { destination, ownership, modeOf: modeChanger(chmod, scope) };
      return recordWrites(files, () => {
        for (const each of sources) copyInto(files, each, copy);
      });
    },
  };
}

/** Reads the sources, and words a missing one as BuildKit does. */
function readSources(source: FileSource, paths: readonly string[], scope: StepScope): CopySource[] {
  try {
    return source.read(paths);
  } catch (problem) {
    if (!(problem instanceof BuildError) || !problem.message.endsWith(': not found')) throw problem;
    const { random } = scope.session.process;
    const id = (): string =>
      Array.from({ length: 25 }, () => (random.next() % 36).toString(36)).join('');
    const ofTask = `failed to calculate checksum of ref ${id()}::${id()}: ${problem.message}`;
    const details = { ...problem.details, ofTask };
    throw new BuildError(`failed to compute cache key: ${ofTask}`, undefined, details);
  }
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
