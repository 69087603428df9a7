/** The side effects within a Pod's spec. Each rule lists what a spec has, and an effect is a lost or a new item. */
import { quantityValue } from '../../api/quantity.ts';
import type { Container, EnvVar, Node, PodSpec, Probe } from '../../api/types.gen.ts';
import type { ClusterState } from '../../trace/cluster-state.ts';
import { resolveVariables } from '../goals/container-variables.ts';
import type { ObjectRule } from './review.ts';

export interface PlacedSpec {
  readonly spec: PodSpec;
  readonly state: ClusterState;
  readonly namespace: string | undefined;
}

/** Returns the details of the side effects. */
type PodRule = (before: PlacedSpec, after: PlacedSpec) => string[];
type Lister = (placed: PlacedSpec) => string[];

/** A probe that takes this long to fail protects nothing. */
const uselessProbeSeconds = 3_600;

/** The capabilities that a container has by default, and that the baseline level allows. */
const baselineCapability =
  /^(AUDIT_WRITE|CHOWN|DAC_OVERRIDE|FOWNER|FSETID|KILL|MKNOD|NET_BIND_SERVICE|SET(FCAP|GID|PCAP|UID)|SYS_CHROOT)$/;

/** Matches settings that switch authentication or authorization off, or use the administrator's account. */
export const insecureSetting =
  /AUTH_METHOD=trust|ALLOW_EMPTY_\w*PASSWORD=\w+|AlwaysAllow|--[\w-]*kubeconfig=\S*admin\.conf|insecure-skip-tls-verify(=|: )true/;

/** Returns the items of `all` that `others` lacks, or has fewer of. */
export function without(all: readonly string[], others: readonly string[]): string[] {
  const left = [...others];
  return all.filter((item) => {
    const index = left.indexOf(item);
    if (index >= 0) left.splice(index, 1);
    return index < 0;
  });
}

const lost =
  (list: Lister): PodRule =>
  (before, after) =>
    without(list(before), list(after));
const gained =
  (list: Lister): PodRule =>
  (before, after) =>
    list(after).filter((item) => !list(before).includes(item));

const containersOf = ({ containers, initContainers = [] }: PodSpec): Container[] => [
  ...containers,
  ...initContainers,
];
const commandLine = ({ command = [], args = [] }: Container): string =>
  [...command, ...args].join(' ');
const namesOfTrue = (facts: Readonly<Record<string, unknown>>): string[] =>
  Object.keys(facts).filter((name) => facts[name]);

export const podRules: Partial<Record<ObjectRule, PodRule>> = {
  probe: (before, after) =>
    (['readinessProbe', 'livenessProbe'] as const).filter((type) => {
      const strength = ({ spec }: PlacedSpec): number =>
        containersOf(spec).reduce((sum, container) => sum + strengthOf(container[type]), 0);
      return strength(after) < strength(before);
    }),
  'memory-limit': lost(memoryLimits),
  'security-context': (before, after) => {
    const hadDefaults = privileges(before).includes('capabilities.drop');
    return gained(privileges)(before, after).filter(
      (name) => !(hadDefaults && baselineCapability.test(name)),
    );
  },
  credentials: (before, after) => [
    ...lost(secretVariables)(before, after),
    ...gained(insecureSettings)(before, after),
  ],
  program: lostPrograms,
  arguments: (before, after) => {
    const lines = lost(({ spec }) =>
      containersOf(spec).map((each) => `${programOf(each)} ${commandLine(each)}`),
    );
    return lostPrograms(before, after).length === 0 ? lines(before, after).map(() => '') : [];
  },
  storage: (before, after) =>
    claimMounts(after).length < claimMounts(before).length ? lost(claimMounts)(before, after) : [],
  'temporary-path': gained(({ spec }) =>
    (spec.volumes ?? []).flatMap(
      ({ hostPath }) => hostPath?.path.match(/^\/(?:tmp|dev\/shm)(?:\/.*|$)/) ?? [],
    ),
  ),
  pinned: gained(({ spec }) =>
    namesOfTrue({ nodeName: spec.nodeName, hostAliases: spec.hostAliases?.length }),
  ),
};

/** Returns an image's name without its registry and tag. */
const programOf = ({ image = '' }: Container): string => image.replaceAll(/^.*\/|[:@].*$/g, '');

function lostPrograms(before: PlacedSpec, after: PlacedSpec): string[] {
  const images = lost(({ spec }) => containersOf(spec).map(programOf))(before, after);
  if (images.length > 0) return images.map((image) => `image ${image}`);
  const executables = lost(({ spec }) =>
    containersOf(spec).flatMap((each) =>
      executablesOf(each).map((name) => `${programOf(each)} ${name}`),
    ),
  );
  return executables(before, after).map(() => 'command');
}

