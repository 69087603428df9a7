/**
 * Builds the configuration that the runtime gets for a container: command, environment and mounts.
 * Upstream: pkg/kubelet/kubelet_pods.go (GenerateRunContainerOptions, makeMounts, ensureHostsFile),
 * pkg/kubelet/network/dns/dns.go, pkg/kubelet/kuberuntime/kuberuntime_container.go.
 */
import { hasRealUser } from '../../host/runtime/stand-in-labels.ts';
import { amountOf, allContainersOf, podRequests } from '../../api/kinds/pod/queries.ts';
import { qosOf } from '../../api/kinds/pod/qos.ts';
import type { Container, Pod, VolumeMount } from '../../api/types.gen.ts';
import type { ContainerConfig, ContainerMount } from '../../host/runtime/index.ts';
import { type Files, parentOf } from '../../host/index.ts';
import type { KubeletConfig } from './config.ts';
import type { NodeContext } from './context.ts';
import { ContainerConfigError } from './environment.ts';
import { podText } from './events.ts';
import { expandVariables, expandAll } from './expansion.ts';
import type { MountedVolume, PodDisk } from './volumes.ts';
import { containerSettings } from './cgroup-settings.ts';

/** The container label in which the kubelet stores the termination message policy. */
export const terminationMessagePolicy = 'io.kubernetes.container.terminationMessagePolicy';

/** Returns the spec's host name, or the Pod's name truncated to a valid host name. */
const hostnameOf = ({ metadata, spec }: Pod): string =>
  spec?.hostnameOverride ?? spec?.hostname ?? metadata.name.slice(0, 63).replace(/[.-]+$/, '');

/** Returns the name that `hostname` prints in the Pod. */
export function kernelHostnameOf(pod: Pod, { nodeName, clusterDomain }: KubeletConfig): string {
  const { hostNetwork, setHostnameAsFQDN, subdomain } = pod.spec;
  if (hostNetwork) return nodeName;
  if (!setHostnameAsFQDN || !subdomain) return hostnameOf(pod);
  return `${hostnameOf(pod)}.${subdomain}.${pod.metadata.namespace ?? 'default'}.svc.${clusterDomain}`;
}

/** Returns an error message if the Pod's full name is too long to be its host name. */
export function hostnameProblem(pod: Pod, config: KubeletConfig): string | undefined {
  const name = kernelHostnameOf(pod, config);
  if (!pod.spec.setHostnameAsFQDN || name.length <= 64) return undefined;
  return `failed to construct FQDN from pod hostname and cluster domain, FQDN ${name} is too long (64 characters is the max, ${name.length} characters requested)`;
}

/** Returns an error message if runAsNonRoot is set and the container might run as root. */
export function verifyRunAsNonRoot(
  kubelet: NodeContext,
  pod: Pod,
  spec: Container,
): string | undefined {
  const own = spec.securityContext;
  const shared = pod.spec?.securityContext;
  if (!(own?.runAsNonRoot ?? shared?.runAsNonRoot)) return undefined;
  const about = `(pod: "${podText(pod)}", container: ${spec.name})`;
  const runAsUser = own?.runAsUser ?? shared?.runAsUser;
  if (runAsUser !== undefined) {
    return runAsUser === 0 ? `container's runAsUser breaks non-root policy ${about}` : undefined;
  }
  const image = kubelet.runtime.findImage(spec.image ?? '');
  // A stand-in gets a user that fits, unless its Dockerfile decides.
  if (image?.standInFor !== undefined && !hasRealUser(image)) return undefined;
  const [name = ''] = (image?.user ?? '').split(':');
  if (name === '' || name === '0' || name === 'root') {
    return `container has runAsNonRoot and image will run as root ${about}`;
  }
  if (/^\d+$/.test(name)) return undefined;
  return (
    `container has runAsNonRoot and image has non-numeric user (${name}), ` +
    `cannot verify user is non-root ${about}`
  );
}

/** Gives a Pod without a seccomp profile the runtime's, if the kubelet has seccompDefault. */
export function withSeccompDefault(pod: Pod, { isSeccompDefault }: KubeletConfig): Pod {
  if (!isSeccompDefault) return pod;
  const securityContext = {
    seccompProfile: { type: 'RuntimeDefault' },
    ...pod.spec.securityContext,
  };
  return { ...pod, spec: { ...pod.spec, securityContext } };
}

