/**
 * The Pod Security Standards as one table. The rules and messages are those of
 * pod-security-admission policy/check_*.go.
 */
import {
  type JudgedPod,
  type Search,
  type Summary,
  inAnnotations,
  inBoth,
  inContainers,
  inContexts,
  inSpec,
  inVolumes,
  named,
  plural,
  quoted,
} from './offenders.ts';

/** A range of minor versions. The end is excluded. */
type Minors = readonly [from: number, until?: number];

/** A row of the standards. Adjacent rows with the same reason give one violation. */
export interface Control {
  readonly baseline?: Minors;
  readonly restricted?: Minors;
  readonly unless?: (pod: JudgedPod) => boolean;
  /** Whether the row counts only if the previous one, with the same reason, finds nothing. */
  readonly isFallback?: boolean;
  readonly reason: string | ((summary: Summary) => string);
  readonly search: Search;
  readonly detail: (summary: Summary, pod: JudgedPod) => string;
}

const always = { baseline: [0], restricted: [0] } as const;

const isWindows = ({ spec, minor }: JudgedPod): boolean =>
  minor >= 25 && spec.os?.name === 'windows';
const hasUserNamespace = ({ spec, minor }: JudgedPod): boolean =>
  minor >= 35 && spec.hostUsers === false;

const confinedProfiles = ['RuntimeDefault', 'Localhost'];
const hostNamespaces = ['hostNetwork', 'hostPID', 'hostIPC'] as const;
const defaultCapabilities = [
  'AUDIT_WRITE',
  'CHOWN',
  'DAC_OVERRIDE',
  'FOWNER',
  'FSETID',
  'KILL',
  'MKNOD',
  'NET_BIND_SERVICE',
  'SETFCAP',
  'SETGID',
  'SETPCAP',
  'SETUID',
  'SYS_CHROOT',
];
const allowedVolumeTypes = [
  'configMap',
  'csi',
  'downwardAPI',
  'emptyDir',
  'ephemeral',
  'image',
  'persistentVolumeClaim',
  'projected',
  'secret',
] as const;
const otherVolumeTypes = [
  'hostPath',
  'gcePersistentDisk',
  'awsElasticBlockStore',
  'gitRepo',
  'nfs',
  'iscsi',
  'glusterfs',
  'rbd',
  'flexVolume',
  'cinder',
  'cephfs',
  'flocker',
  'fc',
  'azureFile',
  'vsphereVolume',
  'quobyte',
  'azureDisk',
  'photonPersistentDisk',
  'portworxVolume',
  'scaleIO',
  'storageos',
] as const;

// Allowed values, each with the first minor version that allows it.
const seLinuxTypes = new Map([
  ['', 0],
  ['container_t', 0],
  ['container_init_t', 0],
  ['container_kvm_t', 0],
  ['container_engine_t', 31],
]);
const safeSysctls = new Map([
  ['kernel.shm_rmid_forced', 0],
  ['net.ipv4.ip_local_port_range', 0],
  ['net.ipv4.tcp_syncookies', 0],
  ['net.ipv4.ping_group_range', 0],
  ['net.ipv4.ip_unprivileged_port_start', 0],
  ['net.ipv4.ip_local_reserved_ports', 27],
  ['net.ipv4.tcp_keepalive_time', 29],
  ['net.ipv4.tcp_fin_timeout', 29],
  ['net.ipv4.tcp_keepalive_intvl', 29],
  ['net.ipv4.tcp_keepalive_probes', 29],
  ['net.ipv4.tcp_rmem', 32],
  ['net.ipv4.tcp_wmem', 32],
  ['net.ipv4.tcp_slow_start_after_idle', 37],
  ['net.ipv4.tcp_notsent_lowat', 37],
]);

const isAllowed = (
  since: ReadonlyMap<string, number>,
  value: string,
  { minor }: JudgedPod,
): boolean => minor >= (since.get(value) ?? Infinity);

const otherThan = (allowed: readonly string[], value: string | undefined): string[] | false =>
  value !== undefined && !allowed.includes(value) && [value];

