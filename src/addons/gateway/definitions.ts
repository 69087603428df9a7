/** The kinds that NGINX Gateway Fabric adds. Upstream: deploy/crds.yaml. */
import type { Resource } from '../../k8s/client/index.ts';
import { yamlText } from '../../lib/yaml/print.ts';
import {
  type Schema,
  customResourceDefinition,
  gatewayGroup,
  integer,
  list,
  object,
  openObject,
  port,
  text,
} from './api/schema.ts';
import { minorIn } from './releases.ts';

const resourceOf = (kind: string, version = 'v1alpha1', group = 'gateway.nginx.org'): Resource => ({
  group,
  version,
  kind,
  plural: `${kind.toLowerCase().replace(/cy$|xy$/, (end) => `${end[0]}ie`)}s`,
  namespaced: true,
});

/** Returns the kinds that every release has. */
export const fabricResources = (): Resource[] => [
  resourceOf('ClientSettingsPolicy'),
  resourceOf('NginxGateway'),
  resourceOf('NginxProxy', 'v1alpha2'),
  resourceOf('ObservabilityPolicy', 'v1alpha2'),
  resourceOf('SnippetsFilter'),
  resourceOf('UpstreamSettingsPolicy'),
];

/** The later kinds, each with the minor release that added it. */
const laterKinds = {
  AuthenticationFilter: 4,
  ProxySettingsPolicy: 4,
  RateLimitPolicy: 4,
  SnippetsPolicy: 4,
  WAFPolicy: 6,
};

const laterResources = (release: string): Resource[] =>
  Object.entries(laterKinds).flatMap(([kind, since]) =>
    minorIn(release) < since ? [] : resourceOf(kind),
  );

/** Returns the kinds that a release watches if they are installed. None of them is simulated. */
export const optionalResources = (release: string): Resource[] =>
  minorIn(release) < 3
    ? []
    : [
        ...['BackendTLSPolicy', 'ListenerSet', 'TCPRoute', 'TLSRoute', 'UDPRoute'].map((kind) =>
          resourceOf(kind, 'v1', gatewayGroup),
        ),
        ...laterResources(release),
      ];

function nginxProxySpec(): Schema {
  const note = 'Kubarium does not simulate this.';
  const others = (names: string, schema: Schema) =>
    Object.fromEntries(names.split(' ').map((name) => [name, schema]));
  const objects = (names: string) => others(names, openObject(note));
  const lists = (names: string) => others(names, list(note, openObject('')));
  const flags = (names: string) => others(names, { description: note, type: 'boolean' });
  const image = object('The image of nginx.', {
    pullPolicy: text('', { enum: ['Always', 'Never', 'IfNotPresent'] }),
    repository: text(''),
    tag: text(''),
  });
  const deployment = object("A Gateway's Deployment.", {
    container: object('Its container.', {
      image,
      ...flags('debug'),
      ...lists('hostPorts volumeMounts'),
      ...objects('lifecycle readinessProbe resources'),
    }),
    replicas: integer('The number of Pods.'),
    ...lists('patches'),
    ...objects('autoscaling pod'),
  });
  const service = object("A Gateway's Service.", {
    externalTrafficPolicy: text('Local by default: only nodes with one of its Pods answer.', {
      enum: ['Cluster', 'Local'],
    }),
    loadBalancerClass: text(''),
    loadBalancerIP: text(''),
    loadBalancerSourceRanges: list('', text('')),
    nodePorts: list(
      'Fixed node ports for the ports of listeners.',
      object('', { 'listenerPort!': port(''), 'port!': port('') }),
    ),
    type: text('LoadBalancer by default.', { enum: ['ClusterIP', 'LoadBalancer', 'NodePort'] }),
    ...lists('patches'),
  });
  return object('Settings for the Gateways that refer to this object, or whose class does.', {
    ipFamily: text('', { enum: ['dual', 'ipv4', 'ipv6'] }),
    kubernetes: object('The objects to create.', { deployment, service, ...objects('daemonSet') }),
    workerConnections: integer(note),
    ...flags('disableHTTP2 disableSNIHostValidation'),
    ...objects('dnsResolver logging metrics nginxPlus rewriteClientIP telemetry'),
  });
}

export const fabricDefinitions = (release: string): string =>
  [...fabricResources(), ...laterResources(release)]
    .toSorted((a, b) => (a.kind < b.kind ? -1 : 1))
    .map(({ group, kind, plural, version }) =>
      customResourceDefinition({
        group,
        kind,
        plural,
        category: 'nginx-gateway-fabric',
        versions: [version],
        description: 'Settings for NGINX Gateway Fabric.',
        spec:
          kind === 'NginxProxy' ? nginxProxySpec() : openObject('Kubarium does not simulate this.'),
      }),
    )
    .map((definition) => yamlText(definition))
    .join('---\n');
