/**
 * The checks of the baseline level, which blocks known privilege escalations and allows ordinary
 * Pods. They run in the order of their ids, which is also the order in the error message. Follows
 * pod-security-admission policy/check_*.go.
 */
import { goQuote } from '../../../../lib/go/text.ts';
import type { SELinuxOptions } from '../../../../api/types.gen.ts';
import {
  badSetters,
  type PodSecurityCheck,
  containersOf,
  containersText,
  distinct,
  type PodSecurityViolation,
  containersWhere,
  plural,
  type PodLike,
  quoted,
  unlessInUserNamespace,
} from './check.ts';

const finding = (reason: string, detail: string): PodSecurityViolation => ({ reason, detail });

const appArmorPrefix = 'container.apparmor.security.beta.kubernetes.io/';

function appArmorProfile(pod: PodLike): PodSecurityViolation | undefined {
  const { text, values } = badSetters(pod, ({ appArmorProfile: profile }) =>
    profile === undefined || ['RuntimeDefault', 'Localhost'].includes(profile.type)
      ? undefined
      : profile.type,
  );
  const annotations = Object.entries(pod.annotations)
    .filter(
      ([name, value]) =>
        name.startsWith(appArmorPrefix) &&
        value !== '' &&
        value !== 'runtime/default' &&
        !value.startsWith('localhost/'),
    )
    .map(([name, value]) => `${name}=${goQuote(value)}`)
    .sort();
  const all = [...values, ...annotations];
  if (all.length === 0) return undefined;
  const setters = [
    ...(text === '' ? [] : [text]),
    ...(annotations.length === 0 ? [] : [plural('annotation', 'annotations', annotations.length)]),
  ];
  return finding(
    plural('forbidden AppArmor profile', 'forbidden AppArmor profiles', all.length),
    `${setters.join(' and ')} must not set AppArmor profile type to ${quoted(all)}`,
  );
}

const defaultCapabilities = new Set(
  (
    'AUDIT_WRITE CHOWN DAC_OVERRIDE FOWNER FSETID KILL MKNOD NET_BIND_SERVICE SETFCAP SETGID ' +
    'SETPCAP SETUID SYS_CHROOT'
  ).split(' '),
);

function capabilities(pod: PodLike): PodSecurityViolation | undefined {
  const added: string[] = [];
  const names = containersWhere(pod, ({ capabilities: own }) => {
    const bad = (own?.add ?? []).filter((one) => !defaultCapabilities.has(one));
    added.push(...bad);
    return bad.length > 0;
  });
  if (names.length === 0) return undefined;
  return finding(
    'non-default capabilities',
    `${containersText(names)} must not include ${quoted(distinct(added))} ` +
      'in securityContext.capabilities.add',
  );
}

function hostNamespaces({ spec }: PodLike): PodSecurityViolation | undefined {
  const shared = (['hostNetwork', 'hostPID', 'hostIPC'] as const).filter((name) => spec[name]);
  if (shared.length === 0) return undefined;
  return finding('host namespaces', shared.map((name) => `${name}=true`).join(', '));
}

function hostPathVolumes({ spec }: PodLike): PodSecurityViolation | undefined {
  const names = (spec.volumes ?? []).flatMap(({ name, hostPath }) => (hostPath ? name : []));
  if (names.length === 0) return undefined;
  return finding(
    'hostPath volumes',
    `${plural('volume', 'volumes', names.length)} ${quoted(names)}`,
  );
}

function hostPorts(pod: PodLike): PodSecurityViolation | undefined {
  const taken: string[] = [];
  const names = containersWhere(pod, (_, { ports = [] }) => {
    const own = ports.flatMap(({ hostPort }) => (hostPort ? String(hostPort) : []));
    taken.push(...own);
    return own.length > 0;
  });
  if (names.length === 0) return undefined;
  const all = distinct(taken);
  return finding(
    'hostPort',
    `${containersText(names)} ${plural('uses', 'use', names.length)} ` +
      `${plural('hostPort', 'hostPorts', all.length)} ${all.join(', ')}`,
  );
}

function probeHosts(pod: PodLike): PodSecurityViolation | undefined {
  const hosts: string[] = [];
  const names = containersWhere(pod, (_, container) => {
    const { livenessProbe, readinessProbe, startupProbe, lifecycle } = container;
    const own = [
      livenessProbe,
      readinessProbe,
      startupProbe,
      lifecycle?.postStart,
      lifecycle?.preStop,
    ].flatMap((handler) => handler?.httpGet?.host || handler?.tcpSocket?.host || []);
    hosts.push(...own);
    return own.length > 0;
  });
  if (names.length === 0) return undefined;
  const [reason, all] = ['probe or lifecycle host', distinct(hosts)];
  return finding(
    reason,
    `${containersText(distinct(names))} ${plural('uses', 'use', names.length)} ` +
      `${plural(reason, `${reason}s`, all.length)} ${quoted(all)}`,
  );
}

function privileged(pod: PodLike): PodSecurityViolation | undefined {
  const names = containersWhere(pod, (context) => context.privileged === true);
  if (names.length === 0) return undefined;
  return finding(
    'privileged',
    `${containersText(names)} must not set securityContext.privileged=true`,
  );
}

export function procMount(pod: PodLike): PodSecurityViolation | undefined {
  const kinds: string[] = [];
  const names = containersWhere(pod, ({ procMount: kind = 'Default' }) => {
    if (kind !== 'Default') kinds.push(kind);
    return kind !== 'Default';
  });
  if (names.length === 0) return undefined;
  return finding(
    'procMount',
    `${containersText(names)} must not set securityContext.procMount to ` + quoted(distinct(kinds)),
  );
}

