/** Validates the listeners of a Gateway. Upstream: internal/controller/state/graph/gateway_listener.go. */
import type { Secret } from '../../api/types.gen.ts';
import { decodeBase64 } from '../../lib/formats/base64.ts';
import { keyPairProblem } from '../../lib/x509/keys.ts';
import { gatewayGroup } from './api/schema.ts';
import type { Gateway, GatewayListener, RouteKind } from './api/types.ts';
import {
  type ClusterObjects,
  type Condition,
  isPermitted,
  met,
  targetKey,
  unmet,
  unsupportedValue,
} from './references.ts';
import type { RouteNode } from './rules.ts';

export interface ListenerNode {
  readonly source: GatewayListener;
  readonly isValid: boolean;
  /** Routes also attach to a listener whose port or certificate is invalid. */
  readonly isAttachable: boolean;
  readonly conditions: readonly Condition[];
  readonly supportedKinds: readonly RouteKind[];
  /** The Secret's key, and its certificate and private key. */
  readonly certificate: { readonly key: string; readonly pem: string } | undefined;
  /** The attached routes, each with the host names that it has here. `''` stands for all. */
  readonly routes: Map<RouteNode, readonly string[]>;
}

const routeKinds = ['HTTPRoute', 'GRPCRoute'];
const metricsPort = 9113;

const notProgrammed = (message: string): Condition => unmet('Programmed', 'Invalid', message);

const refused = (reason: string, message: string): Condition[] => [
  unmet('Accepted', reason, message),
  notProgrammed(message),
];

const unresolved = (reason: string, message: string): Condition[] =>
  refused(reason, message).toSpliced(1, 0, unmet('ResolvedRefs', reason, message));

const isHttp = ({ protocol }: GatewayListener): boolean => /^HTTPS?$/.test(protocol);

const isRouteKind = ({ group, kind }: RouteKind): boolean =>
  group === gatewayGroup && routeKinds.includes(kind);

export function buildListener(
  cluster: ClusterObjects,
  gateway: Gateway,
  source: GatewayListener,
): ListenerNode {
  const fatal = attachmentProblems(source);
  const tls = source.protocol === 'HTTPS' ? readCertificate(cluster, gateway, source) : [];
  const problems =
    fatal.length > 0
      ? fatal
      : [...portProblems(gateway, source), ...(Array.isArray(tls) ? tls : [])];
  const { kinds = routeKinds.map((kind) => ({ group: gatewayGroup, kind })) } =
    source.allowedRoutes;
  const valid = [
    met('Accepted', 'Listener is accepted'),
    met('Programmed', 'Listener is programmed'),
    met('ResolvedRefs', 'All references are resolved'),
    unmet('Conflicted', 'NoConflicts', 'No conflicts'),
  ];
  return {
    source,
    isValid: problems.length === 0,
    isAttachable: fatal.length === 0,
    conditions: problems.length === 0 ? valid : problems,
    supportedKinds: isHttp(source) ? kinds.filter(isRouteKind) : [],
    certificate: Array.isArray(tls) ? undefined : tls,
    routes: new Map(),
  };
}

function attachmentProblems(listener: GatewayListener): Condition[] {
  const { protocol, allowedRoutes } = listener;
  if (protocol === 'TLS')
    return refused('UnsupportedProtocol', 'Kubarium does not simulate the protocol TLS');
  if (!isHttp(listener)) {
    const message = unsupportedValue('protocol', protocol, ['HTTP', 'HTTPS', 'TLS']);
    return refused('UnsupportedProtocol', message);
  }
  const other = allowedRoutes.kinds?.find((one) => !isRouteKind(one));
  if (other !== undefined) {
    const message = `Unsupported route kind for protocol ${protocol} "${other.group}/${other.kind}"`;
    return [unmet('ResolvedRefs', 'InvalidRouteKinds', message), notProgrammed(message)];
  }
  const { from, selector } = allowedRoutes.namespaces;
  const message = "Listener's AllowedRoutes Selector must be set when From is set to type Selector";
  return from === 'Selector' && selector === undefined ? refused('UnsupportedValue', message) : [];
}

function portProblems({ spec }: Gateway, { port, protocol }: GatewayListener): Condition[] {
  if (port === metricsPort) {
    const message = `port: Invalid value: ${port}: port is already in use as MetricsPort`;
    return refused('UnsupportedValue', message);
  }
  if (!spec.listeners.some((one) => isHttp(one) && one.port === port && one.protocol !== protocol))
    return [];
  const reason = 'ProtocolConflict';
  const message = `Multiple listeners for the same port ${port} specify incompatible protocols; ensure only one protocol per port`;
  return refused(reason, message).toSpliced(1, 0, met('Conflicted', message, reason));
}

/** Returns the certificate of an HTTPS listener, or the conditions that say why it has none. */
function readCertificate(
  cluster: ClusterObjects,
  gateway: Gateway,
  { tls }: GatewayListener,
): Condition[] | NonNullable<ListenerNode['certificate']> {
  const unsupported = (message: string) => refused('UnsupportedValue', message);
  const invalid = (message: string) => unresolved('InvalidCertificateRef', message);
  const [ref, ...more] = tls?.certificateRefs ?? [];
  if (Object.keys(tls?.options ?? {}).length > 0)
    return unsupported('tls.options: Forbidden: options are not supported');
  if (ref === undefined)
    return unsupported('TLS: Required value: tls must be defined for HTTPS listener');
  if (more.length > 0)
    return unsupported(
      `tls.certificateRefs: Too many: ${more.length + 1}: must have at most 1 item`,
    );
  const path = 'tls.certificateRefs[0]';
  if (ref.kind !== 'Secret') return invalid(unsupportedValue(`${path}.kind`, ref.kind, ['Secret']));
  if (ref.group !== '') return invalid(unsupportedValue(`${path}.group`, ref.group, ['']));
  const key = targetKey(gateway, ref);
  if (!isPermitted(cluster, gateway, ref)) {
    const message = `Certificate ref to secret ${key} not permitted by any ReferenceGrant`;
    return unresolved('RefNotPermitted', message);
  }
  const secret = cluster.get<Secret>('Secret', key);
  const [certificate = '', privateKey = ''] = ['tls.crt', 'tls.key'].map((name) =>
    decodeBase64(secret?.data?.[name] ?? ''),
  );
  const problem = secretProblem(secret, keyPairProblem(certificate, privateKey));
  if (problem === undefined) return { key, pem: `${certificate}\n${privateKey}` };
  const value = JSON.stringify({ Namespace: key.split('/')[0], Name: ref.name });
  return invalid(`${path}: Invalid value: ${value}: ${problem}`);
}

function secretProblem(secret: Secret | undefined, inPair: string | undefined): string | undefined {
  if (secret === undefined) return 'secret does not exist';
  if (secret.type !== 'kubernetes.io/tls')
    return `secret type must be "kubernetes.io/tls" not "${secret.type}"`;
  return inPair && `tls secret is invalid: ${inPair}`;
}