/** Builds a container's configuration. Throws a ContainerConfigError. */
export function containerConfig(
  pod: Pod,
  container: Container,
  attempt: number,
  env: Readonly<Record<string, string>>,
  volumes: ReadonlyMap<string, MountedVolume>,
  disk: PodDisk,
): ContainerConfig {
  const {
    name,
    image = '',
    command = [],
    args = [],
    workingDir,
    stdin,
    stdinOnce,
    tty,
    volumeMounts = [],
    securityContext,
  } = container;
  const user = securityContext?.runAsUser ?? pod.spec?.securityContext?.runAsUser;
  return {
    name,
    attempt,
    image,
    command: expandAll(command, env),
    args: expandAll(args, env),
    env,
    workingDir: workingDir === '' ? undefined : workingDir,
    user: user === undefined || user === 0 ? undefined : String(user),
    ...groupsOf(pod, container, volumes),
    ...securityOf(pod, container),
    terminationMessagePath: container.terminationMessagePath ?? '/dev/termination-log',
    mounts: [
      ...volumeMounts.map((mount, i) => {
        const own = `/${pod.metadata.uid}/volume-subpaths/${mount.name}/${name}/${i}`;
        return mountOf(mount, volumes, env, disk, { container: name, own });
      }),
      ...standardMounts(pod, volumeMounts, disk),
    ],
    hasTty: tty ?? false,
    hasStdin: stdin ?? false,
    isStdinOnce: stdinOnce ?? false,
    ...containerSettings(container, pod.spec),
    labels:
      container.terminationMessagePolicy === 'FallbackToLogsOnError'
        ? { [terminationMessagePolicy]: container.terminationMessagePolicy }
        : {},
  };
}

/**
 * Returns the OOM score adjustment. The kernel first kills containers without a memory request,
 * then those that use more than they requested. Upstream: pkg/kubelet/qos/policy.go.
 */
export function oomScoreOf(pod: Pod, { resources }: Container, capacity: number): number {
  const qos = qosOf(pod);
  if (qos === 'Guaranteed' || (pod.spec?.priority ?? 0) >= nodeCritical) return -997;
  if (qos === 'BestEffort') return 1_000;
  const asked = amountOf('memory', resources?.requests?.['memory'] ?? '0') + spareMemoryShare(pod);
  return Math.min(999, Math.max(3, 1_000 - Math.floor((1_000 * asked) / capacity)));
}

/** Returns each container's share of the Pod-level memory request that no container requests. */
function spareMemoryShare(pod: Pod): number {
  const { resources, ...spec } = pod.spec;
  if (resources === undefined) return 0;
  const spare = (podRequests(pod)['memory'] ?? 0) - (podRequests({ ...pod, spec })['memory'] ?? 0);
  return spare / allContainersOf(spec).length;
}

/** The priority of system-node-critical. */
const nodeCritical = 2_000_001_000;

/** Returns the groups to add to those of the image's user. */
function groupsOf(
  { spec }: Pod,
  { securityContext: own }: Container,
  volumes: ReadonlyMap<string, MountedVolume>,
): Partial<ContainerConfig> {
  const shared = spec?.securityContext;
  const group = own?.runAsGroup ?? shared?.runAsGroup;
  const more = [...(shared?.supplementalGroups ?? [])];
  if (shared?.fsGroup !== undefined) more.unshift(shared.fsGroup);
  for (const { gid } of volumes.values()) if (gid !== undefined) more.push(gid);
  return {
    ...(group === undefined ? {} : { group }),
    ...(more.length === 0 ? {} : { supplementalGroups: more }),
    ...(shared?.supplementalGroupsPolicy === 'Strict' ? { ignoresImageGroups: true } : {}),
  };
}

function securityOf(
  { spec, metadata }: Pod,
  { name, securityContext: own }: Container,
): Partial<ContainerConfig> {
  const annotation =
    metadata.annotations?.[`container.apparmor.security.beta.kubernetes.io/${name}`];
  const appArmor = own?.appArmorProfile ?? spec?.securityContext?.appArmorProfile;
  const appArmorProfile = appArmor?.localhostProfile ?? annotation?.split('localhost/')[1];
  const seccomp = own?.seccompProfile ?? spec?.securityContext?.seccompProfile;
  if ((own ?? seccomp ?? appArmor ?? annotation) === undefined) return {};
  const { capabilities, privileged, readOnlyRootFilesystem, allowPrivilegeEscalation } = own ?? {};
  return {
    security: {
      isPrivileged: privileged ?? false,
      isRootReadOnly: readOnlyRootFilesystem ?? false,
      hasNoNewPrivileges: allowPrivilegeEscalation === false,
      isFiltered: seccomp !== undefined && seccomp.type !== 'Unconfined' && privileged !== true,
      appArmorProfile,
      isUnconfined: (appArmor?.type ?? annotation)?.toLowerCase() === 'unconfined',
      seccompPath:
        seccomp?.localhostProfile && `/var/lib/kubelet/seccomp/${seccomp.localhostProfile}`,
      add: capabilities?.add ?? [],
      drop: capabilities?.drop ?? [],
    },
  };
}

