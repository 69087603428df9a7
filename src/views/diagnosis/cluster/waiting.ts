/** The rules for objects that wait for a component of the control plane. */
import type { ApiObject } from '../../../api/object.ts';
import type { Deployment, Job, Pod } from '../../../api/types.gen.ts';
import type { Examination, Findings } from '../examination.ts';
import { examineComponents } from './control-plane.ts';
import { examineMachines } from './machines.ts';

/** Returns why a component runs on no machine. */
export async function followComponent(name: string, examination: Examination): Promise<Findings> {
  const machines = [...(await examination.once(examineMachines)).values()];
  const hosts = machines.filter(({ facts }) => facts.description.role === 'control-plane');
  if (hosts.some(({ facts }) => facts.components.get(name)?.isRunning)) return [];
  const own = (await examination.once(examineComponents)).find((one) => one.component === name);
  if (own !== undefined) return [own.diagnosis];
  return hosts
    .flatMap(({ problem }) => (problem && problem.cause.is !== 'noNetworkPlugin' ? problem : []))
    .slice(0, 1);
}

export const examineUnscheduled = (
  { spec }: Pod,
  examination: Examination,
): Findings | Promise<Findings> =>
  spec.schedulerName === 'default-scheduler' && !spec.schedulingGates?.length
    ? followComponent('kube-scheduler', examination)
    : [];

export async function examineMirrorPod(
  { metadata }: Pod,
  examination: Examination,
): Promise<Findings> {
  return (await examination.once(examineComponents))
    .filter(({ diagnosis }) => diagnosis.chain[0]?.uid === metadata.uid)
    .map(({ diagnosis }) => ({ ...diagnosis, chain: [] }));
}

/** Examines a workload whose controller may not have seen its latest change. */
export function examineWorkload(
  object: ApiObject,
  examination: Examination,
): Findings | Promise<Findings> {
  const isSeen =
    object.kind === 'Job'
      ? (object as Job).status?.startTime !== undefined || (object as Job).spec.suspend
      : (object as Deployment).status?.observedGeneration === object.metadata.generation;
  return isSeen ? [] : followComponent('kube-controller-manager', examination);
}
