/** Reads the files that a subject names, on machines and in containers. */
import type { ApiObject } from '../../api/object.ts';
import type { Pod } from '../../api/types.gen.ts';
import { type FileTarget, parseFileTarget } from '../../lesson/subject/file-target.ts';
import type { FileReading, FileReadings } from './file-reader.ts';
import type { FormContext } from './form.ts';
import { runtimeUidOf, subjectPods } from './pod-history.ts';

export type { FileReading, FileVersion } from './file-reader.ts';

/** An entry of `files`, with what its place names now. */
export interface SubjectFile extends FileTarget {
  readonly entry: string;
  readonly machines: readonly string[];
  readonly objects: readonly ApiObject[];
}

/** The files that an entry of `files` names on one machine, or in one container. */
export interface FoundFiles extends FileReadings {
  readonly target: SubjectFile;
  readonly machine: string;
  readonly pod: Pod | undefined;
}

export const subjectFiles = (
  entries: readonly string[] | undefined,
  resolve: (place: string) => Pick<SubjectFile, 'machines' | 'objects'>,
): SubjectFile[] =>
  (entries ?? []).map((entry) => {
    const target = parseFileTarget(entry);
    return { ...target, entry, ...resolve(target.place) };
  });

type FileContext = Pick<FormContext, 'world' | 'observer' | 'changes' | 'files'>;

/** Returns the Pods whose files are read: each named one, and the newest of each workload. */
export const podsOfFile = ({ objects }: SubjectFile, context: FileContext): Pod[] =>
  objects.flatMap((object) =>
    subjectPods({ ...context, objects: [object] })
      .filter(({ metadata }) => context.observer.objects.has(metadata.uid))
      .toSorted((a, b) => rankOf(a) - rankOf(b))
      .slice(-1),
  );

const rankOf = ({ metadata, status }: Pod): number =>
  Number(status?.phase === 'Running') + Number(metadata.deletionTimestamp === undefined);

/** Reads the subject's files, in its order. A Pod without a running container gives nothing. */
export async function readFiles(context: FileContext): Promise<FoundFiles[]> {
  const { world, observer, changes, files = [] } = context;
  const read = async (target: SubjectFile, machine: string, pod?: Pod): Promise<FoundFiles[]> => {
    const { path, container } = target;
    const uid = pod && runtimeUidOf(pod);
    const query = { type: 'files', path, uid, container, since: changes.start } as const;
    const readings = (await world.queryMachine(machine, query))?.files;
    return readings ? [{ ...readings, target, machine, pod }] : [];
  };
  const all = files.flatMap((target) => [
    ...target.machines.map((machine) => read(target, machine)),
    ...podsOfFile(target, context).map((pod) => read(target, observer.machineOf(pod), pod)),
  ]);
  return (await Promise.all(all)).flat();
}

/** Returns a file, or a folder and all that it contains. */
export const filesIn = (reading: FileReading): FileReading[] => [
  reading,
  ...reading.children.flatMap(filesIn),
];

export type FileChange = 'created' | 'changed' | 'removed';

/** Returns what has happened to a file since the start of the context's changes. */
export function changeOf({ now, before }: FileReading): FileChange | undefined {
  if (!now || !before) return now ? 'created' : before && 'removed';
  const isSame = now.text === before.text && now.mode === before.mode && now.owner === before.owner;
  return isSame ? undefined : 'changed';
}
