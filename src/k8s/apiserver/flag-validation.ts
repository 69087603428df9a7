/**
 * Validates the values of kube-apiserver's flags. Upstream: cmd/kube-apiserver/app/options,
 * pkg/kubeapiserver/options, apiserver/pkg/server/options.
 */
import { parseCidr } from '../../host/net/address.ts';
import { parseGoDuration } from '../../lib/go/duration.ts';
import { settingType } from '../../lib/settings.ts';
import { checkFlags, type FlagCheck, securePortError } from '../client/flag-validation.ts';
import { admissionPlugins, authorizationModes } from './settings.ts';

type Flags = ReadonlyMap<string, string>;

export const listOf = (flags: Flags, name: string): string[] =>
  (flags.get(name) ?? '').split(',').filter(Boolean);

/** Parses `30000-32767`, `30000+100` or one port. Returns an error message if it is invalid. */
export function parsePortRange(text: string): readonly [number, number] | string {
  const [start = '', sign, end = start] = text.split(/([-+])/);
  const wrong = [start, end].find((part) => !/^\d+$/.test(part));
  if (wrong !== undefined) return `strconv.Atoi: parsing "${wrong}": invalid syntax`;
  const [first, last] = [Number(start), Number(end) + (sign === '+' ? Number(start) : 0)];
  if (Math.max(first, last) > 65_535) return `the port range cannot be greater than 65535: ${text}`;
  return last < first ? `end port cannot be less than start port: ${text}` : [first, last];
}

const checkServiceRange: FlagCheck = (list) => {
  const ranges = list.split(',');
  const at = ranges.findIndex(
    (range) => (!parseCidr(range) && !/:.*\/\d+$/.test(range)) || !range.includes('/'),
  );
  if (list !== '' && at >= 0) return `service-cluster-ip-range[${at}] is not a valid cidr`;
  return (
    (parseCidr(ranges[0] ?? '')?.prefix ?? 0) > 29 &&
    'error determining service IP ranges for primary service cidr: the service cluster IP range must be at least 8 IP addresses'
  );
};

const checkModes: FlagCheck = (_, flags) => {
  const modes = listOf(flags, 'authorization-mode');
  const unknown = modes.find((mode) => settingType(authorizationModes, mode) === undefined);
  if (unknown !== undefined) return `authorization-mode "${unknown}" is not a valid mode`;
  if (flags.has('authorization-config'))
    return '--authorization-config can not be specified when --authorization-mode or --authorization-webhook-* flags are defined';
  if (modes.includes('ABAC') && !flags.has('authorization-policy-file'))
    return "authorization-mode ABAC's authorization policy file not passed";
  if (modes.includes('Webhook') && !flags.has('authorization-webhook-config-file'))
    return "authorization-mode Webhook's authorization config file not passed";
  return (
    new Set(modes).size < modes.length &&
    `authorization-mode ["${modes.join('" "')}"] has mode specified more than once`
  );
};

const needsMode =
  (flag: string, mode: string): FlagCheck =>
  (_, flags) =>
    !listOf(flags, 'authorization-mode').includes(mode) &&
    `cannot specify --${flag} without mode ${mode}`;

function pluginProblems(flags: Flags): string[] {
  const [enabled = [], disabled = []] = ['enable', 'disable'].map((verb) =>
    listOf(flags, `${verb}-admission-plugins`),
  );
  const unknown = (verb: string, names: readonly string[]) =>
    names
      .filter((name) => settingType(admissionPlugins, name) === undefined)
      .map((name) => `${verb}-admission-plugins plugin "${name}" is unknown`);
  const both = enabled.filter((name) => disabled.includes(name)).join(' ');
  return [
    ...unknown('enable', enabled),
    ...unknown('disable', disabled),
    ...(both
      ? [`[${both}] in enable-admission-plugins and disable-admission-plugins overlapped`]
      : []),
  ];
}

const apiGroup =
  /^(api|apps|autoscaling|batch|extensions|policy|(admissionregistration|apiextensions|apiregistration|authentication|authorization|certificates|coordination|discovery|events|flowcontrol\.apiserver|internal\.apiserver|networking|node|rbac\.authorization|resource|scheduling|storage|storagemigration)\.k8s\.io)$/;

