/** Parses etcd's flags (server/etcdmain of 3.5), with the error messages of Go's flag package. */

/** The flags that kubeadm's manifest uses. */
const commonFlags =
  ' advertise-client-urls cert-file client-cert-auth data-dir experimental-initial-corrupt-check ' +
  'experimental-watch-progress-notify-interval initial-advertise-peer-urls initial-cluster key-file ' +
  'initial-cluster-state listen-client-urls listen-metrics-urls listen-peer-urls name ' +
  'peer-cert-file peer-client-cert-auth peer-key-file peer-trusted-ca-file snapshot-count ' +
  'trusted-ca-file ';

const otherFlags = (): string =>
  ' advertise-client-urls auth-token auth-token-ttl auto-compaction-mode auto-compaction-retention ' +
  'auto-tls backend-batch-interval backend-batch-limit backend-bbolt-freelist-type bcrypt-cost ' +
  'cipher-suites client-cert-allowed-hostname client-cert-file client-crl-file client-key-file ' +
  'config-file cors discovery discovery-fallback discovery-proxy discovery-srv discovery-srv-name ' +
  'election-timeout enable-grpc-gateway enable-log-rotation enable-pprof enable-v2 ' +
  'experimental-bootstrap-defrag-threshold-megabytes experimental-compact-hash-check-enabled ' +
  'experimental-compact-hash-check-time experimental-compaction-batch-limit ' +
  'experimental-compaction-sleep-interval experimental-corrupt-check-time ' +
  'experimental-distributed-tracing-address experimental-distributed-tracing-instance-id ' +
  'experimental-distributed-tracing-sampling-rate experimental-distributed-tracing-service-name ' +
  'experimental-downgrade-check-time experimental-enable-distributed-tracing ' +
  'experimental-enable-lease-checkpoint experimental-enable-lease-checkpoint-persist ' +
  'experimental-enable-v2v3 experimental-max-learners experimental-memory-mlock ' +
  'experimental-peer-skip-client-san-verification experimental-stop-grpc-service-on-defrag ' +
  'experimental-txn-mode-write-with-shared-buffer experimental-warning-apply-duration ' +
  'experimental-warning-unary-request-duration force-new-cluster grpc-keepalive-interval ' +
  'grpc-keepalive-min-time grpc-keepalive-timeout heartbeat-interval host-whitelist ' +
  'initial-cluster-token initial-election-tick-advance listen-client-http-urls log-level ' +
  'log-outputs log-rotation-config-json logger max-concurrent-streams max-request-bytes ' +
  'max-snapshots max-txn-ops max-wals metrics peer-auto-tls peer-cert-allowed-cn ' +
  'peer-cert-allowed-hostname peer-client-cert-file peer-client-key-file peer-crl-file pre-vote ' +
  'proxy proxy-dial-timeout proxy-failure-wait proxy-read-timeout proxy-refresh-interval ' +
  'proxy-write-timeout quota-backend-bytes raft-read-timeout raft-write-timeout ' +
  'self-signed-cert-validity socket-reuse-address socket-reuse-port strict-reconfig-check ' +
  'tls-max-version tls-min-version unsafe-no-fsync v2-deprecation version wal-dir ';

/** Boolean flags, whose value may be omitted. */
const booleanFlags =
  /^(client-cert-auth|peer-client-cert-auth|experimental-initial-corrupt-check|auto-tls|peer-auto-tls|force-new-cluster|enable-(pprof|v2)|version|pre-vote|strict-reconfig-check)$/;

/** Returns the flags by name, or an error message. */
export function parseEtcdFlags(args: readonly string[]): ReadonlyMap<string, string> | string {
  const flags = new Map<string, string>();
  for (let i = 1; i < args.length; i++) {
    const arg = args[i] ?? '';
    const [, name = '', value] = /^--?([^=-][^=]*)(?:=(.*))?$/s.exec(arg) ?? [];
    if (name === '') return `'${arg}' is not a valid flag`;
    if (!commonFlags.includes(` ${name} `) && !otherFlags().includes(` ${name} `)) {
      return `flag provided but not defined: -${name}`;
    }
    const isSwitch = booleanFlags.test(name);
    const text = value ?? (isSwitch ? 'true' : args[(i += 1)]);
    if (text === undefined) return `flag needs an argument: -${name}`;
    if (isSwitch && !/^(true|false|[01tf])$/i.test(text)) {
      return `invalid boolean value ${JSON.stringify(text)} for -${name}: parse error`;
    }
    if (/-(count|timeout|bytes)$|^heartbeat/.test(name) && !/^\d+$/.test(text)) {
      return `invalid value ${JSON.stringify(text)} for flag -${name}: parse error`;
    }
    flags.set(name, text);
  }
  return flags;
}

export const etcdUsage = (): string => `Usage:

  etcd [flags]
    Start an etcd server.

  etcd --version
    Show the version of etcd.

  etcd -h | --help
    Show the help information about etcd.

  etcd --config-file
    Path to the server configuration file. Note that if a configuration file is provided, other command line flags and environment variables will be ignored.

  etcd gateway
    Run the stateless pass-through etcd TCP connection forwarding proxy.

  etcd grpc-proxy
    Run the stateless etcd v3 gRPC L7 reverse proxy.
`;
