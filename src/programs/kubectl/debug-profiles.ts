/** The security profiles of `kubectl debug`. Follows kubectl pkg/cmd/debug/profiles.go. */
import type { Container, Pod, PodSpec } from '../../api/types.gen.ts';

/** An ephemeral container in the Pod, a copy of the Pod, or a Pod on a node. */
export type DebugStyle = 'ephemeral' | 'copy' | 'node';

export const profileNames: readonly string[] = [
  'legacy',
  'general',
  'baseline',
  'restricted',
  'netadmin',
  'sysadmin',
];

type KeepFlag = 'labels' | 'annotations' | 'liveness' | 'readiness' | 'startup' | 'init-containers';

export interface ProfileOptions {
  readonly container: string;
  readonly style: DebugStyle;
  /** The `--keep-…` flags. */
  readonly keeps: (what: KeepFlag) => boolean;
}

/** Applies a profile to a Pod. */
export function withProfile(profile: string, pod: Pod, use: ProfileOptions): Pod {
  const { style, keeps, container } = use;
  if (profile === 'legacy') {
    if (style === 'node') return withHost(pod, container);
    return style === 'copy' ? stripForCopy(pod, (what) => what !== 'labels') : pod;
  }
  let next = pod;
  if (profile !== 'general' || style !== 'node') {
    next = updateContainer(next, container, (one) => withSecurityContext(one, profile));
  }
  if (style === 'copy') return shareProcessNamespace(stripForCopy(next, keeps));
  if (style === 'ephemeral') return next;
  if (profile === 'general')
    return withHost(updateContainer(next, container, withoutSecurity), container);
  if (profile === 'sysadmin') return withHost(next, container);
  return profile === 'netadmin' ? inHostNamespaces(next) : next;
}

/** Returns the Pod with its regular, init or ephemeral container `name` changed. */
export function updateContainer(
  pod: Pod,
  name: string,
  change: (container: Container) => Container,
): Pod {
  const each = <T extends { readonly name: string }>(list: readonly T[]): readonly T[] =>
    list.map((one) =>
      one.name === name ? (change(one as unknown as Container) as unknown as T) : one,
    );
  const { containers, initContainers, ephemeralContainers } = pod.spec as PodSpec;
  const spec = {
    ...pod.spec,
    containers: each(containers),
    ...(initContainers === undefined ? {} : { initContainers: each(initContainers) }),
    ...(ephemeralContainers === undefined
      ? {}
      : { ephemeralContainers: each(ephemeralContainers) }),
  };
  return { ...pod, spec: spec as PodSpec };
}

function withSecurityContext(container: Container, profile: string): Container {
  switch (profile) {
    case 'general':
      return withCapabilities(container, ['SYS_PTRACE']);
    case 'netadmin':
      return withCapabilities(container, ['NET_ADMIN', 'NET_RAW']);
    case 'sysadmin':
      return { ...container, securityContext: { ...container.securityContext, privileged: true } };
    case 'restricted':
      return {
        ...container,
        securityContext: {
          allowPrivilegeEscalation: false,
          capabilities: { drop: ['ALL'] },
          runAsNonRoot: true,
          seccompProfile: { type: 'RuntimeDefault' },
        },
      };
    default:
      return withoutSecurity(container);
  }
}

const withoutSecurity = ({ securityContext: _, ...container }: Container): Container => container;

function withCapabilities(container: Container, added: readonly string[]): Container {
  const { securityContext } = container;
  const { capabilities } = securityContext ?? {};
  const add = [...(capabilities?.add ?? []), ...added];
  return {
    ...container,
    securityContext: { ...securityContext, capabilities: { ...capabilities, add } },
  };
}

const inHostNamespaces = (pod: Pod): Pod => ({
  ...pod,
  spec: { ...(pod.spec as PodSpec), hostNetwork: true, hostPID: true, hostIPC: true },
});

/** Mounts the host's root at /host and joins the host's namespaces. */
function withHost(pod: Pod, container: string): Pod {
  const volume = { name: 'host-root', hostPath: { path: '/' } };
  const mount = { mountPath: '/host', name: 'host-root' };
  const mounted = updateContainer(pod, container, (one) => ({
    ...one,
    volumeMounts: [...(one.volumeMounts ?? []), mount],
  }));
  const spec = mounted.spec as PodSpec;
  return inHostNamespaces({
    ...mounted,
    spec: { ...spec, volumes: [...(spec.volumes ?? []), volume] },
  });
}

function shareProcessNamespace(pod: Pod): Pod {
  if (pod.spec?.shareProcessNamespace !== undefined) return pod;
  return { ...pod, spec: { ...(pod.spec as PodSpec), shareProcessNamespace: true } };
}

/** Removes the labels, annotations, probes and init containers that `keeps` does not keep. */
function stripForCopy(pod: Pod, keeps: (what: KeepFlag) => boolean): Pod {
  const { labels, annotations, ...metadata } = pod.metadata;
  const { initContainers, containers, ...spec } = pod.spec as PodSpec;
  const bare = ({ livenessProbe, readinessProbe, startupProbe, ...one }: Container): Container => ({
    ...one,
    ...(livenessProbe !== undefined && keeps('liveness') ? { livenessProbe } : {}),
    ...(readinessProbe !== undefined && keeps('readiness') ? { readinessProbe } : {}),
    ...(startupProbe !== undefined && keeps('startup') ? { startupProbe } : {}),
  });
  return {
    ...pod,
    metadata: {
      ...metadata,
      ...(labels !== undefined && keeps('labels') ? { labels } : {}),
      ...(annotations !== undefined && keeps('annotations') ? { annotations } : {}),
    },
    spec: {
      ...spec,
      containers: containers.map(bare),
      ...(initContainers !== undefined && keeps('init-containers') ? { initContainers } : {}),
    },
  };
}
