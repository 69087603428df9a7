/** The rules for nodes, the control plane, access and deletion. */
import type { Rules } from '../examination.ts';

export const clusterRules: Rules = {};
