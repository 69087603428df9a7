/** The rules for Ingresses, Gateways, Services, DNS and NetworkPolicies. */
import type { ApiObject } from '../../../api/object.ts';
import type { Examination, Rule, Rules } from '../examination.ts';
import { examineClientPod } from './client-pod.ts';
import { checkDnsService, examineDnsDeployment } from './dns.ts';
import { examineGateway, examineRoute } from './gateway.ts';
import { examineIngress } from './ingress.ts';
import { isBuiltIn } from './objects.ts';
import { examinePolicy } from './policies.ts';
import { examineService } from './service.ts';

/** Whether the cluster only holds templates for other clusters, as Karmada's control plane does. */
export const hasNoNetwork = ({ world, observer }: Examination): boolean =>
  world.definition.clusters?.some(
    ({ name, podSubnet }) => name === observer.clusterName && !podSubnet,
  ) === true;

/** Limits a rule to objects that should carry traffic. */
const inUse =
  <T extends ApiObject>(rule: Rule<T>): Rule<T> =>
  (object, examination) =>
    object.metadata.deletionTimestamp ||
    examination.once(hasNoNetwork) ||
    examination.once(endingNamespaces).has(object.metadata.namespace)
      ? []
      : rule(object, examination);

export const endingNamespaces = ({ cluster }: Examination): ReadonlySet<string | undefined> =>
  new Set(
    [...cluster.of('Namespace').values()].flatMap(({ metadata }) =>
      metadata.deletionTimestamp ? metadata.name : [],
    ),
  );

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
