/** Finds why the API server refuses a workload's Pods, and whether it would still do so. */
import type { ApiObject } from '../../../api/object.ts';
import { quantityMillis } from '../../../api/quantity.ts';
import type { Pod, ResourceQuota, ValidatingWebhookConfiguration } from '../../../api/types.gen.ts';
import {
  evaluatePod,
  reasonsText,
} from '../../../k8s/apiserver/admission/pod-security/evaluate.ts';
import { policyOf } from '../../../k8s/apiserver/admission/pod-security/policy.ts';
import type { RuleFinding } from '../diagnosis.ts';
import { type CoreEvent, type Examination, namespaceFlag } from '../examination.ts';
import { findService, listAll, selectedPods } from '../objects.ts';
import { described, originOf, quote } from './objects.ts';
import { missingObject } from './references.ts';
import { serverRelease } from '../../server-release.ts';
import { isPodReady } from '../../../api/kinds/pod/queries.ts';

/** The text of a refusal, the kind that causes it, and other kinds whose change may end it. */
const policies: readonly (readonly [RegExp, string, ...string[]])[] = [
  [/usage per|ratio per|less than or equal to \w+ limit/, 'LimitRange'],
  [/ValidatingAdmissionPolicy/, 'ValidatingAdmissionPolicy', 'ValidatingAdmissionPolicyBinding'],
];

export function checkAdmission(
  owner: ApiObject,
  template: Pod,
  examination: Examination,
): RuleFinding[] {
  const { cluster } = examination;
  const { namespace = '' } = owner.metadata;
  const event = examination.eventsOf(owner).findLast(({ reason }) => reason === 'FailedCreate');
  if (event === undefined) return [];
  const account = template.spec.serviceAccountName || 'default';
  if (account !== 'default' && !cluster.find('ServiceAccount', account, namespace))
    return [missingObject(owner, 'ServiceAccount', account, examination)];
  const { enforce } = policyOf(cluster.find('Namespace', namespace)?.metadata.labels);
  const reasons = quote(
    reasonsText(
      evaluatePod(
        { spec: template.spec, annotations: template.metadata?.annotations ?? {} },
        enforce,
        serverRelease(cluster.of<Pod>('Pod').values()),
      ),
    ),
  );
  const { message = '' } = event;
  if (message.includes('violates PodSecurity'))
    return reasons
      ? described(owner, {
          is: 'podSecurityRefuses',
          level: enforce.level,
          reasons,
          ...originOf(owner, examination),
        })
      : [];
  if (message.includes(' quota: ')) return checkQuota(owner, event, examination);
  const isRefusal =
    /forbidden|is invalid|webhook/.test(message) &&
    !/service ?account|being terminated/.test(message);
  if (!isRefusal || examination.eventsOf(owner).at(-1) !== event) return [];
  const [, ...kinds] = policies.find(([pattern]) => pattern.test(message)) ?? [];
  if (
    kinds.some((kind) => objectsFor(owner, kind, examination).length === 0) ||
    isWebhookGone(owner, message, examination)
  )
    return [];
  const relevant = [...kinds, 'PriorityClass', 'RuntimeClass', ...webhookKinds];
  if (
    relevant.some((kind) => objectsFor(owner, kind, examination).some((one) => isNewer(one, event)))
  )
    return [];
  return (
    checkWebhook(owner, event, examination) ??
    described(owner, {
      is: 'admissionRefuses',
      by: kinds[0] ?? '',
      message: quote(
        message.replace(/^.*(is forbidden|is invalid|denied (the )?request|occurred): /, ''),
      ),
    })
  );
}

const webhookKinds = ['ValidatingWebhookConfiguration', 'MutatingWebhookConfiguration'];

/** Returns undefined unless a webhook has refused the Pod, or had no Pod to answer. */
function checkWebhook(
  owner: ApiObject,
  event: CoreEvent,
  examination: Examination,
): RuleFinding[] | undefined {
  const [, webhook, denial] =
    /webhook "(.*?)"(?: denied the request:? (.*))?/s.exec(event.message ?? '') ?? [];
  if (webhook === undefined) return undefined;
  if (denial !== undefined)
    return described(owner, { is: 'webhookRefuses', webhook, message: quote(denial) });
  const target = webhookKinds
    .flatMap((kind) => [...examination.cluster.of<ValidatingWebhookConfiguration>(kind).values()])
    .flatMap(({ webhooks = [] }) => webhooks)
    .find(({ name }) => name === webhook)?.clientConfig.service;
  const service = target && findService(examination, target.name, target.namespace);
  if (!target || !service?.spec.selector) return undefined;
  const ready = selectedPods(service, examination).filter(isPodReady);
  // The next attempt may succeed if the webhook has only become ready since.
  if (ready.length > 0) return ready.some((pod) => isNewer(pod, event)) ? [] : undefined;
  const command = `kubectl describe service ${target.name}${namespaceFlag(target.namespace)}`;
  return [{ cause: { is: 'webhookIsDown', webhook, service: target.name }, command }];
}

function isWebhookGone(owner: ApiObject, message: string, examination: Examination): boolean {
  const name = /webhook (".*?")/.exec(message)?.[1];
  return (
    name !== undefined &&
    !JSON.stringify(webhookKinds.map((kind) => objectsFor(owner, kind, examination))).includes(name)
  );
}

const isNewer = (a: ApiObject, b: ApiObject): boolean =>
  Number(a.metadata.resourceVersion) > Number(b.metadata.resourceVersion);

/** Returns a kind's objects in the owner's namespace, and those without a namespace. */
const objectsFor = (owner: ApiObject, kind: string, { cluster }: Examination): ApiObject[] =>
  [...cluster.of(kind).values()].filter(
    ({ metadata }) => !metadata.namespace || metadata.namespace === owner.metadata.namespace,
  );

function checkQuota(owner: ApiObject, event: CoreEvent, examination: Examination): RuleFinding[] {
  const { message = '' } = event;
  const { namespace } = owner.metadata;
  const quota = / quota: ([\w.-]+)/.exec(message)?.[1] ?? '';
  const object = examination.cluster.find<ResourceQuota>('ResourceQuota', quota, namespace);
  if (object === undefined) return [];
  const limits = object.spec?.hard ?? {};
  if (message.includes('must specify')) {
    const resources = Object.keys(limits)
      .filter((name) => message.includes(` ${name} for`))
      .join(', ');
    const isFixed =
      examination.eventsOf(owner).at(-1) !== event ||
      objectsFor(owner, 'LimitRange', examination).some((range) => isNewer(range, event));
    return isFixed || !resources
      ? []
      : described(owner, {
          is: 'quotaNeedsResources',
          quota,
          resources,
          ...originOf(owner, examination),
        });
  }
  // A terminating Pod is about to free its share.
  if (
    listAll(examination, 'Pod').some(
      ({ metadata }) => metadata.namespace === namespace && metadata.deletionTimestamp,
    )
  )
    return [];
  for (const pair of /requested: (\S+),/.exec(message)?.[1]?.split(',') ?? []) {
    const [resource = '', wanted = '0'] = pair.split('=');
    const [hard, used = '0'] = [limits[resource], object.status?.used?.[resource]];
    if (hard !== undefined && quantityMillis(used) + quantityMillis(wanted) > quantityMillis(hard))
      return described(object, { is: 'quotaExceeded', quota, resource, wanted, used, hard });
  }
  return [];
}
