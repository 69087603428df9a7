/** The rules for Ingresses, Gateways, Services, DNS and NetworkPolicies. */
import type { Rules } from '../examination.ts';

export const networkRules: Rules = {};
