/**
 * Every Pod runs as a ServiceAccount and gets its token as a volume.
 * The rules are those of plugin/pkg/admission/serviceaccount/admission.go.
 */
import { allContainersOf } from '../../../api/kinds/pod/queries.ts';
import { randomSuffix } from '../../../api/names.ts';
import type { Container, Pod, PodSpec, ServiceAccount, Volume } from '../../../api/types.gen.ts';
import { type Refusal, findRefusal } from '../refusals.ts';
import { type Server, pause } from '../request-context.ts';
import { forbidBeforeNaming } from './forbid.ts';
import { isMirrorPod } from './mirror-pod.ts';
import { lookUp } from './namespace-contents.ts';
import type { AdmissionPlugin } from './plugin.ts';
import { referencesOf } from '../../../api/kinds/pod/referenced-resources.ts';

export const serviceAccount: AdmissionPlugin = {
  name: 'ServiceAccount',
  handles: ({ operation, resource, subresource = '' }) =>
    operation === 'CREATE' && resource.kind.kind === 'Pod' && subresource === '',
  *admit(attributes, object) {
    const pod = object as Pod;
    if (pod.spec === undefined) return pod;
    if (isMirrorPod(pod)) {
      const reason = findRefusal(mirrorRefusals, pod.spec);
      return reason === undefined ? pod : forbidBeforeNaming(attributes, pod, reason);
    }
    const { context } = attributes;
    const { namespace } = context.route;
    const name = pod.spec.serviceAccountName || 'default';
    // A new namespace gets its default account a moment later.
    for (let waitsLeft = name === 'default' ? 9 : 0; ; waitsLeft--) {
      const account = yield* lookUp<ServiceAccount>(context, 'serviceaccounts', name, namespace);
      if (account !== undefined) return { ...pod, spec: withAccount(pod, account, context.server) };
      if (waitsLeft === 0) break;
      yield* pause(50);
    }
    return forbidBeforeNaming(
      attributes,
      pod,
      `error looking up service account ${namespace}/${name}: serviceaccount "${name}" not found`,
    );
  },
};

const mirrorRefusals: readonly Refusal<PodSpec>[] = [
  (spec) => !!spec.serviceAccountName && 'a mirror pod may not reference service accounts',
  (spec) => referencesOf(spec).includes('secrets') && 'a mirror pod may not reference secrets',
  ({ volumes = [] }) =>
    volumes.some(({ projected }) => projected?.sources?.some((one) => one.serviceAccountToken)) &&
    'a mirror pod may not use ServiceAccountToken volume projections',
];

const volumePrefix = 'kube-api-access-';
const mountPath = '/var/run/secrets/kubernetes.io/serviceaccount';

function withAccount(pod: Pod, account: ServiceAccount, { site }: Server): PodSpec {
  const given = pod.spec;
  const { metadata, imagePullSecrets, automountServiceAccountToken = true } = account;
  const { containers, initContainers, volumes = [] } = given;
  const spec = { ...given, serviceAccountName: metadata.name, serviceAccount: metadata.name };
  if (imagePullSecrets?.length && !given.imagePullSecrets?.length)
    spec.imagePullSecrets = imagePullSecrets;
  if (!(given.automountServiceAccountToken ?? automountServiceAccountToken)) return spec;

  const existing = volumes.find(({ name }) => name.startsWith(volumePrefix));
  const subject = `${metadata.namespace}/${pod.metadata.name || pod.metadata.generateName}`;
  const random = site.randomFor('name', `token volume ${subject}`);
  const name = existing?.name ?? volumePrefix + randomSuffix((bound) => random.below(bound));
  if (!existing && !allContainersOf(given).every(hasToken))
    spec.volumes = [...volumes, tokenVolume(name)];
  spec.containers = containers.map((one) => withToken(one, name));
  if (initContainers) spec.initContainers = initContainers.map((one) => withToken(one, name));
  return spec;
}

function withToken(container: Container, name: string): Container {
  if (hasToken(container)) return container;
  const { volumeMounts = [] } = container;
  return { ...container, volumeMounts: [...volumeMounts, { name, readOnly: true, mountPath }] };
}

const hasToken = ({ volumeMounts = [] }: Container): boolean =>
  volumeMounts.some((mount) => mount.mountPath === mountPath);

const tokenVolume = (name: string): Volume =>
  ({
    name,
    projected: {
      defaultMode: 420,
      sources: [
        { serviceAccountToken: { expirationSeconds: 3607, path: 'token' } },
        { configMap: { name: 'kube-root-ca.crt', items: [{ key: 'ca.crt', path: 'ca.crt' }] } },
        {
          downwardAPI: {
            items: [
              {
                path: 'namespace',
                fieldRef: { apiVersion: 'v1', fieldPath: 'metadata.namespace' },
              },
            ],
          },
        },
      ],
    },
  }) as Volume;
