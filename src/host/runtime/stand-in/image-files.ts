/** The files and directories that the real image may have, and its stand-in lacks. */
import { formatNote } from '../../../lib/notes/format.ts';
import { type Files, normalizePath, parentOf } from '../../files/files.ts';
import type { Machine } from '../../machine.ts';
import { showNote } from '../../notes/not-simulated.ts';
import type { Process } from '../../processes/process.ts';
import { containerOptionsOf } from '../stand-ins.ts';
import { type StandInRun, summarize } from './run.ts';
import { type StandInScope, standInScopeOf } from './scope.ts';

const mountsAbove = ({ files }: StandInRun, path: string) =>
  files.mountPoints().filter(({ at }) => `${files.follow(path)}/`.startsWith(`${at}/`));

/** Whether a path is missing here, and lies where images have their files. */
export const mayBeInImage = (run: StandInRun, path: string): boolean =>
  run.files.stat(path) === undefined &&
  !/^\/(tmp|dev|sys)\//.test(path) &&
  mountsAbove(run, path).length === 0;

/**
 * Whether a missing program may really exist. An init container may have copied it to a writable
 * volume, but the files of a ConfigMap are known.
 */
export const mayBeProgram = (run: StandInRun, path: string): boolean =>
  run.files.stat(path) === undefined && mountsAbove(run, path).at(-1)?.isReadOnly !== true;

/** Whether a path is missing here, and a program that was skipped could have written it. */
export const mayBeWritten = (run: StandInRun, path: string): boolean =>
  run.skips.some(({ place, kind }) => place !== 'probe' && kind !== 'files') &&
  !/^\/(dev|sys|proc)\//.test(path) &&
  mayBeProgram(run, path);

type Caller = Pick<StandInScope, 'run' | 'origin'> | undefined;

/** Reports that a command of the manifest relies on a path of the real image. Returns whether it does. */
export function assumeInImage(scope: Caller, path: string): boolean {
  if (scope === undefined || scope.origin.kind === 'user' || !mayBeInImage(scope.run, path))
    return false;
  const values = { image: scope.run.shortName, path: summarize([path]) };
  scope.run.report(`Assuming that the real image has ${values.path}`, 'standInPath', values);
  return true;
}

/** Like `assumeInImage`, and creates the directory unless the root file system is read-only. */
export function assumeDirectory(scope: Caller, path: string): boolean {
  if (!assumeInImage(scope, path)) return false;
  scope?.run.files.makeDirectory(path);
  scope?.run.files.setAttributes(path, { mode: 0o777 });
  return true;
}

/** Returns the note for a missing program, or for a missing file that the real container may have. */
export function standInLacksNote(
  process: Pick<Process, 'container'>,
  name: string,
): string | undefined {
  const scope = standInScopeOf(process);
  // The kubelet explains a failed probe or hook.
  if (scope === undefined || scope.origin.kind === 'probe' || scope.origin.kind === 'hook')
    return undefined;
  const { run, origin } = scope;
  const isTyped = origin.kind === 'user';
  const isAppData = (): boolean => mountsAbove(run, name).length > 0 && mayBeWritten(run, name);
  const mayExist = name.startsWith('/')
    ? mayBeInImage(run, name) || (isTyped && isAppData())
    : isTyped;
  if (!mayExist) return undefined;
  return `kubarium: ${formatNote('standInLacks', { image: run.shortName, name })}`;
}

/**
 * Writes the `files` of a stand-in's description. A volume keeps the files that it has.
 * @param names as for `containerOptionsOf`.
 */
export function addDescribedFiles(machine: Machine, names: readonly string[], files: Files): void {
  for (const [name, text] of Object.entries(containerOptionsOf(machine, names)?.files ?? {})) {
    const path = normalizePath(name);
    const isMounted = files.mountPoints().some(({ at }) => `${path}/`.startsWith(`${at}/`));
    if (isMounted && files.stat(path) !== undefined) continue;
    files.makeDirectory(parentOf(path));
    if (files.write(path, text, text.startsWith('#!') ? 0o755 : 0o644) !== undefined)
      showNote(machine, 'standInFileRefused', { image: names[0] ?? '', path: summarize([path]) });
  }
}
