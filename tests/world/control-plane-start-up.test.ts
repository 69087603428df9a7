/** Invalid settings of control plane components, with the errors of the real programs of 1.33. */
import { expect, it } from 'vitest';
import { kinds } from '../../src/api/kinds/index.ts';
import { kubeApiserver } from '../../src/k8s/apiserver/server.ts';
import { startRig } from '../../src/k8s/apiserver/testing.ts';
import { kubeScheduler } from '../../src/k8s/scheduler/kube-scheduler.ts';

const rig = startRig({ isCold: true });

/** Starts a program with a file at /f, and returns what it logs. */
function logOf(isScheduler: boolean, flags: string, file: string): string {
  let log = '';
  const program = isScheduler ? kubeScheduler : kubeApiserver(kinds);
  const required = isScheduler
    ? []
    : ['--etcd-servers=http://etcd:1', '--service-account-issuer=a'];
  rig.machine.files.write('/f', file);
  rig.machine.spawn({
    program,
    args: [program.name, ...required, ...flags.split(' ')],
    stdout: { write: (text) => Boolean((log += text)), end: () => undefined },
  });
  rig.run(1);
  return log.replaceAll('\\"', '"');
}

it.each([
  ['--service-cluster-ip-range=10.0.0.0/33', 'service-cluster-ip-range[0] is not a valid cidr'],
  ['--service-cluster-ip-range=10.96.0.0/30', 'must be at least 8 IP addresses'],
  ['--service-node-port-range=5-1', 'end port cannot be less than start port: 5-1'],
  ['--service-node-port-range=1-70000', 'the port range cannot be greater than 65535: 1-70000'],
  ['--kubernetes-service-node-port=80', "range 30000-32767 doesn't contain 80"],
  ['--authorization-mode=RBAC,RBAC', '["RBAC" "RBAC"] has mode specified more than once'],
  ['--authorization-mode=rbac', 'authorization-mode "rbac" is not a valid mode'],
  ['--authorization-mode=RBAC --authorization-config=/f', '--authorization-config can not be'],
  ['--tls-min-version=1.2', 'unknown tls version "1.2"'],
  ['--tls-cipher-suites=TLS_AES_128_GCM_SHA256,FOO', 'Cipher suite FOO not supported'],
  ['--audit-log-path=- --audit-log-format=x', 'invalid audit log format x'],
  ['--runtime-config=foo/v1=true', 'unknown api groups foo'],
  ['--runtime-config=batch/v1=x', 'invalid value of batch/v1: x'],
  ['--enable-admission-plugins=PersistentVolumeLabel', 'plugin "PersistentVolumeLabel" is unknown'],
  [
    '--enable-admission-plugins=Priority --disable-admission-plugins=Priority',
    '[Priority] in enable',
  ],
  ['--enable-admission-plugins=ImagePolicyWebhook', '"ImagePolicyWebhook": no config specified'],
  ['--client-ca-file=/f', 'data does not contain any valid RSA or ECDSA certificates'],
])('kube-apiserver refuses %s', (flags, error) => {
  expect(logOf(false, flags, '')).toContain(error);
});

const policy = 'apiVersion: audit.k8s.io/v1, kind: Policy, rules:';
const encryption =
  'apiVersion: apiserver.config.k8s.io/v1, kind: EncryptionConfiguration, resources:';

it.each([
  [
    'audit-policy-file',
    `${policy} [{level: metadata}]`,
    'rules[0].level: Unsupported value: "metadata"',
  ],
  [
    'audit-policy-file',
    `${policy} [{level: None, omitStages: [x]}]`,
    'rules[0].omitStages[0]: Invalid',
  ],
  [
    'encryption-provider-config',
    `${encryption} [{resources: [secrets], providers: [{aes: {}}]}]`,
    'unknown field "resources[0].providers[0].aes"',
  ],
  [
    'encryption-provider-config',
    `${encryption} [{resources: [secrets], providers: [{kms: {}}]}]`,
    'Kubarium does not simulate the setting kms',
  ],
  [
    'authorization-config',
    'apiVersion: v1, kind: Config',
    'no kind "Config" is registered for version "v1"',
  ],
  [
    'authorization-config',
    'apiVersion: apiserver.config.k8s.io/v1, kind: AuthorizationConfiguration, authorizers: [{type: Webhook}]',
    'Kubarium does not simulate the setting authorization-mode=Webhook',
  ],
])('kube-apiserver checks --%s: {%s}', (flag, file, message) => {
  expect(logOf(false, `--${flag}=/f`, `{${file}}`)).toContain(message);
});

it.each([
  ['foo: 1', 'strict decoding error: unknown field "foo"'],
  ['percentageOfNodesToScore: 200', 'Invalid value: 200: not in valid range [0-100]'],
  ['profiles: [{plugins: {score: {enabled: [{name: Foo}]}}}]', 'ScorePlugin "Foo" does not exist'],
  [
    'profiles: [{plugins: {score: {enabled: [{name: NodeName}]}}}]',
    'does not extend ScorePlugin plugin',
  ],
  ['profiles: []', 'no configuration has been provided'],
])('kube-scheduler refuses a configuration with %s', (fields, error) => {
  const file = `{apiVersion: kubescheduler.config.k8s.io/v1, kind: KubeSchedulerConfiguration, ${fields}}`;
  expect(logOf(true, '--config=/f --kubeconfig=/ignored', file)).toContain(error);
});

it('kube-scheduler refuses a lease that is shorter than its renew deadline', () => {
  expect(logOf(true, '--leader-elect-lease-duration=5s', '')).toContain(
    'leaseDuration must be greater than renewDeadline',
  );
});
