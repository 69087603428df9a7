/**
 * Parses etcd's flags (server/etcdmain), with the error messages of Go's flag package.
 *
 * Simplified (etcd): A member checks its own peer certificate and key, but not those of its peers.
 */
import { flagValueError } from '../../lib/flags/pflag.ts';
import { type SettingsDeclaration, settingType } from '../../lib/settings.ts';
import { type VersionedSettings } from '../../lib/kubernetes/release-settings.ts';

export const etcdFlags: VersionedSettings = {
  program: 'etcd',
  kind: 'flag',
  simulated: `bool auto-tls=false client-cert-auth=true experimental-initial-corrupt-check=true
bool force-new-cluster peer-auto-tls=false peer-client-cert-auth=true pre-vote
bool strict-reconfig-check version
duration experimental-watch-progress-notify-interval=5s
int election-timeout heartbeat-interval quota-backend-bytes snapshot-count
text advertise-client-urls cert-file data-dir initial-advertise-peer-urls initial-cluster
text initial-cluster-state initial-cluster-token key-file listen-client-urls listen-metrics-urls
text listen-peer-urls log-level=info logger=zap name peer-cert-file peer-key-file
text peer-trusted-ca-file trusted-ca-file`,
  notSimulated: `bool enable-grpc-gateway enable-log-rotation enable-pprof enable-v2
bool experimental-compact-hash-check-enabled experimental-enable-distributed-tracing
bool experimental-enable-lease-checkpoint experimental-enable-lease-checkpoint-persist
bool experimental-memory-mlock experimental-peer-skip-client-san-verification
bool experimental-stop-grpc-service-on-defrag experimental-txn-mode-write-with-shared-buffer
bool initial-election-tick-advance socket-reuse-address socket-reuse-port unsafe-no-fsync
duration backend-batch-interval experimental-compact-hash-check-time
duration experimental-compaction-sleep-interval experimental-corrupt-check-time
duration experimental-downgrade-check-time experimental-warning-apply-duration
duration experimental-warning-unary-request-duration grpc-keepalive-interval
duration grpc-keepalive-min-time grpc-keepalive-timeout raft-read-timeout raft-write-timeout
int auth-token-ttl backend-batch-limit bcrypt-cost
int experimental-bootstrap-defrag-threshold-megabytes experimental-compaction-batch-limit
int experimental-distributed-tracing-sampling-rate experimental-max-learners
int max-concurrent-streams max-request-bytes max-snapshots max-txn-ops max-wals proxy-dial-timeout
int proxy-failure-wait proxy-read-timeout proxy-refresh-interval proxy-write-timeout
int self-signed-cert-validity
text auth-token auto-compaction-mode auto-compaction-retention backend-bbolt-freelist-type
text cipher-suites client-cert-allowed-hostname client-cert-file client-crl-file client-key-file
text config-file cors discovery discovery-fallback discovery-proxy discovery-srv
text discovery-srv-name experimental-distributed-tracing-address
text experimental-distributed-tracing-instance-id experimental-distributed-tracing-service-name
text experimental-enable-v2v3 host-whitelist listen-client-http-urls log-outputs
text log-rotation-config-json metrics peer-cert-allowed-cn peer-cert-allowed-hostname
text peer-client-cert-file peer-client-key-file peer-crl-file proxy tls-max-version
text tls-min-version v2-deprecation wal-dir`,
  changes: [
    {
      since: 'etcdFeatureGates',
      simulated: `text feature-gates=InitialCorruptCheck=true log-format=json
duration watch-progress-notify-interval=5s`,
      notSimulated: `bool discovery-insecure-skip-tls-verify discovery-insecure-transport
bool enable-distributed-tracing memory-mlock peer-skip-client-san-verification
duration compact-hash-check-time compaction-sleep-interval corrupt-check-time discovery-dial-timeout
duration discovery-keepalive-time discovery-keepalive-timeout discovery-request-timeout
duration downgrade-check-time warning-apply-duration warning-unary-request-duration
int bootstrap-defrag-threshold-megabytes compaction-batch-limit distributed-tracing-sampling-rate
int max-learners snapshot-catchup-entries
text discovery-cacert discovery-cert discovery-endpoints discovery-key discovery-password
text discovery-token discovery-user distributed-tracing-address distributed-tracing-instance-id
text distributed-tracing-service-name`,
      removed: 'enable-v2 experimental-enable-v2v3 experimental-max-learners proxy*',
    },
    { since: 'etcdDropsExperimentalFlags', removed: 'discovery discovery-proxy experimental-*' },
  ],
};

/** Returns the flags by name, or an error message. */
export function parseEtcdFlags(
  args: readonly string[],
  declaration: SettingsDeclaration,
): ReadonlyMap<string, string> | string {
  const flags = new Map<string, string>();
  for (let i = 1; i < args.length; i++) {
    const arg = args[i] ?? '';
    const [, name = '', value] = /^--?([^=-][^=]*)(?:=(.*))?$/s.exec(arg) ?? [];
    if (name === '') return `'${arg}' is not a valid flag`;
    const type = settingType(declaration, name);
    if (type === undefined) return `flag provided but not defined: -${name}`;
    const text = value ?? (type === 'bool' ? 'true' : args[(i += 1)]);
    if (text === undefined) return `flag needs an argument: -${name}`;
    const quoted = JSON.stringify(text);
    if (flagValueError(type, text) !== undefined)
      return type === 'bool'
        ? `invalid boolean value ${quoted} for -${name}: parse error`
        : `invalid value ${quoted} for flag -${name}: parse error`;
    if (name === 'initial-cluster-state' && !/^(new|existing)$/.test(text))
      return `invalid value ${quoted} for flag -${name}: invalid value`;
    flags.set(name, type === 'bool' ? String(/^[1tT]/.test(text)) : text);
  }
  return flags;
}

export const etcdUsage = `Usage:

  etcd [flags]
    Run one member of an etcd cluster.

  etcd --version
    Print the version.

  etcd -h | --help
    Print this help.

  etcd --config-file
    Take all settings from a file, and none from flags or the environment.

  etcd gateway
    Forward TCP connections to the members.

  etcd grpc-proxy
    Forward gRPC requests to the members.
`;
