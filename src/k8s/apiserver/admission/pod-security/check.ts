/**
 * The type of a Pod Security Standards check, and helpers to format its findings. Follows
 * pod-security-admission policy/checks.go, helpers.go and visitor.go.
 */
import type {
  Container,
  ObjectMeta,
  PodSecurityContext,
  PodSpec,
  SecurityContext,
} from '../../../../api/types.gen.ts';

/** Why a Pod is not allowed. */
export interface PodSecurityViolation {
  readonly reason: string;
  readonly detail: string;
}

/** A Pod or a Pod template. */
export interface PodLike {
  readonly annotations: NonNullable<ObjectMeta['annotations']>;
  readonly spec: PodSpec;
}

export interface PodSecurityCheck {
  /** The first Kubernetes minor version in which the check applies. */
  readonly since: number;
  /** The first minor version in which the check no longer applies. */
  readonly until?: number;
  readonly find: (pod: PodLike, minor: number) => PodSecurityViolation | undefined;
}

/** Returns all containers: init containers first, ephemeral containers last. */
export const containersOf = ({ spec }: PodLike): readonly Container[] => [
  ...(spec.initContainers ?? []),
  ...(spec.containers ?? []),
  ...((spec.ephemeralContainers ?? []) as readonly Container[]),
];

/** Returns the names of the containers for which `isBad` is true. */
export const containersWhere = (
  pod: PodLike,
  isBad: (context: SecurityContext, container: Container) => boolean,
): readonly string[] =>
  containersOf(pod)
    .filter((container) => isBad(container.securityContext ?? {}, container))
    .map(({ name }) => name);

export const quoted = (items: readonly string[]): string => `"${items.join('", "')}"`;

export const plural = (one: string, many: string, count: number): string =>
  count === 1 ? one : many;

/** Formats names as `container "a"` or `containers "a", "b"`. */
export const containersText = (names: readonly string[]): string =>
  `${plural('container', 'containers', names.length)} ${quoted(names)}`;

/** Returns the items sorted and without duplicates. */
export const distinct = (items: readonly string[]): readonly string[] => [...new Set(items)].sort();

/** The Pod and containers that set a forbidden value, and those values. */
export interface Setters {
  /** For example `pod and containers "a", "b"`. Empty if there are none. */
  readonly text: string;
  readonly values: readonly string[];
}

/** @param problem returns the forbidden value in a security context, if any. */
export function badSetters(
  pod: PodLike,
  problem: (context: SecurityContext & PodSecurityContext) => string | undefined,
): Setters {
  const own = problem((pod.spec.securityContext ?? {}) as SecurityContext);
  const values = own === undefined ? [] : [own];
  const names: string[] = [];
  for (const { name, securityContext } of containersOf(pod)) {
    const found = problem((securityContext ?? {}) as SecurityContext);
    if (found === undefined) continue;
    names.push(name);
    values.push(found);
  }
  const parts = [
    ...(own === undefined ? [] : ['pod']),
    ...(names.length === 0 ? [] : [containersText(names)]),
  ];
  return { text: parts.join(' and '), values: distinct(values) };
}

/** Whether it is a Windows Pod, which is exempt from the Linux-only checks since 1.25. */
export const isWindows = ({ spec }: PodLike, minor: number): boolean =>
  minor >= 25 && spec.os?.name === 'windows';

/** Exempts Pods in a user namespace from a check, in the versions of the standards that do so. */
export const unlessInUserNamespace =
  (find: PodSecurityCheck['find']): PodSecurityCheck['find'] =>
  (pod, minor) =>
    minor >= 35 && pod.spec.hostUsers === false ? undefined : find(pod, minor);
