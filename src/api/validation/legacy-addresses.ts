/**
 * Finds IP addresses and CIDRs that programs read in different ways, such as `010.0.0.5` and
 * `10.0.0.5/24`, in the fields that once accepted them. Follows apimachinery
 * pkg/util/validation/ip.go.
 */
import { isObject } from '../../lib/json.ts';
import { releaseHas } from '../../lib/kubernetes/differences.ts';
import { type FieldError, at, child, invalid, since } from '../field.ts';
import { Cidr, ipText, masked, readIp, width } from '../ip.ts';
import type { Kind } from '../kind.ts';
import type { ApiObject } from '../object.ts';

const inPodSpec = (path: string): string[] => [
  `${path}.dnsConfig.nameservers`,
  `${path}.hostAliases.ip`,
];
const inTemplate = inPodSpec('spec.template.spec');
const inPeers = (path: string): string[] => [`${path}.ipBlock.cidr`, `${path}.ipBlock.except`];

/** The fields by kind. A path passes through every item of a list. */
const fields = new Map(
  Object.entries({
    Pod: inPodSpec('spec'),
    PodTemplate: inPodSpec('template.spec'),
    CronJob: inPodSpec('spec.jobTemplate.spec.template.spec'),
    DaemonSet: inTemplate,
    Deployment: inTemplate,
    Job: inTemplate,
    ReplicaSet: inTemplate,
    ReplicationController: inTemplate,
    StatefulSet: inTemplate,
    Service: [
      'spec.clusterIPs',
      'spec.externalIPs',
      'spec.loadBalancerIP',
      'spec.loadBalancerSourceRanges',
    ],
    Endpoints: ['subsets.addresses.ip', 'subsets.notReadyAddresses.ip'],
    EndpointSlice: ['endpoints.addresses'],
    NetworkPolicy: [...inPeers('spec.ingress.from'), ...inPeers('spec.egress.to')],
    Node: ['spec.podCIDRs'],
  }).map(([kind, paths]) => [kind, paths.map((path) => path.split('.'))]),
);

interface Address {
  readonly path: string;
  readonly text: string;
  /** In canonical form, with the bits beyond a prefix cleared. */
  readonly canonical: string;
  readonly isCidr: boolean;
  readonly hasLeadingZeros: boolean;
  readonly isMapped: boolean;
  /** The CIDR of the address alone, if it has bits beyond its prefix. */
  readonly host: string | undefined;
}

const plainIpv4 = /^(?:(?:0|[1-9]\d*)\.){3}(?:0|[1-9]\d*)$/;

function readAddress(path: string, text: string): Address | undefined {
  const [, mapped, address = '', length] =
    /^(::ffff:(?=\d+\.))?([^/]+)(?:\/(\d+))?$/i.exec(text) ?? [];
  const trimmed = address.includes(':') ? address : address.replace(/\b0+(?=\d)/g, '');
  const ip = readIp(trimmed);
  if (ip === undefined) return undefined;
  const [isCidr, isMapped] = [length !== undefined, mapped !== undefined];
  const prefix = isCidr ? Number(length) - (isMapped ? 96 : 0) : width(ip);
  if (prefix < 0 || prefix > width(ip)) return undefined;
  const network = masked(new Cidr(ip, prefix)).ip;
  const canonical = ipText(network) + (isCidr ? `/${prefix}` : '');
  const hasLeadingZeros = trimmed !== address || /\/0\d/.test(text);
  const host = network.bits === ip.bits ? undefined : `${ipText(ip)}/${width(ip)}`;
  return { path, text, canonical, isCidr, hasLeadingZeros, isMapped, host };
}

/** Returns the addresses that can be parsed, but are not in canonical form. */
function irregularAddresses(kind: Kind, object: ApiObject): Address[] {
  const found: Address[] = [];
  // The controllers' lists are long and change often, and have only Pods' addresses.
  const { labels } = object.metadata;
  const isGenerated =
    labels?.['endpoints.kubernetes.io/managed-by'] === 'endpoint-controller' ||
    labels?.['endpointslice.kubernetes.io/managed-by'] === 'endpointslice-controller.k8s.io';
  if (kind.custom !== undefined || isGenerated) return found;
  const visit = (value: unknown, steps: readonly string[], path: string): void => {
    const [step = ''] = steps;
    if (Array.isArray(value)) value.forEach((item, index) => visit(item, steps, at(path, index)));
    else if (isObject(value) && step in value)
      visit(value[step], steps.slice(1), child(path, step));
    else if (typeof value === 'string' && !plainIpv4.test(value)) {
      const address = readAddress(path, value.trim());
      if (address !== undefined && address.canonical !== address.text) found.push(address);
    }
  };
  for (const steps of fields.get(kind.kind) ?? []) visit(object, steps, '');
  return found;
}

function problemOf({ isCidr, hasLeadingZeros, isMapped, host }: Address): string | undefined {
  if (hasLeadingZeros) return `must not have leading 0s${isCidr ? ' in IP or prefix length' : ''}`;
  if (isMapped) return `must not ${isCidr ? 'have' : 'be'} an IPv4-mapped IPv6 address`;
  return host === undefined ? undefined : 'must not have bits set beyond the prefix length';
}

export const addressErrors = (kind: Kind, object: ApiObject): FieldError[] =>
  irregularAddresses(kind, object).flatMap((address) => {
    const problem = problemOf(address);
    // Upstream never validates `loadBalancerIP`, and misspells the path of the source ranges.
    if (problem === undefined || address.path === 'spec.loadBalancerIP') return [];
    const path = address.path.replace('loadBalancer', 'LoadBalancer');
    return since('strictAddresses', invalid(path, address.text, problem));
  });

export const addressWarnings = (kind: Kind, object: ApiObject, release: string): string[] =>
  irregularAddresses(kind, object).flatMap((address) => {
    const { path, text, canonical, isCidr, host } = address;
    const verdict = releaseHas(release, 'strictAddresses')
      ? 'is invalid'
      : 'will be considered invalid in a future Kubernetes release';
    const warnings: string[] = [];
    if (host !== undefined)
      warnings.push(
        `CIDR value "${text}" is ambiguous in this context (should be "${canonical}" or "${host}"?)`,
      );
    if (address.hasLeadingZeros || address.isMapped)
      warnings.push(
        `non-standard ${isCidr ? 'CIDR value' : 'IP address'} "${text}" ${verdict}: use "${canonical}"`,
      );
    if (warnings.length === 0)
      warnings.push(
        `IPv6 ${isCidr ? 'CIDR value' : 'address'} "${text}" should be in RFC 5952 canonical format ("${canonical}")`,
      );
    return warnings.map((warning) => `${path}: ${warning}`);
  });