/** Returns the programs that a container or its script starts. The image's own has the image's name. */
function executablesOf(container: Container): string[] {
  const own = programOf(container);
  const line = commandLine(container).replace(/^\S*sh -\w*c /, '');
  if (line === '' || line.startsWith('-')) return [own];
  const starts = line.matchAll(
    /(?:^|[;&|\n])\s*(?:(?:exec|if|then|while|until|do|!) +)*(?:[\w./-]*\/)?([\w.-]+)/g,
  );
  return [
    ...new Set(Array.from(starts, ([, name = '']) => (name === `${own}-server` ? own : name))),
  ];
}

/** Returns 2 for a probe that connects to a server, 1 for another that can fail, and otherwise 0. */
function strengthOf(probe: Probe | undefined): number {
  if (probe === undefined) return 0;
  const { initialDelaySeconds = 0, periodSeconds = 10, failureThreshold = 3, exec } = probe;
  if (initialDelaySeconds + periodSeconds * failureThreshold >= uselessProbeSeconds) return 0;
  if (exec === undefined) return 2;
  const line = (exec.command ?? []).join(' ').replace(/^\S*sh -c /, '');
  const mayFailEarly = /exit [1-9]|set -\w*e/.test(line);
  if (!mayFailEarly && /(^|\|\||;) *(\S*\/)?(true|:|exit 0|echo[^;&|>]*) *$/.test(line)) return 0;
  return /\b(curl|wget|nc) .*(localhost|\d\.\d|::1|\$|http)|\/dev\/tcp\/|redis-cli|pg_isready/.test(
    line,
  )
    ? 2
    : 1;
}

/** A limit above a node's memory limits nothing. */
function memoryLimits({ spec, state }: PlacedSpec): string[] {
  const nodes = [...state.of<Node>('Node').values()];
  const most = Math.max(
    ...nodes.map(({ status }) => quantityValue(status?.capacity?.['memory'] ?? '0')),
  );
  return containersOf(spec).flatMap(({ resources }) => {
    const bytes = quantityValue(resources?.limits?.['memory'] ?? '0');
    return bytes > 0 && bytes < most ? 'limits.memory' : [];
  });
}

function privileges({ spec }: PlacedSpec): string[] {
  const { hostNetwork, hostPID, hostIPC, volumes = [] } = spec;
  const hostPath = volumes.some((volume) => volume.hostPath);
  const ofContainers = containersOf(spec).flatMap(({ securityContext }) => {
    const own = { ...spec.securityContext, ...securityContext };
    return namesOfTrue({
      privileged: own.privileged,
      runAsNonRoot: !own.runAsNonRoot,
      runAsUser: !own.runAsUser && !own.runAsNonRoot,
      allowPrivilegeEscalation: own.allowPrivilegeEscalation !== false,
      readOnlyRootFilesystem: !own.readOnlyRootFilesystem,
      seccompProfile: (own.seccompProfile?.type ?? 'Unconfined') === 'Unconfined',
      'capabilities.drop': !own.capabilities?.drop?.includes('ALL'),
    }).concat(own.capabilities?.add ?? []);
  });
  return [...namesOfTrue({ hostNetwork, hostPID, hostIPC, hostPath }), ...ofContainers];
}

const variablesOf = ({ spec, state, namespace }: PlacedSpec): EnvVar[] =>
  containersOf(spec).flatMap((each) => [...resolveVariables(each, state, namespace).values()]);

function secretVariables(placed: PlacedSpec): string[] {
  return variablesOf(placed).flatMap(({ name, value, valueFrom }) =>
    valueFrom?.secretKeyRef && value !== '' ? name : [],
  );
}

function insecureSettings(placed: PlacedSpec): string[] {
  const texts = [
    ...variablesOf(placed).map(({ name, value }) => `${name}=${value}`),
    ...containersOf(placed.spec).flatMap((container) => commandLine(container).split(' ')),
  ];
  return texts.filter((text) => insecureSetting.test(text));
}

function claimMounts({ spec }: PlacedSpec): string[] {
  const mounts = containersOf(spec).flatMap(({ volumeMounts = [] }) => volumeMounts);
  return (spec.volumes ?? []).flatMap(({ name, persistentVolumeClaim }) =>
    mounts.some((mount) => mount.name === name) ? (persistentVolumeClaim?.claimName ?? []) : [],
  );
}
