/** The checks of rendered objects and of `crds/`. Follows helm/helm pkg/chart/v2/lint/rules. */
import {
  nameIsDns1035Label,
  nameIsDnsLabel,
  nameIsDnsSubdomain,
  nameIsPathSegment,
} from '../../../api/names.ts';
import { goQuote } from '../../../lib/go/text.ts';
import type { ChartFile } from '../chart/chart.ts';
import { type StructShape, unmarshalYaml } from '../chart/unmarshal.ts';
import { splitYamlStream } from '../values/values.ts';
import type { LintReport } from './report.ts';

interface ObjectHead {
  readonly apiVersion?: string;
  readonly kind?: string;
  readonly metadata?: { readonly name?: string };
}

const headShape: StructShape = {
  type: 'rules.k8sYamlStruct',
  fields: {
    apiVersion: 'string',
    kind: 'string',
    metadata: { type: 'rules.k8sYamlMetadata', fields: { namespace: 'string', name: 'string' } },
  },
};

/** Returns the objects in a file, or undefined after reporting that it is not YAML. */
const parseObjects = (report: LintReport, { name, data }: Omit<ChartFile, 'modTime'>) =>
  report.attempt(name, 'unable to parse YAML: ', () =>
    splitYamlStream(data).flatMap(
      (text) => (unmarshalYaml(text, headShape) as ObjectHead | null) ?? [],
    ),
  );

/** Checks a template's output. Returns whether it is YAML. */
export function lintOutput(
  report: LintReport,
  file: Omit<ChartFile, 'modTime'>,
  kubeVersion: string,
): boolean {
  const { name, data } = file;
  const first = data.split(/\r?\n/).find((line) => line.trim() !== '') ?? '';
  if (/^[ \t]/.test(first))
    report.add(
      'WARNING',
      name,
      `document starts with an illegal indent: ${goQuote(first)}, which may cause parsing problems`,
    );
  const objects = parseObjects(report, file);
  for (const { apiVersion = '', kind = '', metadata } of objects ?? []) {
    const objectName = metadata?.name ?? '';
    report.add('WARNING', name, nameProblem(kind, objectName));
    report.add('WARNING', name, deprecationOf(apiVersion, kind, Number(kubeVersion.split('.')[1])));
    if (
      /^(Deployment|ReplicaSet|DaemonSet|StatefulSet)$/.test(kind) &&
      !/matchLabels|matchExpressions/.test(data)
    )
      report.add(
        'ERROR',
        name,
        `a ${kind} must contain matchLabels or matchExpressions, and ${goQuote(objectName)} does not`,
      );
  }
  return objects !== undefined;
}

export function lintDefinitions(report: LintReport, file: ChartFile): void {
  for (const { apiVersion = '', kind } of parseObjects(report, file) ?? []) {
    report.add(
      'ERROR',
      file.name,
      !apiVersion.startsWith('apiextensions.k8s.io') &&
        "apiVersion is not in 'apiextensions.k8s.io'",
    );
    report.add(
      'ERROR',
      file.name,
      kind !== 'CustomResourceDefinition' && "object kind is not 'CustomResourceDefinition'",
    );
  }
}

function nameProblem(kind: string, name: string): string | undefined {
  if (kind === 'CertificateSigningRequest') return undefined;
  const rule =
    kind === 'Service'
      ? nameIsDns1035Label
      : kind === 'Namespace'
        ? nameIsDnsLabel
        : nameIsDnsSubdomain;
  const problems = (/^(Cluster)?Role(Binding)?$/.test(kind) ? nameIsPathSegment : rule)(
    name,
    false,
  ).map((problem) => `metadata.name: Invalid value: ${goQuote(name)}: ${problem}`);
  if (problems.length === 0) return undefined;
  const all = problems.length === 1 ? problems.join('') : `[${problems.join(', ')}]`;
  return `object name does not conform to Kubernetes naming requirements: ${goQuote(name)}: ${all}`;
}

/** Old API versions, their kinds, the minor versions that deprecated and removed them, and their successor. */
const deprecations: readonly (readonly [RegExp, number, number, string])[] = [
  [
    /^(extensions\/v1beta1|apps\/v1beta1) (Deployment|DaemonSet|ReplicaSet|StatefulSet)$/,
    8,
    16,
    'apps/v1',
  ],
  [/^apps\/v1beta2 /, 9, 16, 'apps/v1'],
  [/^extensions\/v1beta1 Ingress$/, 14, 22, 'networking.k8s.io/v1'],
  [/^networking.k8s.io\/v1beta1 Ingress$/, 19, 22, 'networking.k8s.io/v1'],
  [/^rbac.authorization.k8s.io\/v1beta1 /, 17, 22, 'rbac.authorization.k8s.io/v1'],
  [/^batch\/v1beta1 CronJob$/, 21, 25, 'batch/v1'],
  [/^policy\/v1beta1 PodDisruptionBudget$/, 21, 25, 'policy/v1'],
];

/**
 * Simplified (Helm): `helm lint` knows the deprecated API versions of workloads, Ingresses, RBAC and
 * PodDisruptionBudgets only.
 */
function deprecationOf(apiVersion: string, kind: string, minor: number): string | undefined {
  const type = `${apiVersion} ${kind}`;
  const [, since = Infinity, removal, successor] =
    deprecations.find(([pattern]) => pattern.test(type)) ?? [];
  if (minor < since) return undefined;
  return `${type} is deprecated in v1.${since}+, unavailable in v1.${removal}+; use ${successor} ${kind}`;
}
