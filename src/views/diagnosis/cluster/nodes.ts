/** The rules for a Node, and for the Pods on a node that does not work. */
import { isPodReady } from '../../../api/kinds/pod/queries.ts';
import type { Node, Pod } from '../../../api/types.gen.ts';
import { machineOfNode, notReadyOf } from '../../observer/machine-view.ts';
import type { Diagnosis } from '../diagnosis.ts';
import { describeCommand, type Examination, type Findings, linkTo } from '../examination.ts';
import { examineMachines } from './machines.ts';

async function problemOf(
  machine: string,
  examination: Examination,
): Promise<Diagnosis | undefined> {
  const { hollow } = examination.observer;
  const node = hollow?.nodeOf(machine);
  if (node === undefined) return (await examination.once(examineMachines)).get(machine)?.problem;
  if (hollow?.isOn(machine)) return undefined;
  return {
    cause: { is: 'machinePoweredOff' },
    command: describeCommand(node),
    chain: [linkTo(node)],
  };
}

export async function examineNode(node: Node, examination: Examination): Promise<Findings> {
  const { machines, hollow } = examination.observer;
  const { name, uid } = node.metadata;
  const machine = hollow?.has(name) ? name : machineOfNode(node, machines)?.description.name;
  const problem = await problemOf(machine ?? '', examination);
  if (problem === undefined) return checkSilence(node, machine ?? '', examination);
  return problem.chain[0]?.uid === uid ? [{ ...problem, chain: [] }] : [];
}

/** Reports a silent node whose traffic may be blocked. Any other may be about to report again. */
async function checkSilence(
  node: Node,
  machine: string,
  examination: Examination,
): Promise<Findings> {
  const reason = notReadyOf(node);
  if (reason?.cause !== 'silent') return [];
  const mayBeBlocked = [...(await examination.once(examineMachines)).values()].some(
    ({ facts: { description }, health }) =>
      health.blocksTraffic &&
      (description.name === machine || description.role === 'control-plane'),
  );
  return mayBeBlocked
    ? [{ cause: { is: 'unknown', message: reason.message }, command: describeCommand(node) }]
    : [];
}

/** Reports a node's problem for the Pods that it affects. Containers outlive the kubelet and containerd. */
export async function examinePodsNode(pod: Pod, examination: Examination): Promise<Findings> {
  const problem = await problemOf(examination.observer.machineOf(pod), examination);
  if (problem === undefined) return [];
  const isDeleted = pod.metadata.deletionTimestamp !== undefined;
  if (!isDeleted && /Succeeded|Failed/.test(pod.status?.phase ?? '')) return [];
  switch (problem.cause.is) {
    case 'noNetworkPlugin':
      return pod.spec.hostNetwork || pod.status?.podIP || isDeleted ? [] : [problem];
    case 'unitStopped':
    case 'unitFails':
      return isPodReady(pod) && !isDeleted ? [] : [problem];
    default:
      return [problem];
  }
}

/** Reports the machines that are no nodes, such as the load balancer. */
export const checkOtherMachines = async (examination: Examination): Promise<Diagnosis[]> =>
  [...(await examination.once(examineMachines)).values()].flatMap(({ node, problem }) =>
    node ? [] : (problem ?? []),
  );
