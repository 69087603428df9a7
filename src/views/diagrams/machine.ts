/** Builds the diagram of a machine's layers. The machine reports them: see `machine-readers.ts`. */
import type { Pod } from '../../api/types.gen.ts';
import type { Observer } from '../observer/observer.ts';
import { type DiagramBuilder, type DiagramSubject, latestOf } from './builder.ts';
import type { MachineData } from './machine-data.ts';

export const machine: DiagramBuilder<MachineData> = {
  appliesTo: ({ name }, { observer }) =>
    observer.machines.get(name)?.description.role !== 'workstation',

  async build(subject, source) {
    const name = machineOf(subject, source.observer);
    return (await source.queryMachine(name ?? '', { type: 'layers' }))?.layers;
  },
};

/** Without a subject, returns the machine of the newest Pod, or the last machine. */
function machineOf(subject: DiagramSubject | undefined, observer: Observer): string | undefined {
  const names = [...observer.machines.keys()];
  if (subject?.kind === 'machine') return subject.name;
  if (subject) return names.find((name) => observer.nodeOn(name)?.metadata.name === subject.name);
  const pod = latestOf<Pod>('Pod', observer, ({ spec }) => spec.nodeName !== undefined);
  return pod === undefined ? names.at(-1) : observer.machineOf(pod);
}
