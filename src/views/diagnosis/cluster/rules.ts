/** The rules for nodes, the control plane, access and deletion. */
import type { ApiObject } from '../../../api/object.ts';
import type { Pod } from '../../../api/types.gen.ts';
import { isMirror } from '../../../k8s/kubelet/static-pods.ts';
import type { Examination, Findings, Rule, Rules } from '../examination.ts';
import { isBuiltIn } from '../objects.ts';
import { examineBinding } from './bindings.ts';
import { checkComponents } from './control-plane.ts';
import { examineDeletion } from './deletion.ts';
import { checkKubeconfig } from './kubeconfig.ts';
import { checkKubelets } from './kubelet.ts';
import { checkOtherMachines, examineNode, examinePodsNode } from './nodes.ts';
import { examinePodAccess } from './pod-access.ts';
import { examineMirrorPod, examineUnscheduled, examineWorkload } from './waiting.ts';

const builtIn =
  <T extends ApiObject>(rule: Rule<T>): Rule<T> =>
  (object, examination) =>
    isBuiltIn(object) ? rule(object, examination) : [];

async function examinePod(pod: Pod, examination: Examination): Promise<Findings> {
  if (!pod.spec.nodeName) return examineUnscheduled(pod, examination);
  const findings = await examinePodsNode(pod, examination);
  if (findings.length > 0) return findings;
  return isMirror(pod) ? examineMirrorPod(pod, examination) : examinePodAccess(pod, examination);
}

export const clusterRules: Rules = {
  kinds: {
    '*': examineDeletion,
    ClusterRoleBinding: examineBinding,
    DaemonSet: builtIn(examineWorkload),
    Deployment: builtIn(examineWorkload),
    Job: builtIn(examineWorkload),
    Node: builtIn(examineNode),
    Pod: builtIn(examinePod),
    ReplicaSet: builtIn(examineWorkload),
    RoleBinding: examineBinding,
    StatefulSet: builtIn(examineWorkload),
  },
  checks: [checkOtherMachines, checkComponents, checkKubelets, checkKubeconfig],
};
