/**
 * Every Pod runs as a ServiceAccount and gets its token as a volume.
 * Follows plugin/pkg/admission/serviceaccount/admission.go.
 */
import { randomSuffix } from '../../../api/names.ts';
import type {
  Container,
  Pod,
  PodSpec,
  ServiceAccount,
  Volume,
  VolumeMount,
} from '../../../api/types.gen.ts';
import type { Coroutine } from '../../../kernel/index.ts';
import { pause } from '../request-context.ts';
import type { StoredEntry } from '../stored.ts';
import { readEntry } from '../storage.ts';
import { referencesOf } from './mirror-pod.ts';
import type { AdmissionAttributes, AdmissionPlugin } from './plugin.ts';
import { forbidBeforeNaming } from './forbid.ts';

const mountPath = '/var/run/secrets/kubernetes.io/serviceaccount';
const mirrorAnnotation = 'kubernetes.io/config.mirror';
/** Polls ten times in half a second, because a new namespace's account may not exist yet. */
const pollMs = 50;
const maxAttempts = 10;

export const serviceAccount: AdmissionPlugin = {
  name: 'ServiceAccount',
  handles: ({ operation, resource, subresource = '' }) =>
    operation === 'CREATE' && resource.kind.kind === 'Pod' && subresource === '',
  *admit(attributes, object) {
    const pod = object as Pod;
    if (pod.spec === undefined) return pod;
    if (pod.metadata.annotations?.[mirrorAnnotation] !== undefined) {
      checkMirror(attributes, pod);
      return pod;
    }
    const name = pod.spec.serviceAccountName || 'default';
    const account = yield* accountOf(attributes, pod, name);
    const spec = withPullSecrets(
      { ...pod.spec, serviceAccountName: name, serviceAccount: name },
      account,
    );
    const isMounted =
      spec.automountServiceAccountToken ?? account.automountServiceAccountToken ?? true;
    if (!isMounted) return { ...pod, spec } as Pod;
    const suffix = () =>
      randomSuffix((bound) => attributes.context.server.site.random.below(bound));
    return { ...pod, spec: withToken(spec, suffix) } as Pod;
  },
};

/** A mirror Pod represents a static Pod, and may not use ServiceAccounts or Secrets. */
function checkMirror(attributes: AdmissionAttributes, pod: Pod): void {
  if (pod.spec?.serviceAccountName) {
    forbidBeforeNaming(attributes, pod, 'a mirror pod may not reference service accounts');
  }
  if (referencesOf(pod.spec).includes('secrets')) {
    forbidBeforeNaming(attributes, pod, 'a mirror pod may not reference secrets');
  }
  const projects = ({ projected }: Volume) =>
    projected?.sources?.some((source) => source.serviceAccountToken !== undefined) === true;
  if (pod.spec.volumes?.some(projects) !== true) return;
  const reason = 'a mirror pod may not use ServiceAccountToken volume projections';
  forbidBeforeNaming(attributes, pod, reason);
}

function* accountOf(
  attributes: AdmissionAttributes,
  pod: Pod,
  name: string,
): Coroutine<ServiceAccount> {
  const { context } = attributes;
  const accounts = context.server.registry.named('serviceaccounts');
  const namespace = context.route.namespace;
  const key = accounts?.key(namespace, name) ?? '';
  let entry: StoredEntry | undefined = accounts?.cache.get(key);
  // Wait only for the default account, which is created with its namespace.
  const attempts = name === 'default' ? maxAttempts : 1;
  for (let attempt = 0; attempt < attempts && entry === undefined; attempt++) {
    if (attempt > 0) yield* pause(pollMs);
    entry = accounts?.cache.get(key) ?? (yield* readEntry(context, key));
  }
  if (entry === undefined) {
    forbidBeforeNaming(
      attributes,
      pod,
      `error looking up service account ${namespace}/${name}: ` +
        `serviceaccount "${name}" not found`,
    );
  }
  return entry.object as ServiceAccount;
}

const withPullSecrets = (spec: PodSpec, { imagePullSecrets = [] }: ServiceAccount): PodSpec =>
  (spec.imagePullSecrets?.length ?? 0) > 0 || imagePullSecrets.length === 0
    ? spec
    : { ...spec, imagePullSecrets };

/** Adds the token volume, and mounts it in each container that has no other mount at its path. */
function withToken(spec: PodSpec, suffix: () => string): PodSpec {
  const volumes = spec.volumes ?? [];
  const found = volumes.find(({ name }) => name.startsWith('kube-api-access-'))?.name;
  const name = found ?? `kube-api-access-${suffix()}`;
  let isNeeded = false;
  const mount = (container: Container): Container => {
    const mounts = container.volumeMounts ?? [];
    if (mounts.some((one) => one.mountPath === mountPath)) return container;
    isNeeded = true;
    const own: VolumeMount = { name, readOnly: true, mountPath };
    return { ...container, volumeMounts: [...mounts, own] };
  };
  const containers = spec.containers.map(mount);
  const initContainers = spec.initContainers?.map(mount);
  if (!isNeeded) return spec;
  return {
    ...spec,
    ...(initContainers === undefined ? {} : { initContainers }),
    containers,
    volumes: found === undefined ? [...volumes, tokenVolume(name)] : volumes,
  };
}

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
