/**
 * The controller's ConfigMap, and its defaults. Upstream: internal/ingress/controller/config, and
 * template/configmap.go.
 */
import { settingType } from '../../lib/settings.ts';
import { isValidValue, normalizeBool } from './annotation-rules.ts';
import { isAtLeast } from './releases.ts';
import { ingressConfigMap } from './settings.ts';

/** The settings by key. A setting without a value is missing. */
export type ControllerConfig = Readonly<Record<string, string>>;

/** Logs a warning from a place in the real controller's source. */
export type Warn = (location: string, message: string) => void;

const defaultsOf = (version: string): ControllerConfig => ({
  'allow-snippet-annotations': String(!isAtLeast(version, '1.9.0')),
  'allow-cross-namespace-resources': String(!isAtLeast(version, '1.12.0')),
  'annotations-risk-level': isAtLeast(version, '1.12.0') ? 'High' : 'Critical',
  'strict-validate-path-type': String(isAtLeast(version, '1.12.0')),
  'ssl-redirect': 'true',
  'http-redirect-code': '308',
  'proxy-body-size': '1m',
  'proxy-connect-timeout': '5',
  'proxy-read-timeout': '60',
  'proxy-next-upstream-tries': '3',
  'proxy-redirect-from': 'off',
  'proxy-redirect-to': 'off',
  'limit-req-status-code': '503',
  'forwarded-for-header': 'X-Forwarded-For',
  'proxy-real-ip-cidr': '0.0.0.0/0',
  'ignore-invalid-headers': 'true',
  hsts: 'true',
  'hsts-include-subdomains': 'true',
  'hsts-max-age': '31536000',
  'gzip-level': '1',
  'gzip-min-length': '256',
  'gzip-types':
    'application/javascript application/json application/xml image/svg+xml text/css text/javascript text/plain',
  'worker-processes': 'auto',
  'no-tls-redirect-locations': '/.well-known/acme-challenge',
  'no-auth-locations': '/.well-known/acme-challenge',
  'log-format-upstream':
    '$remote_addr - $remote_user [$time_local] "$request" $status $body_bytes_sent "$http_referer" ' +
    '"$http_user_agent" $request_length $request_time [$proxy_upstream_name] ' +
    '[$proxy_alternative_upstream_name] $upstream_addr $upstream_response_length ' +
    '$upstream_response_time $upstream_status $req_id',
});

/** Merges the ConfigMap's data with the defaults. An invalid value keeps its default. */
export function readControllerConfig(
  data: Readonly<Record<string, string>>,
  version: string,
  warn: Warn,
): ControllerConfig {
  const config = { ...defaultsOf(version) };
  for (const [key, value] of Object.entries(data)) {
    const type = settingType(ingressConfigMap, key);
    if (type === undefined) continue;
    if (type !== 'text' && !isValidValue(type, value)) {
      const parser = type === 'bool' ? 'ParseBool' : 'ParseInt';
      warn(
        'configmap.go:467',
        `unexpected error merging defaults: 1 error(s) decoding:\n\n* cannot parse '${key}' as ${type}: ` +
          `strconv.${parser}: parsing "${value}": invalid syntax`,
      );
    } else if (key === 'http-redirect-code' && !/^30[1278]$/.test(value)) {
      warn(
        'configmap.go:238',
        `The code ${value} is not a valid as HTTP redirect code. Using the default.`,
      );
    } else config[key] = type === 'bool' ? normalizeBool(value) : value.trim();
  }
  return config;
}

/** Splits a comma-separated setting. */
export const listOf = (text = ''): string[] =>
  text
    .split(',')
    .map((one) => one.trim())
    .filter((one) => one !== '');
