/** The causes of problems with Pods, workloads, their configuration and their storage. */
import type { WorkloadCauses } from '../../../worker/protocol.ts';
import type { CauseTexts } from '../../learning/diagnosis/cause-texts.ts';

export const messages: CauseTexts<WorkloadCauses> = {};
