/** Collects what the form draws: machines and containers, each with its files. */
import type { Pod } from '../../../../api/types.gen.ts';
import type { FormContext } from '../../form.ts';
import { type FileReading, podsOfFile, readFiles } from '../../read-files.ts';
import type { SystemReading } from './system-reader.ts';

export interface NamedFile {
  readonly reading: FileReading;
  /** As it is drawn: relative to `~` in a home folder. */
  readonly label: string;
  readonly keys: readonly string[];
}

export interface FileHost {
  readonly id: string;
  readonly machine: string;
  /** Set for a container. */
  readonly pod: Pod | undefined;
  readonly container: string | undefined;
  /** Set for a machine, except the laptop. */
  system: SystemReading | undefined;
  readonly files: NamedFile[];
}

export async function placesOf(context: FormContext): Promise<FileHost[]> {
  const { world, observer, changes, machines, files = [] } = context;
  const places = new Map<string, FileHost>();
  const placeOf = (machine: string, pod?: Pod, container?: string): FileHost => {
    const id = pod ? `${pod.metadata.uid}/${container ?? ''}` : `machine/${machine}`;
    const place = places.get(id) ?? { id, machine, pod, container, system: undefined, files: [] };
    places.set(id, place);
    return place;
  };
  const found = await readFiles(context);
  for (const { machine, pod, container, target, home, files: readings } of found) {
    const { path, keys } = target;
    const named = readings.map((reading) => ({
      reading,
      label: path.startsWith('/') ? reading.path : reading.path.replace(home, '~'),
      keys,
    }));
    placeOf(machine, pod, container).files.push(...named);
  }
  for (const pod of files.flatMap((target) => podsOfFile(target, context)))
    if (!found.some((each) => each.pod === pod)) placeOf(observer.machineOf(pod), pod);
  for (const machine of machines) placeOf(machine);
  await Promise.all(
    [...places.values()].map(async (place) => {
      if (place.pod || place.machine === 'laptop') return;
      const query = { type: 'system', since: changes.start } as const;
      place.system = (await world.queryMachine(place.machine, query))?.system;
    }),
  );
  return [...places.values()];
}
