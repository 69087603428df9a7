/** The causes of problems with nodes, the control plane, access and deletion. */
import type { ClusterCauses } from '../../../worker/protocol.ts';
import type { CauseTexts } from '../../learning/diagnosis/cause-texts.ts';

export const messages: CauseTexts<ClusterCauses> = {};
