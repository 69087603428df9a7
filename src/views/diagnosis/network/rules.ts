/** The rules for Ingresses, Gateways, Services, DNS and NetworkPolicies. */
import type { ApiObject } from '../../../api/object.ts';
import type { Rule, Rules } from '../examination.ts';
import { examineClientPod } from './client-pod.ts';
import { checkDnsService, examineDnsDeployment } from './dns.ts';
import { examineGateway, examineRoute } from './gateway.ts';
import { examineIngress } from './ingress.ts';
import { endingNamespaces, hasNoNetwork, isBuiltIn } from '../objects.ts';
import { examinePolicy } from './policies.ts';
import { examineService } from './service.ts';

/** Limits a rule to objects that should carry traffic. */
const inUse =
  <T extends ApiObject>(rule: Rule<T>): Rule<T> =>
  (object, examination) =>
    object.metadata.deletionTimestamp ||
    examination.once(hasNoNetwork) ||
    examination.once(endingNamespaces).has(object.metadata.namespace)
      ? []
      : rule(object, examination);

const builtIn = <T extends ApiObject>(rule: Rule<T>): Rule<T> =>
  inUse((object, examination) => (isBuiltIn(object) ? rule(object, examination) : []));

export const networkRules: Rules = {
  kinds: {
    Deployment: builtIn(examineDnsDeployment),
    Gateway: inUse(examineGateway),
    GRPCRoute: inUse(examineRoute),
    HTTPRoute: inUse(examineRoute),
    Ingress: builtIn(examineIngress),
    NetworkPolicy: builtIn(examinePolicy),
    Pod: builtIn(examineClientPod),
    Service: builtIn(examineService),
  },
  checks: [checkDnsService],
};
