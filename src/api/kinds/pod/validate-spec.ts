/**
 * Validates the spec of a Pod or Pod template.
 * The rules are those of pkg/apis/core/validation/validation.go.
 */
import { isDnsSubdomainWithUnderscore, rangeMessage } from '../../names.ts';
import type {
  Affinity,
  Container,
  ContainerPort,
  HostAlias,
  PodDNSConfig,
  PodOS,
  PodReadinessGate,
  PodSpec,
  Toleration,
} from '../../types.gen.ts';
import { validateLabels } from '../../validation/object-meta.ts';
import {
  all,
  type Check,
  each,
  fields,
  first,
  plain,
  rule,
  shared,
  when,
  withContext,
} from '../rule-table.ts';
import {
  among,
  dnsLabel,
  dnsSubdomain,
  forbid,
  format,
  ifSet,
  invalidIf,
  ipAddress,
  maxLength,
  nonEmpty,
  oneOf,
  qualifiedName,
  requiredIf,
  unique,
} from '../value-rules.ts';
import { checkPodResources } from './pod-resources.ts';
import {
  distinctHostPorts,
  ephemeralContainer,
  initContainer,
  type PodContext,
  regularContainer,
} from './validate-container.ts';
import { checkEnvFileVolumes } from './validate-env-files.ts';
import { checkResources } from './validate-resources.ts';
import { affinityRules, checkTolerations, spreadConstraints } from './validate-scheduling.ts';
import { checkHostNamespaces, checkPodSecurityContext } from './validate-security.ts';
import { podVolume } from './validate-volume.ts';

const searchDomain = format(isDnsSubdomainWithUnderscore);

const dnsConfig = first<PodDNSConfig | undefined, PodSpec>(
  when(
    (_, { dnsPolicy }) => dnsPolicy === 'None',
    requiredIf((config) => !config, 'must provide `dnsConfig` when `dnsPolicy` is None'),
    fields<PodDNSConfig>({
      nameservers: nonEmpty('must provide at least one DNS nameserver when `dnsPolicy` is None'),
    }),
  ),
  fields<PodDNSConfig>({
    'nameservers?': [
      invalidIf((list) => list.length > 3, 'must not have more than 3 nameservers'),
      each(ipAddress),
    ],
    'searches?': [
      invalidIf((list) => list.length > 32, 'must not have more than 32 search paths'),
      invalidIf(
        (list) => list.join(' ').length > 2048,
        'must not have more than 2048 characters (including spaces) in the search list',
      ),
      each((errors, name, path) => {
        if (name !== '.') searchDomain(errors, name.replace(/\.$/, ''), path);
      }),
    ],
    options: each(requiredIf(({ name }) => !name, 'must not be empty')),
  }),
);

const hostNetworkPorts = fields<Container>({
  ports: each(
    fields<ContainerPort>({
      hostPort: invalidIf(
        (port = 0, { containerPort }) => port !== containerPort,
        'must match `containerPort` when `hostNetwork` is true',
      ),
    }),
  ),
});

/** Checks an object's name, and reports errors at the object. */
const byName =
  (check: Check<string>): Check<{ readonly name: string }> =>
  (errors, object, path, _, scope) =>
    check(errors, object.name, path, object, scope);

const maxInt32 = 2 ** 31 - 1;

const podSpec = fields<PodSpec, PodContext>(
  {
    'volumes?': each(podVolume),
    containers: [nonEmpty(), each(regularContainer), distinctHostPorts],
    'initContainers?': each(initContainer),
    'ephemeralContainers?': each(ephemeralContainer),
    'resources?': (errors, _, path, spec) => checkPodResources(errors, spec, path),
    restartPolicy: oneOf('Always', 'OnFailure', 'Never'),
    dnsPolicy: oneOf('ClusterFirstWithHostNet', 'ClusterFirst', 'Default', 'None'),
    'nodeSelector?': rule(validateLabels),
  },
  when((spec) => spec.hostNetwork, fields<PodSpec>({ containers: each(hostNetworkPorts) })),
  when((spec) => spec.hostUsers === false, checkHostNamespaces),
  {
    'securityContext?': (errors, _, path, spec) => checkPodSecurityContext(errors, spec, path),
    'affinity?': shared<Affinity>(affinityRules),
    dnsConfig: when((config, spec) => config || spec.dnsPolicy === 'None', dnsConfig),
    'readinessGates?': each(fields<PodReadinessGate>({ conditionType: qualifiedName })),
    'schedulingGates?': each(byName(all(qualifiedName, unique()))),
    'topologySpreadConstraints?': spreadConstraints,
    'serviceAccountName?': ifSet(dnsSubdomain),
    'nodeName?': ifSet(dnsSubdomain),
    'activeDeadlineSeconds?': invalidIf(
      (seconds) => seconds < 1 || seconds > maxInt32,
      rangeMessage(1, maxInt32),
    ),
    'hostname?': ifSet(dnsLabel),
    'subdomain?': ifSet(dnsLabel),
    'hostnameOverride?': [
      when(
        (_, spec) => spec.setHostnameAsFQDN,
        forbid('may not be specified when setHostnameAsFQDN is true'),
      ),
      when((_, spec) => spec.hostNetwork, forbid('may not be specified when hostNetwork is true')),
      maxLength(64),
      dnsSubdomain,
    ],
    'tolerations?': shared<readonly Toleration[]>(checkTolerations),
    'hostAliases?': each(fields<HostAlias>({ ip: ipAddress, hostnames: each(dnsSubdomain) })),
    'priorityClassName?': ifSet(dnsSubdomain),
    'runtimeClassName?': dnsSubdomain,
    'preemptionPolicy?': oneOf('PreemptLowerPriority', 'Never'),
    'overhead?': (errors, limits, path) => checkResources(errors, { limits }, path),
    'os?': first(
      fields<PodOS>({ name: nonEmpty('cannot be empty') }),
      byName(among('linux', 'windows')),
    ),
  },
  checkEnvFileVolumes,
);

export const checkPodSpec = plain<PodSpec>(
  withContext<PodSpec, unknown, PodContext>(
    (spec) => ({ spec, volumes: new Map(), roles: new Map() }),
    podSpec,
  ),
);
