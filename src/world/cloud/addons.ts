/** The add-ons that the provider installs: metrics, an Ingress controller and a Gateway controller. */
import { standardInstall } from '../../addons/gateway/api/standard-install.ts';
import { fabricDefinitions } from '../../addons/gateway/definitions.ts';
import { controllerRepository, fabricManifest } from '../../addons/gateway/manifest.ts';
import { proxyRepository } from '../../addons/gateway/provisioner.ts';
import { newestFabric, supportedApiOf } from '../../addons/gateway/releases.ts';
import { controllerManifest } from '../../addons/ingress-nginx/manifest.ts';
import { metricsServerManifest } from '../../addons/metrics-server/manifest.ts';
import type { Deployment } from '../../api/types.gen.ts';
import { readYaml } from '../../k8s/client/read-yaml.ts';
import { isObject, type JsonObject } from '../../lib/json.ts';

const ingressVersion = 'v1.14.1';

export const addonImageNames: ReadonlySet<string> = new Set([
  'registry.k8s.io/metrics-server/metrics-server:v0.7.2',
  `registry.k8s.io/ingress-nginx/controller:${ingressVersion}`,
  `${controllerRepository}:${newestFabric}`,
  `${proxyRepository}:${newestFabric}`,
]);

const objectsIn = (manifest: string): JsonObject[] =>
  manifest
    .split(/^---\n/m)
    .map((text) => readYaml(text))
    .filter(isObject);

const disruptionBudget = ({ metadata, spec }: Deployment): JsonObject => ({
  apiVersion: 'policy/v1',
  kind: 'PodDisruptionBudget',
  metadata: { name: metadata.name, namespace: metadata.namespace ?? '' },
  spec: { maxUnavailable: 1, selector: spec.selector as JsonObject },
});

/** Gives each Deployment a budget. Without one, a Pod in kube-system keeps the autoscaler from removing its node. */
export const withBudgets = (objects: readonly JsonObject[]): JsonObject[] =>
  objects.flatMap((object) =>
    object['kind'] === 'Deployment'
      ? [object, disruptionBudget(object as unknown as Deployment)]
      : [object],
  );

/** Two controllers on different nodes, each of which stops only after it has left its Service. */
const ingressManifest = (): string =>
  controllerManifest(ingressVersion)
    .replace('  minReadySeconds: 0\n', '$&  replicas: 2\n')
    .replace('        livenessProbe:\n', '        lifecycle: {preStop: {sleep: {seconds: 5}}}\n$&')
    .replace(
      '      dnsPolicy: ClusterFirst\n',
      `$&      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - weight: 100
            podAffinityTerm:
              labelSelector: {matchLabels: {app.kubernetes.io/name: ingress-nginx}}
              topologyKey: kubernetes.io/hostname
`,
    );

let parsed: readonly JsonObject[] | undefined;

export const addonObjects = (): readonly JsonObject[] =>
  (parsed ??= [
    metricsServerManifest,
    ingressManifest(),
    standardInstall(supportedApiOf(newestFabric)),
    fabricDefinitions(newestFabric),
    fabricManifest(newestFabric, 'LoadBalancer'),
  ].flatMap(objectsIn));