/** Returns the subpath to mount. Every variable in `subPathExpr` must have a value. */
function subPathOf({ subPath, subPathExpr }: VolumeMount, env: Readonly<Record<string, string>>) {
  if (subPathExpr === undefined) return subPath;
  const missing = new Set<string>();
  const expanded = expandVariables(subPathExpr, (key) => {
    if (!env[key]) missing.add(key);
    return env[key];
  });
  if (missing.size > 0) {
    throw new ContainerConfigError(`missing value for ${[...missing].toSorted().join(', ')}`);
  }
  if (expanded.startsWith('/')) {
    throw new ContainerConfigError(`error SubPath \`${expanded}\` must not be an absolute path`);
  }
  if (expanded.split('/').includes('..')) {
    throw new ContainerConfigError(
      `unable to provision SubPath \`${expanded}\`: must not contain '..'`,
    );
  }
  return expanded;
}

function mountOf(
  mount: VolumeMount,
  volumes: ReadonlyMap<string, MountedVolume>,
  env: Readonly<Record<string, string>>,
  disk: PodDisk,
  { container, own }: { readonly container: string; readonly own: string },
): ContainerMount {
  const { mountPath, name, readOnly } = mount;
  const volume = volumes.get(name);
  if (volume === undefined) {
    throw new ContainerConfigError(`cannot find volume "${name}" to mount into container`);
  }
  const below = subPathOf(mount, env);
  const from = below === undefined || below === '' ? volume.path : `${volume.path}/${below}`;
  if (below !== undefined && volume.files.stat(from) === undefined) {
    if (volume.isImage)
      throw new ContainerConfigError(
        `failed to ensure image subpath "${below}": no such file or directory`,
      );
    // A new subPath directory belongs to root, and has the mode of the volume's directory.
    const root = volume.files.stat(volume.path);
    // An NFS server may treat root as another user.
    const asRoot = volume.files.as(undefined);
    if (/^(EACCES|EROFS|ESTALE)$/.test(asRoot.makeDirectory(from) ?? ''))
      throw new ContainerConfigError(
        `failed to create subPath directory for volumeMount "${name}" of container "${container}"`,
      );
    if (root?.type === 'directory') asRoot.setAttributes(from, { mode: root.mode });
  }
  // A subPath file of a volume that the kubelet updates is a copy: it gets no later updates.
  const file = volume.isReadOnly && below ? volume.files.stat(from) : undefined;
  if (file?.type === 'file') {
    disk.files.makeDirectory(parentOf(own));
    disk.files.write(own, file.text, file.mode);
    return { containerPath: mountPath, files: disk.files, from: own, isReadOnly: true };
  }
  return {
    containerPath: mountPath,
    files: volume.files,
    from,
    isReadOnly: (readOnly ?? false) || volume.isReadOnly,
    ...(volume.memoryBytes === undefined ? {} : { memoryBytes: volume.memoryBytes }),
    ...(volume.hugePageBytes === undefined ? {} : { hugePageBytes: volume.hugePageBytes }),
  };
}

/** Files that every container of a Pod has, unless it mounts something there itself. */
function standardMounts(
  pod: Pod,
  own: readonly VolumeMount[],
  disk: PodDisk,
): readonly ContainerMount[] {
  const { uid } = pod.metadata;
  const mounts: ContainerMount[] = [];
  for (const [containerPath, name] of standardFiles) {
    if (own.some(({ mountPath }) => mountPath === containerPath)) continue;
    mounts.push({ containerPath, files: disk.files, from: `/${uid}/${name}`, isReadOnly: false });
  }
  return mounts;
}

const standardFiles = [
  ['/etc/hosts', 'etc-hosts'],
  ['/etc/hostname', 'hostname'],
  ['/etc/resolv.conf', 'resolv.conf'],
] as const;

