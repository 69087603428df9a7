/**
 * Queries from the console and the editor about the shown time, in whichever thread machines run.
 */
import type { HomeFile } from '../../lib/file-import.ts';
import { restoreFiles } from '../../lib/import/stored-files.ts';
import type { Ms } from '../../kernel/index.ts';
import type { TimedInput } from '../../world/inputs/input.ts';
import { readHomeFiles } from '../../world/inputs/home-files.ts';
import { machineOfTerminal, namesObjects } from './complete.ts';
import { observerOfContext } from './current-context.ts';
import type { ObservedWorld } from '../observed-world.ts';
import type { ProgramException } from '../observer/program-exceptions.ts';
import type { Completion } from '../../lib/terminal/tab-completion.ts';
import { latestRelease } from '../../lib/kubernetes/releases.ts';
import { serverReleaseOf } from './server-release.ts';

export async function completeAt(
  world: ObservedWorld | undefined,
  terminal: string,
  line: string,
  cursor: number,
): Promise<Completion> {
  if (world === undefined) return { from: cursor, candidates: [] };
  const { text = '', isAtPrompt = false } = world.observer.terminals.find(terminal) ?? {};
  const prompt = text.slice(text.lastIndexOf('\n') + 1).slice(-1000);
  // Over ssh, the prompt names the machine whose files and commands are meant.
  const host = isAtPrompt ? undefined : /@([\w-]+)/.exec(prompt)?.[1];
  const machine = machineOfTerminal(world.definition.machines, host ?? terminal);
  const context = /\s--context[= ](\S+)/.exec(line)?.[1];
  const objects = namesObjects(line) ? [...observerOfContext(world, context).objects.values()] : [];
  const request = { type: 'complete', line, cursor, objects, terminal } as const;
  const details = await world.queryMachine(machine, request);
  return details?.completion ?? { from: cursor, candidates: [] };
}

/** Returns the release of the current context's API server, or else that of the world. */
export const releaseAt = (world: ObservedWorld | undefined): string =>
  world === undefined
    ? latestRelease
    : (serverReleaseOf(observerOfContext(world, undefined).objects.values()) ??
      world.definition.release);

/** Returns the files below the home directory that the editor offers. Hidden folders and packages are left out. */
export const filesAt = (world: ObservedWorld | undefined): readonly string[] =>
  homeFilesOf(world)
    .map(({ path }) => path)
    .filter((path) => editable.test(path) && !/(^|\/)(\.[^/]*|node_modules)\//.test(path));

/** Manifests, and the other files of an image or a chart. */
const editable =
  /\.(ya?ml|json|[cm]?js|html?|css|tpl|conf|dockerignore)$|(^|\/)(Docker|Container)file[^/]*$/i;

export function homeFilesOf(world: Pick<ObservedWorld, 'machines'> | undefined): HomeFile[] {
  const files = laptop(world)?.files;
  return files === undefined ? [] : readHomeFiles(files, '/home/learner');
}

export type PlayedWorld = ObservedWorld & { readonly now: Ms; readonly reached: Ms };

/** Also has the files that were just added, if no time has passed for the world to copy them. */
export function homeFilesWithPending(
  world: PlayedWorld,
  inputs: readonly TimedInput[],
): HomeFile[] {
  const pending = inputs.flatMap(({ at, input }) =>
    input.type === 'files' && at >= world.now && at <= world.reached + 1
      ? restoreFiles(input.files)
      : [],
  );
  return [
    ...new Map([...homeFilesOf(world), ...pending].map((file) => [file.path, file])).values(),
  ];
}

export function readFileAt(world: ObservedWorld | undefined, path: string): string | undefined {
  return laptop(world)?.files.read(path.startsWith('/') ? path : `/home/learner/${path}`);
}

/** Whether a file can be written at a path: it is no folder, and none of its folders is a file. */
export function canWriteAt(world: ObservedWorld | undefined, path: string): boolean {
  const files = laptop(world)?.files;
  const parts = (path.startsWith('/') ? path : `/home/learner/${path}`).split('/');
  return parts.every((_, index) => {
    const type = files?.stat(parts.slice(0, index + 1).join('/') || '/')?.type;
    return type === undefined || (type === 'directory') === index < parts.length - 1;
  });
}

export const exceptionAt = (
  world: ObservedWorld | undefined,
  path: string,
  text: string,
): ProgramException | undefined => world?.observer.exceptions.inFile(path, text);

function laptop(world: Pick<ObservedWorld, 'machines'> | undefined) {
  const machines = [...(world?.machines.values() ?? [])];
  return machines.find(({ description }) => description.role === 'workstation');
}
