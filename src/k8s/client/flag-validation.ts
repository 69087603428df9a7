/**
 * Validates the values of flags that all components have. Upstream: component-base (cli/flag, logs),
 * client-go/tools/leaderelection.
 */
import { parseGoDuration } from '../../lib/go/duration.ts';

type Flags = ReadonlyMap<string, string>;

/** Returns an error message for an invalid value of a flag, or a falsy value. */
export type FlagCheck = (value: string, flags: Flags) => string | false | undefined;

/** Returns the errors of those flags that are given and have a check. */
export const checkFlags = (flags: Flags, checks: Readonly<Record<string, FlagCheck>>): string[] =>
  Object.entries(checks).flatMap(([name, check]) => {
    const value = flags.get(name);
    return (value !== undefined && check(value, flags)) || [];
  });

const cipherSuite =
  /^TLS_((AES_(128_GCM_SHA256|256_GCM_SHA384)|CHACHA20_POLY1305_SHA256)|(ECDHE_ECDSA|ECDHE_RSA|RSA)_WITH_(AES_128_(CBC_SHA(256)?|GCM_SHA256)|AES_256_(CBC_SHA|GCM_SHA384)|CHACHA20_POLY1305(_SHA256)?|3DES_EDE_CBC_SHA|RC4_128_SHA))$/;

const checkLeaseTimes: FlagCheck = (_, flags) => {
  const [lease = 0, renew = 0, retry = 0] = [
    flags.get('leader-elect-lease-duration') ?? '15s',
    flags.get('leader-elect-renew-deadline') ?? '10s',
    flags.get('leader-elect-retry-period') ?? '2s',
  ].map((text) => parseGoDuration(text));
  if (flags.get('leader-elect') === 'false') return undefined;
  const failed = "couldn't create leader elector";
  if (lease <= renew) return `${failed}: leaseDuration must be greater than renewDeadline`;
  return (
    renew <= retry * 1.2 && `${failed}: renewDeadline must be greater than retryPeriod*JitterFactor`
  );
};

/** Returns the first error in the flags for logging, serving and leader election. */
export const commonFlagProblem = (flags: Flags): string | undefined =>
  checkFlags(flags, {
    'logging-format': (format) =>
      !/^(text|json)$/.test(format) && `format: Invalid value: "${format}": Unsupported log format`,
    'secure-port': (port) =>
      !(Number(port) >= 0 && Number(port) <= 65_535) && securePortError(port),
    'tls-min-version': (version) =>
      !/^(VersionTLS1[0-3])?$/.test(version) && `unknown tls version "${version}"`,
    'tls-cipher-suites': (list) => {
      const unknown = list.split(',').find((name) => !cipherSuite.test(name));
      return unknown && `Cipher suite ${unknown} not supported or doesn't exist`;
    },
    'leader-elect-resource-lock': (lock) =>
      lock !== 'leases' &&
      `couldn't create resource lock: ${/^(endpoints|configmaps)/.test(lock) ? `${lock} lock is removed, migrate to leases` : `Invalid lock-type ${lock}`}`,
    'leader-elect-lease-duration': checkLeaseTimes,
    'leader-elect-renew-deadline': checkLeaseTimes,
    'leader-elect-retry-period': checkLeaseTimes,
  })[0];

export const securePortError = (port: string): string =>
  `--secure-port ${port} must be between 1 and 65535, inclusive. It cannot be turned off with 0`;
