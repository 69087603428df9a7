/**
 * The checks that the restricted level adds to the baseline. Follows pod-security-admission
 * policy/check_*.go.
 */
import type { Volume } from '../../../../api/types.gen.ts';
import { badSeccomp, procMount } from './baseline.ts';
import {
  badSetters,
  type PodSecurityCheck,
  containersText,
  distinct,
  type PodSecurityViolation,
  isWindows,
  containersWhere,
  plural,
  type PodLike,
  quoted,
  unlessInUserNamespace,
} from './check.ts';

function allowPrivilegeEscalation(pod: PodLike, minor: number): PodSecurityViolation | undefined {
  if (isWindows(pod, minor)) return undefined;
  const names = containersWhere(pod, (context) => context.allowPrivilegeEscalation !== false);
  if (names.length === 0) return undefined;
  return {
    reason: 'allowPrivilegeEscalation != false',
    detail: `${containersText(names)} must set securityContext.allowPrivilegeEscalation=false`,
  };
}

function capabilities(pod: PodLike, minor: number): PodSecurityViolation | undefined {
  if (isWindows(pod, minor)) return undefined;
  const keeping = containersWhere(
    pod,
    ({ capabilities: own }) => !(own?.drop ?? []).includes('ALL'),
  );
  const added: string[] = [];
  const adding = containersWhere(pod, ({ capabilities: own }) => {
    const bad = (own?.add ?? []).filter((one) => one !== 'NET_BIND_SERVICE');
    added.push(...bad);
    return bad.length > 0;
  });
  const parts = [
    ...(keeping.length === 0
      ? []
      : [`${containersText(keeping)} must set securityContext.capabilities.drop=["ALL"]`]),
    ...(adding.length === 0
      ? []
      : [
          `${containersText(adding)} must not include ${quoted(distinct(added))} ` +
            'in securityContext.capabilities.add',
        ]),
  ];
  if (parts.length === 0) return undefined;
  return { reason: 'unrestricted capabilities', detail: parts.join('; ') };
}

const goodVolumes = [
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

/** The forbidden volume types, in the order in which upstream checks them. */
const badVolumes = (
  'hostPath gcePersistentDisk awsElasticBlockStore gitRepo nfs iscsi glusterfs rbd flexVolume ' +
  'cinder cephfs flocker fc azureFile vsphereVolume quobyte azureDisk photonPersistentDisk ' +
  'portworxVolume scaleIO storageos'
).split(' ') as readonly (keyof Volume)[];

function restrictedVolumes({ spec }: PodLike): PodSecurityViolation | undefined {
  const bad = (spec.volumes ?? []).filter(
    (volume) => !goodVolumes.some((name) => volume[name] !== undefined),
  );
  if (bad.length === 0) return undefined;
  const types = distinct(
    bad.map((volume) => badVolumes.find((name) => volume[name] !== undefined) ?? 'unknown'),
  );
  const names = bad.map(({ name }) => name);
  return {
    reason: 'restricted volume types',
    detail:
      `${plural('volume', 'volumes', names.length)} ${quoted(names)} ` +
      `${plural('uses', 'use', names.length)} ` +
      `${plural('restricted volume type', 'restricted volume types', types.length)} ` +
      quoted(types),
  };
}

function runAsNonRoot(pod: PodLike): PodSecurityViolation | undefined {
  const reason = 'runAsNonRoot != true';
  const { text } = badSetters(pod, (context) => (context.runAsNonRoot === false ? '' : undefined));
  if (text !== '') {
    return { reason, detail: `${text} must not set securityContext.runAsNonRoot=false` };
  }
  if (pod.spec.securityContext?.runAsNonRoot === true) return undefined;
  const names = containersWhere(pod, (context) => context.runAsNonRoot === undefined);
  if (names.length === 0) return undefined;
  return {
    reason,
    detail: `pod or ${containersText(names)} must set securityContext.runAsNonRoot=true`,
  };
}

function runAsUser(pod: PodLike): PodSecurityViolation | undefined {
  const { text } = badSetters(pod, (context) => (context.runAsUser === 0 ? '' : undefined));
  if (text === '') return undefined;
  return { reason: 'runAsUser=0', detail: `${text} must not set runAsUser=0` };
}

function seccompProfile(pod: PodLike, minor: number): PodSecurityViolation | undefined {
  if (isWindows(pod, minor)) return undefined;
  const bad = badSeccomp(pod);
  if (bad !== undefined || pod.spec.securityContext?.seccompProfile !== undefined) return bad;
  const names = containersWhere(pod, (context) => context.seccompProfile === undefined);
  if (names.length === 0) return undefined;
  return {
    reason: 'seccompProfile',
    detail:
      `pod or ${containersText(names)} must set securityContext.seccompProfile.type to ` +
      '"RuntimeDefault" or "Localhost"',
  };
}

/** A check that may replace one of the baseline's checks. */
export interface RestrictedCheck extends PodSecurityCheck {
  readonly overrides?: string;
}

/** The checks in the order of their ids. */
export const restrictedChecks: readonly RestrictedCheck[] = [
  { since: 8, find: allowPrivilegeEscalation },
  { since: 22, find: capabilities, overrides: 'capabilities_baseline' },
  { since: 35, find: procMount, overrides: 'procMount' },
  { since: 0, find: restrictedVolumes, overrides: 'hostPathVolumes' },
  { since: 0, find: unlessInUserNamespace(runAsNonRoot) },
  { since: 23, find: unlessInUserNamespace(runAsUser) },
  { since: 19, find: seccompProfile, overrides: 'seccompProfile_baseline' },
];
