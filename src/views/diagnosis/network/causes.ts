/** The causes of problems with Ingresses, Gateways, Services, DNS and NetworkPolicies. */
export interface NetworkCauses {}
