/**
 * Parses the Pod Security policy from a namespace's labels. Follows pod-security-admission
 * api/helpers.go (PolicyToEvaluate).
 */
import { type FieldError, at, invalid } from '../../../../api/field.ts';

export type PodSecurityLevel = 'privileged' | 'baseline' | 'restricted';

/** A level at a Kubernetes minor version. `Infinity` means `latest`. */
export interface LevelVersion {
  readonly level: PodSecurityLevel;
  readonly minor: number;
}

/** A namespace's levels for the enforce, audit and warn modes. */
export interface PodSecurityPolicyLevels {
  readonly enforce: LevelVersion;
  readonly audit: LevelVersion;
  readonly warn: LevelVersion;
  readonly errors: readonly FieldError[];
}

type Labels = Readonly<Record<string, string>>;

const levels: readonly PodSecurityLevel[] = ['privileged', 'baseline', 'restricted'];
const prefix = 'pod-security.kubernetes.io/';
const latest = Infinity;

const privileged: LevelVersion = Object.freeze({ level: 'privileged', minor: latest });
const unlimited: PodSecurityPolicyLevels = Object.freeze({
  enforce: privileged,
  audit: privileged,
  warn: privileged,
  errors: [],
});

// A cache. The labels of stored namespaces are frozen and shared, and every new Pod needs the
// policy.
const policyCache = new WeakMap<Labels, PodSecurityPolicyLevels>();

export function policyOf(labels: Labels | undefined): PodSecurityPolicyLevels {
  if (labels === undefined) return unlimited;
  let policy = policyCache.get(labels);
  if (policy === undefined) {
    policy = Object.keys(labels).some((name) => name.startsWith(prefix))
      ? parsePolicy(labels)
      : unlimited;
    if (Object.isFrozen(labels)) policyCache.set(labels, policy);
  }
  return policy;
}

/** `restricted:v1.28`. */
export const levelText = ({ level, minor }: LevelVersion): string =>
  `${level}:${minor === latest ? 'latest' : `v1.${minor}`}`;

/** Returns a positive number if `a` is stricter than `b`. */
export const compareLevels = (a: PodSecurityLevel, b: PodSecurityLevel): number =>
  levels.indexOf(a) - levels.indexOf(b);

/**
 * An invalid `enforce` level counts as restricted, and an invalid `audit` or `warn` level as
 * privileged.
 */
function parsePolicy(labels: Labels): PodSecurityPolicyLevels {
  const errors: FieldError[] = [];
  const enforce = readMode(labels, 'enforce', 'restricted', errors);
  const audit = readMode(labels, 'audit', 'privileged', errors);
  const warn = readMode(labels, 'warn', 'privileged', errors);
  const hasEnforce = levels.includes(labels[`${prefix}enforce`] as PodSecurityLevel);
  const hasWarn = labels[`${prefix}warn`] !== undefined;
  if (hasWarn || !hasEnforce || compareLevels(enforce.level, warn.level) <= 0) {
    return { enforce, audit, warn, errors };
  }
  // `warn` defaults to the enforced level, so that workloads whose Pods would be rejected get a
  // warning.
  const minor = labels[`${prefix}warn-version`] === undefined ? enforce.minor : warn.minor;
  return { enforce, audit, warn: { level: enforce.level, minor }, errors };
}

function readMode(
  labels: Labels,
  mode: string,
  otherwise: PodSecurityLevel,
  errors: FieldError[],
): LevelVersion {
  const levelName = prefix + mode;
  const level = labels[levelName] as PodSecurityLevel | undefined;
  const isKnown = level === undefined || levels.includes(level);
  if (!isKnown) {
    errors.push(
      invalid(at('metadata.labels', levelName), level, `must be one of ${levels.join(', ')}`),
    );
  }
  const versionName = `${prefix}${mode}-version`;
  const version = labels[versionName] ?? 'latest';
  const match = /^v1\.(\d|[1-9]\d*)$/.exec(version);
  if (version !== 'latest' && match === null) {
    errors.push(invalid(at('metadata.labels', versionName), version, 'must be "latest" or "v1.x"'));
  }
  return {
    level: isKnown ? (level ?? 'privileged') : otherwise,
    minor: match === null ? latest : Number(match[1]),
  };
}