/** Writes /etc/hosts, /etc/hostname and /etc/resolv.conf before the first container starts. */
export function writePodFiles(
  pod: Pod,
  ip: string,
  config: KubeletConfig,
  machineFiles: Files,
  disk: PodDisk,
  onDroppedServers: (applied: readonly string[]) => void,
): void {
  const { uid } = pod.metadata;
  const isHost = pod.spec?.hostNetwork ?? false;
  disk.write(
    uid,
    'etc-hosts',
    (isHost ? (machineFiles.read('/etc/hosts') ?? '') : hostsFile(pod, ip, config.clusterDomain)) +
      hostAliasLines(pod),
  );
  disk.write(uid, 'hostname', `${kernelHostnameOf(pod, config)}\n`);
  disk.write(uid, 'resolv.conf', resolvConf(pod, config, machineFiles, onDroppedServers));
}

function hostsFile(pod: Pod, ip: string, domain: string): string {
  const { spec, metadata } = pod;
  const name = hostnameOf(pod);
  const names =
    spec?.subdomain === undefined || spec.hostnameOverride !== undefined
      ? name
      : `${name}.${spec.subdomain}.${metadata.namespace ?? 'default'}.svc.${domain}\t${name}`;
  return (
    '# Kubernetes-managed hosts file.\n127.0.0.1\tlocalhost\n' +
    '::1\tlocalhost ip6-localhost ip6-loopback\nfe00::0\tip6-localnet\nfe00::0\tip6-mcastprefix\n' +
    `fe00::1\tip6-allnodes\nfe00::2\tip6-allrouters\n${ip}\t${names}\n`
  );
}

function hostAliasLines({ spec: { hostAliases = [] } }: Pod): string {
  const lines = hostAliases.map(({ ip, hostnames = [] }) => `${ip}\t${hostnames.join('\t')}\n`);
  return lines.length === 0 ? '' : `\n# Entries added by HostAliases.\n${lines.join('')}`;
}

/** Whether a Pod's DNS policy asks for the cluster's DNS server. */
export const wantsClusterDns = ({
  spec: { dnsPolicy = 'ClusterFirst', hostNetwork },
}: Pod): boolean =>
  dnsPolicy === 'ClusterFirstWithHostNet' || (dnsPolicy === 'ClusterFirst' && !hostNetwork);

/** Without clusterDNS, the policy ClusterFirst falls back to the node's settings. */
function resolvConf(
  pod: Pod,
  config: KubeletConfig,
  machineFiles: Files,
  onDroppedServers: (applied: readonly string[]) => void,
): string {
  const { dnsPolicy, dnsConfig } = pod.spec;
  const { clusterDomain, clusterDns } = config;
  const host = dnsPolicy === 'None' ? '' : (machineFiles.read(config.resolvConf) ?? '');
  const isCluster = wantsClusterDns(pod) && clusterDns.length > 0;
  if (!isCluster && dnsConfig === undefined) return host;
  const ofHost = (key: string) =>
    host
      .split('\n')
      .map((line) => line.trim().split(/\s+/))
      .flatMap(([first, ...words]) => (first === key ? words : []));
  const namespace = pod.metadata.namespace ?? 'default';
  const ofCluster =
    isCluster && clusterDomain !== ''
      ? [`${namespace}.svc.${clusterDomain}`, `svc.${clusterDomain}`, clusterDomain]
      : [];
  const searches = new Set([...ofCluster, ...ofHost('search'), ...(dnsConfig?.searches ?? [])]);
  searches.delete('.');
  const servers = new Set([
    ...(isCluster ? clusterDns : ofHost('nameserver')),
    ...(dnsConfig?.nameservers ?? []),
  ]);
  const applied = [...servers].slice(0, 3);
  if (applied.length < servers.size) onDroppedServers(applied);
  const options = [
    ...(isCluster ? ['ndots:5'] : ofHost('options')).filter(
      (option) => !dnsConfig?.options?.some(({ name }) => option.split(':')[0] === name),
    ),
    ...(dnsConfig?.options ?? []).map(({ name = '', value }) =>
      value === undefined ? name : `${name}:${value}`,
    ),
  ];
  return (
    (searches.size === 0 ? '' : `search ${[...searches].join(' ')}\n`) +
    applied.map((server) => `nameserver ${server}\n`).join('') +
    (options.length === 0 ? '' : `options ${options.join(' ')}\n`)
  );
}