const checkRuntimeConfig: FlagCheck = (list) => {
  for (const [key = '', value = ''] of list
    .split(',')
    .filter(Boolean)
    .map((pair) => pair.split('='))) {
    const [group = '', version] = key.split('/');
    if (version === undefined && key !== 'v1') return `runtime-config invalid key ${key}`;
    if (version !== undefined && group !== '' && !apiGroup.test(group))
      return `unknown api groups ${group}`;
    if (!/^(|[01tfTF]|true|false|True|False|TRUE|FALSE)$/.test(value))
      return `invalid value of ${key}: ${value}, err: strconv.ParseBool: parsing "${value}": invalid syntax`;
  }
  return undefined;
};

/** The audit log's options are checked only if the log is enabled. */
const forAuditLog =
  (check: FlagCheck): FlagCheck =>
  (value, flags) =>
    flags.has('audit-log-path') && check(value, flags);

const notNegative = (flag: string, complaint: string) => ({
  [flag]: (value: string) => Number(value) < 0 && `--${flag} ${complaint.replace('%s', value)}`,
});

const checkOidc: FlagCheck = (_, flags) =>
  !(flags.get('oidc-issuer-url') && flags.get('oidc-client-id')) &&
  'oidc-issuer-url and oidc-client-id must be specified together when any oidc-* flags are set';

const checks: Readonly<Record<string, FlagCheck>> = {
  'secure-port': (port) => Number(port) === 0 && securePortError(port),
  'service-cluster-ip-range': checkServiceRange,
  'kubernetes-service-node-port': (port, flags) => {
    const range = flags.get('service-node-port-range') ?? '30000-32767';
    const [first = 0, last = 0] = [...parsePortRange(range)].map(Number);
    const isOutside = Number(port) > 0 && (Number(port) < first || Number(port) > last);
    return isOutside && `kubernetes service node port range ${range} doesn't contain ${port}`;
  },
  'service-account-issuer': (issuer) =>
    issuer === '' && 'service-account-issuer should not be an empty string',
  'service-account-max-token-expiration': (text) =>
    (parseGoDuration(text) || Infinity) < 3_600_000 &&
    'the service-account-max-token-expiration must be between 1 hour and 2^32 seconds',
  'oidc-issuer-url': checkOidc,
  'oidc-client-id': checkOidc,
  'runtime-config': checkRuntimeConfig,
  'authorization-mode': checkModes,
  'authorization-policy-file': needsMode('authorization-policy-file', 'ABAC'),
  'authorization-webhook-config-file': needsMode('authorization-webhook-config-file', 'Webhook'),
  'storage-backend': (backend) =>
    !/^(etcd3)?$/.test(backend) &&
    "--storage-backend invalid, allowed values: etcd3. If not specified, it will default to 'etcd3'",
  'storage-media-type': (type) =>
    !/^application\/(json|yaml|vnd\.kubernetes\.protobuf)$/.test(type) &&
    `--storage-media-type "${type}" invalid, allowed values: application/json, application/vnd.kubernetes.protobuf, application/yaml`,
  'endpoint-reconciler-type': (type) =>
    !/^(lease|master-count|none)$/.test(type) && `Reconciler not implemented: ${type}`,
  'goaway-chance': (chance) =>
    (Number(chance) < 0 || Number(chance) > 0.02) &&
    '--goaway-chance can not be less than 0 or greater than 0.02',
  'audit-log-format': forAuditLog(
    (format) =>
      !/^(legacy|json)$/.test(format) &&
      `invalid audit log format ${format}, allowed formats are "legacy,json"`,
  ),
  'audit-log-mode': forAuditLog(
    (mode) =>
      !/^(batch|blocking(-strict)?)$/.test(mode) &&
      `invalid audit log mode ${mode}, allowed modes are "batch,blocking,blocking-strict"`,
  ),
  ...notNegative('audit-log-maxage', "%s can't be a negative number"),
  ...notNegative('audit-log-maxbackup', "%s can't be a negative number"),
  ...notNegative('audit-log-maxsize', "%s can't be a negative number"),
  ...notNegative('max-requests-inflight', 'can not be negative value'),
  ...notNegative('max-mutating-requests-inflight', 'can not be negative value'),
  ...notNegative('min-request-timeout', 'can not be negative value'),
};

/** Returns the errors of all invalid or missing flags. */
export const invalidFlags = (flags: Flags): string[] => [
  ...(flags.get('etcd-servers') ? [] : ['--etcd-servers must be specified']),
  ...(flags.has('service-account-issuer') ? [] : ['service-account-issuer is a required flag']),
  ...new Set(checkFlags(flags, checks)),
  ...pluginProblems(flags),
];
