/** The add-ons that the provider installs: metrics, an Ingress controller and a Gateway controller. */
import { standardInstall } from '../../addons/gateway/api/standard-install.ts';
import { fabricDefinitions } from '../../addons/gateway/definitions.ts';
import { controllerRepository, fabricManifest } from '../../addons/gateway/manifest.ts';
import { proxyRepository } from '../../addons/gateway/provisioner.ts';
import { newestFabric, supportedApiOf } from '../../addons/gateway/releases.ts';
import { controllerManifest } from '../../addons/ingress-nginx/manifest.ts';
import { metricsServerManifest } from '../../addons/metrics-server/manifest.ts';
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

let parsed: readonly JsonObject[] | undefined;

export const addonObjects = (): readonly JsonObject[] =>
  (parsed ??= [
    metricsServerManifest.replace(
      '- --kubelet-use-node-status-port\n',
      '$&        - --kubelet-insecure-tls\n',
    ),
    controllerManifest(ingressVersion),
    standardInstall(supportedApiOf(newestFabric)),
    fabricDefinitions(newestFabric),
    fabricManifest(newestFabric, 'LoadBalancer'),
  ].flatMap(objectsIn));