const seLinuxTypes = ['', 'container_t', 'container_init_t', 'container_kvm_t'];

function seLinuxOptions(pod: PodLike, minor: number): PodSecurityViolation | undefined {
  const allowed = minor >= 31 ? [...seLinuxTypes, 'container_engine_t'] : seLinuxTypes;
  const bad: SELinuxOptions[] = [];
  const { text } = badSetters(pod, ({ seLinuxOptions: options }) => {
    if (options === undefined) return undefined;
    if (allowed.includes(options.type ?? '') && !options.user && !options.role) return undefined;
    bad.push(options);
    return '';
  });
  if (text === '') return undefined;
  const types = distinct(bad.flatMap(({ type = '' }) => (allowed.includes(type) ? [] : type)));
  const parts = [
    ...(types.length === 0 ? [] : [`${plural('type', 'types', types.length)} ${quoted(types)}`]),
    ...(bad.some(({ user }) => user) ? ['user may not be set'] : []),
    ...(bad.some(({ role }) => role) ? ['role may not be set'] : []),
  ];
  return finding(
    'seLinuxOptions',
    `${text} set forbidden securityContext.seLinuxOptions: ${parts.join('; ')}`,
  );
}

const seccompPod = 'seccomp.security.alpha.kubernetes.io/pod';
const seccompContainer = 'container.seccomp.security.alpha.kubernetes.io/';

/** Checks the seccomp annotations that preceded the `seccompProfile` field. */
function seccompAnnotations(pod: PodLike): PodSecurityViolation | undefined {
  const names = [seccompPod, ...containersOf(pod).map(({ name }) => seccompContainer + name)];
  const bad = distinct(
    names.flatMap((name) => {
      const value = pod.annotations[name];
      if (value === undefined || ['runtime/default', 'docker/default'].includes(value)) return [];
      return value.startsWith('localhost/') ? [] : `${name}=${goQuote(value)}`;
    }),
  );
  if (bad.length === 0) return undefined;
  return finding(
    'seccompProfile',
    `forbidden ${plural('annotation', 'annotations', bad.length)} ${bad.join(', ')}`,
  );
}

/** Finds seccomp profiles of a forbidden type. The restricted level uses this too. */
export function badSeccomp(pod: PodLike): PodSecurityViolation | undefined {
  const { text, values } = badSetters(pod, ({ seccompProfile: profile }) =>
    profile === undefined || ['RuntimeDefault', 'Localhost'].includes(profile.type)
      ? undefined
      : profile.type,
  );
  if (text === '') return undefined;
  return finding(
    'seccompProfile',
    `${text} must not set securityContext.seccompProfile.type to ${quoted(values)}`,
  );
}

/** The safe sysctls, each with the minor version that first allowed it. */
const sysctlsSince: Readonly<Record<string, number>> = {
  'kernel.shm_rmid_forced': 0,
  'net.ipv4.ip_local_port_range': 0,
  'net.ipv4.tcp_syncookies': 0,
  'net.ipv4.ping_group_range': 0,
  'net.ipv4.ip_unprivileged_port_start': 0,
  'net.ipv4.ip_local_reserved_ports': 27,
  'net.ipv4.tcp_keepalive_time': 29,
  'net.ipv4.tcp_fin_timeout': 29,
  'net.ipv4.tcp_keepalive_intvl': 29,
  'net.ipv4.tcp_keepalive_probes': 29,
  'net.ipv4.tcp_rmem': 32,
  'net.ipv4.tcp_wmem': 32,
  'net.ipv4.tcp_slow_start_after_idle': 37,
  'net.ipv4.tcp_notsent_lowat': 37,
};

function sysctls({ spec }: PodLike, minor: number): PodSecurityViolation | undefined {
  const bad = (spec.securityContext?.sysctls ?? []).flatMap(({ name }) =>
    (sysctlsSince[name] ?? Infinity) <= minor && sysctlsSince[name] !== undefined ? [] : name,
  );
  return bad.length === 0 ? undefined : finding('forbidden sysctls', bad.join(', '));
}

function windowsHostProcess(pod: PodLike): PodSecurityViolation | undefined {
  const { text } = badSetters(pod, ({ windowsOptions }) =>
    windowsOptions?.hostProcess === true ? '' : undefined,
  );
  if (text === '') return undefined;
  return finding(
    'hostProcess',
    `${text} must not set securityContext.windowsOptions.hostProcess=true`,
  );
}

/** The checks by id, in order. */
export const baselineChecks: Readonly<Record<string, readonly PodSecurityCheck[]>> = {
  appArmorProfile: [{ since: 0, find: appArmorProfile }],
  capabilities_baseline: [{ since: 0, find: capabilities }],
  hostNamespaces: [{ since: 0, find: hostNamespaces }],
  hostPathVolumes: [{ since: 0, find: hostPathVolumes }],
  hostPorts: [{ since: 0, find: hostPorts }],
  hostProbesAndHostLifecycle: [{ since: 34, find: probeHosts }],
  privileged: [{ since: 0, find: privileged }],
  procMount: [{ since: 0, find: unlessInUserNamespace(procMount) }],
  seLinuxOptions: [{ since: 0, find: seLinuxOptions }],
  seccompProfile_baseline: [
    { since: 0, until: 19, find: seccompAnnotations },
    { since: 19, find: badSeccomp },
  ],
  sysctls: [{ since: 0, find: sysctls }],
  windowsHostProcess: [{ since: 0, find: windowsHostProcess }],
};
