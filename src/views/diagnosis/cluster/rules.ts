/** The rules for nodes, the control plane, access and deletion. */
import type { Rules } from '../examination.ts';
import { examineBinding } from './bindings.ts';
import { examinePodAccess } from './pod-access.ts';

export const clusterRules: Rules = {
  kinds: { ClusterRoleBinding: examineBinding, Pod: examinePodAccess, RoleBinding: examineBinding },
};
