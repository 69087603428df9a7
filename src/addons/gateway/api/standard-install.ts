/**
 * The CustomResourceDefinitions of Gateway API. Upstream: github.com/kubernetes-sigs/gateway-api.
 *
 * Simplified (Gateway API): `standard-install.yaml` exists for v1.1.0 to v1.7.0, and `latest` is v1.6.1. Releases before
 * v1.3.0 have its fields, and v1.7.0 has those of v1.6. It has the common validation rules, and shorter descriptions. The experimental channel does not exist.
 */
import type { JsonObject } from '../../../lib/json.ts';
import { yamlText } from '../../../lib/yaml/print.ts';
import { apiVersions, laterApiVersions, minorIn } from '../releases.ts';
import {
  backendTlsPolicySource,
  gatewayClassSource,
  gatewaySource,
  listenerSetSource,
  referenceGrantSource,
} from './gateway-schemas.ts';
import { grpcRouteSource, httpRouteSource, streamRouteSource } from './route-schemas.ts';
import { customResourceDefinition, gatewayGroup } from './schema.ts';

const urlPattern =
  /^https:\/\/github\.com\/kubernetes-sigs\/gateway-api\/releases\/(?:latest\/download|download\/(v[\d.]+))\/standard-install\.yaml$/;

const kustomizationPattern =
  /^git::https:\/\/github\.com\/kubernetes-sigs\/gateway-api\/config\/crd(?:\?ref=(?:main|(v[\d.]+)))?$/;

/** Returns the manifest at a URL, or undefined if there is none. */
export function standardInstallAt(url: string): string | undefined {
  const [match, version = apiVersions.at(-1) ?? ''] =
    urlPattern.exec(url) ?? kustomizationPattern.exec(url) ?? [];
  return match && [...apiVersions, ...laterApiVersions].includes(version)
    ? standardInstall(version)
    : undefined;
}

export function standardInstall(version: string): string {
  const annotations = {
    'api-approved.kubernetes.io': 'https://github.com/kubernetes-sigs/gateway-api/pull/3328',
    [`${gatewayGroup}/bundle-version`]: version,
    [`${gatewayGroup}/channel`]: 'standard',
  };
  const minor = minorIn(version);
  const definitions = [
    gatewayClassSource(),
    gatewaySource(minor),
    grpcRouteSource(),
    httpRouteSource(minor),
    referenceGrantSource(minor),
    ...(minor >= 4 ? [backendTlsPolicySource()] : []),
    ...(minor >= 5 ? [listenerSetSource(), streamRouteSource('TLS')] : []),
    ...(minor >= 6 ? [streamRouteSource('TCP'), streamRouteSource('UDP')] : []),
  ]
    .toSorted((a, b) => (a.plural < b.plural ? -1 : 1))
    .map((source) => customResourceDefinition(source, annotations));
  return [...definitions, ...(minor >= 5 ? downgradePolicy(minor) : [])]
    .map((object) => yamlText(object))
    .join('---\n');
}

/** Returns the admission policy that refuses the definitions of earlier minor releases, and its binding. */
function downgradePolicy(minor: number): JsonObject[] {
  const name = `safe-upgrades.${gatewayGroup}`;
  const head = { apiVersion: 'admissionregistration.k8s.io/v1', metadata: { name } };
  const rule = {
    apiGroups: ['apiextensions.k8s.io'],
    apiVersions: ['v1'],
    operations: ['CREATE', 'UPDATE'],
    resources: ['customresourcedefinitions'],
  };
  const validation = {
    expression: `object.spec.group != '${gatewayGroup}' || !object.metadata.annotations['${gatewayGroup}/bundle-version'].matches('^v(0|1[.][0-${minor - 1}])[.]')`,
    message: `Installing CRDs with version before v1.${minor}.0 is prohibited by default. Uninstall ValidatingAdmissionPolicy ${name} to install older versions.`,
    reason: 'Invalid',
  };
  return [
    {
      ...head,
      kind: 'ValidatingAdmissionPolicy',
      spec: { matchConstraints: { resourceRules: [rule] }, validations: [validation] },
    },
    {
      ...head,
      kind: 'ValidatingAdmissionPolicyBinding',
      spec: { policyName: name, validationActions: ['Deny'] },
    },
  ];
}