/** Finds the containers that neither set a field nor inherit it from the Pod. */
const lacking = (field: 'runAsNonRoot' | 'seccompProfile'): Search =>
  inContainers(
    (one, { spec }) =>
      (one.securityContext?.[field] ?? spec.securityContext?.[field]) === undefined,
  );

const capabilitiesBeyond = (allowed: readonly string[]): Pick<Control, 'search' | 'detail'> => ({
  search: inContainers((one) =>
    one.securityContext?.capabilities?.add?.filter((name) => !allowed.includes(name)),
  ),
  detail: ({ who, values }) =>
    `${who} must not include ${quoted(values)} in securityContext.capabilities.add`,
});

const procMount: Control = {
  reason: 'procMount',
  search: inContainers((one) => otherThan(['Default'], one.securityContext?.procMount)),
  detail: ({ who, values }) => `${who} must not set securityContext.procMount to ${quoted(values)}`,
};

const seccompType: Control = {
  reason: 'seccompProfile',
  search: inContexts(({ seccompProfile }) => otherThan(confinedProfiles, seccompProfile?.type)),
  detail: ({ who, values }) =>
    `${who} must not set securityContext.seccompProfile.type to ${quoted(values)}`,
};

export const controls: readonly Control[] = [
  {
    ...always,
    reason: ({ values, annotations }) =>
      plural('forbidden AppArmor profile', [...values, ...annotations]),
    search: inBoth(
      inContexts(({ appArmorProfile }) => otherThan(confinedProfiles, appArmorProfile?.type)),
      inAnnotations(
        ([key, value]) =>
          key.startsWith('container.apparmor.security.beta.kubernetes.io/') &&
          !/^($|runtime\/default$|localhost\/)/.test(value),
      ),
    ),
    detail: ({ who, values, annotations }) =>
      `${who} must not set AppArmor profile type to ${quoted([...values, ...annotations])}`,
  },
  {
    baseline: [0],
    restricted: [0, 22],
    reason: 'non-default capabilities',
    ...capabilitiesBeyond(defaultCapabilities),
  },
  {
    ...always,
    reason: 'host namespaces',
    search: inSpec((spec) => hostNamespaces.filter((field) => spec[field])),
    detail: ({ found }) => found.map((field) => `${field}=true`).join(', '),
  },
  {
    baseline: [0],
    reason: 'hostPath volumes',
    search: inVolumes(({ hostPath }) => hostPath !== undefined),
    detail: ({ who }) => who,
  },
  {
    ...always,
    reason: 'hostPort',
    search: inContainers(({ ports }) =>
      ports?.filter((port) => port.hostPort).map((port) => String(port.hostPort)),
    ),
    detail: ({ who, uses, values }) =>
      `${who} ${uses} ${plural('hostPort', values)} ${values.join(', ')}`,
  },
  {
    baseline: [34],
    restricted: [34],
    reason: 'probe or lifecycle host',
    search: inContainers(({ livenessProbe, readinessProbe, startupProbe, lifecycle }) =>
      [
        livenessProbe,
        readinessProbe,
        startupProbe,
        lifecycle?.postStart,
        lifecycle?.preStop,
      ].flatMap((handler) => handler?.httpGet?.host || handler?.tcpSocket?.host || []),
    ),
    detail: ({ containers, uses, values }) =>
      `${named('container', containers)} ${uses} ${named('probe or lifecycle host', values)}`,
  },
  {
    ...always,
    reason: 'privileged',
    search: inContainers((one) => one.securityContext?.privileged),
    detail: ({ who }) => `${who} must not set securityContext.privileged=true`,
  },
  { baseline: [0], restricted: [0, 35], unless: hasUserNamespace, ...procMount },
  {
    ...always,
    reason: 'seLinuxOptions',
    search: inContexts(({ seLinuxOptions: { type = '', user, role } = {} }, pod) =>
      isAllowed(seLinuxTypes, type, pod) ? Boolean(user || role) : [type],
    ),
    detail({ who, values }, { spec, containers }) {
      const types = values.length > 0 ? [named('type', values)] : [];
      const fields = (['user', 'role'] as const)
        .filter((field) =>
          [spec, ...containers].some((one) => one.securityContext?.seLinuxOptions?.[field]),
        )
        .map((field) => `${field} may not be set`);
      return `${who} set forbidden securityContext.seLinuxOptions: ${[...types, ...fields].join('; ')}`;
    },
  },
  {
    baseline: [0, 19],
    restricted: [0, 19],
    reason: 'seccompProfile',
    search: inAnnotations(
      ([key, value], { containers }) =>
        (key === 'seccomp.security.alpha.kubernetes.io/pod' ||
          containers.some(
            ({ name }) => key === `container.seccomp.security.alpha.kubernetes.io/${name}`,
          )) &&
        !/^((runtime|docker)\/default$|localhost\/)/.test(value),
    ),
    detail: ({ who, annotations }) => `forbidden ${who} ${annotations.join(', ')}`,
  },
  { baseline: [19], ...seccompType },
  {
    ...always,
    reason: 'forbidden sysctls',
    search: inSpec(({ securityContext }, pod) =>
      securityContext?.sysctls
        ?.map(({ name }) => name)
        .filter((name) => !isAllowed(safeSysctls, name, pod)),
    ),
    detail: ({ found }) => found.join(', '),
  },
  {
    ...always,
    reason: 'hostProcess',
    search: inContexts(({ windowsOptions }) => windowsOptions?.hostProcess),
    detail: ({ who }) => `${who} must not set securityContext.windowsOptions.hostProcess=true`,
  },
  {
    restricted: [8],
    unless: isWindows,
    reason: 'allowPrivilegeEscalation != false',
    search: inContainers((one) => one.securityContext?.allowPrivilegeEscalation !== false),
    detail: ({ who }) => `${who} must set securityContext.allowPrivilegeEscalation=false`,
  },
  {
    restricted: [22],
    unless: isWindows,
    reason: 'unrestricted capabilities',
    search: inContainers((one) => !one.securityContext?.capabilities?.drop?.includes('ALL')),
    detail: ({ who }) => `${who} must set securityContext.capabilities.drop=["ALL"]`,
  },
  {
    restricted: [22],
    unless: isWindows,
    reason: 'unrestricted capabilities',
    ...capabilitiesBeyond(['NET_BIND_SERVICE']),
  },
  { restricted: [35], ...procMount },
  {
    restricted: [0],
    reason: 'restricted volume types',
    search: inVolumes(
      (volume) =>
        !allowedVolumeTypes.some((type) => volume[type]) && [
          otherVolumeTypes.find((type) => volume[type]) ?? 'unknown',
        ],
    ),
    detail: ({ who, uses, values }) => `${who} ${uses} ${named('restricted volume type', values)}`,
  },
  {
    restricted: [0],
    unless: hasUserNamespace,
    reason: 'runAsNonRoot != true',
    search: inContexts(({ runAsNonRoot }) => runAsNonRoot === false),
    detail: ({ who }) => `${who} must not set securityContext.runAsNonRoot=false`,
  },
  {
    restricted: [0],
    unless: hasUserNamespace,
    isFallback: true,
    reason: 'runAsNonRoot != true',
    search: lacking('runAsNonRoot'),
    detail: ({ who }) => `pod or ${who} must set securityContext.runAsNonRoot=true`,
  },
  {
    restricted: [23],
    unless: hasUserNamespace,
    reason: 'runAsUser=0',
    search: inContexts(({ runAsUser }) => runAsUser === 0),
    detail: ({ who }) => `${who} must not set runAsUser=0`,
  },
  { restricted: [19], unless: isWindows, ...seccompType },
  {
    restricted: [19],
    unless: isWindows,
    isFallback: true,
    reason: 'seccompProfile',
    search: lacking('seccompProfile'),
    detail: ({ who }) =>
      `pod or ${who} must set securityContext.seccompProfile.type to "RuntimeDefault" or "Localhost"`,
  },
];
