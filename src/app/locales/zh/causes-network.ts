/** The causes of problems with Ingresses, Gateways, Services, DNS and NetworkPolicies. */
import type { NetworkCauses } from '../../../worker/protocol.ts';
import type { CauseTexts } from '../../learning/diagnosis/cause-texts.ts';

export const messages: CauseTexts<NetworkCauses> = {};
