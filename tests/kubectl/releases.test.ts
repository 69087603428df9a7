/** Each difference in kubectl's behaviour, on the release before it and on its own. */
import { expect, test } from 'vitest';
import { type Difference, differences } from '../../src/lib/kubernetes/differences.ts';
import { minors } from '../../src/lib/kubernetes/releases.ts';
import { createCluster } from '../../src/library/index.ts';
import type { Cluster } from '../../src/library/kubarium.d.ts';

const objects = `
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: db}
spec:
  serviceName: db
  selector: {matchLabels: {app: db}}
  template:
    metadata: {labels: {app: db}}
    spec:
      containers:
      - {name: c, image: nginx, ports: [{name: web, containerPort: 80}], livenessProbe: {tcpSocket: {port: 80}}}
---
apiVersion: v1
kind: Service
metadata: {name: db}
spec: {ports: [{port: 80, appProtocol: http}], trafficDistribution: PreferClose}
`;

const setup = `kubectl apply -f db.yaml
kubectl create cronjob yearly --image=busybox --schedule=@yearly
kubectl run solo --image=nginx --overrides='{"spec":{"nodeName":"worker-1"}}'
kubectl wait --for=condition=Ready pod --all --timeout=2m`;

const clusters = new Map<string, Cluster>();

/** Runs a script in a release's world, in which `k` is kubectl, and returns all of its output. */
async function run(minor: string, script: string): Promise<string> {
  let cluster = clusters.get(minor);
  if (cluster === undefined) {
    cluster = await createCluster({ world: `three-nodes@${minor}` });
    await cluster.write('db.yaml', objects);
    await cluster.write(
      'policy',
      'apiVersion: kubectl.config.k8s.io/v1beta1\nkind: Preference\ncredentialPluginPolicy: DenyAll\n',
    );
    expect((await cluster.run(setup)).code).toBe(0);
    clusters.set(minor, cluster);
  }
  const { stdout, stderr } = await cluster.run(script.replaceAll(/\bk /g, 'kubectl '));
  return stdout + stderr;
}

const dry = '--dry-run=client';

type Row = readonly [Difference, script: string, before: RegExp, since: RegExp];

// prettier-ignore
const rows: readonly Row[] = [
  ['deleteNamesNamespace', `k delete pod solo ${dry}`, /deleted \(/, /deleted from default namespace \(/],
  ['deletePromptDefaultsToNo', 'echo n | k delete pod solo -i', /y\/n/, /y\/N/],
  ['generatedOmitsTimestamp', `k create deploy a --image=b ${dry} -o yaml | grep -c null`, /^2/, /^0/],
  ['configOmitsPreferences', 'k config view', /Config\npreferences/, /Config\nusers/],
  ['attachWarnsOfLogs', 'echo exit | k run a -i --rm --image=busybox', /deleted\nIf you/, /namespace\nAll commands/],
  ['debugLabelsNodePod', 'k debug node/worker-2 --image=busybox; k get pod --show-labels', /debugger.*<none>/, /managed-by=kubectl-debug/],
  ['describeNamesPorts', 'k describe pod db-0', /80\/TCP\n/, /80\/TCP \(web\)/],
  ['describeTrafficDistribution', 'k describe svc db', /Cluster\nEvents/, /Traffic Distribution: +PreferClose/],
  ['watchIgnoresNotFound', 'k get pod x -w --ignore-not-found', /NotFound/, /^$/],
  ['autoscaleTargetFlags', `k autoscale sts db --max=2 --cpu=5% ${dry} -o yaml`, /unknown flag/, /averageUtilization: 5/],
  ['apiResourcesPrintsObjects', 'k api-resources -o json', /not available\nkubarium: .*1\.34/, /"APIResourceList"/],
  ['autoscaleSetsNamespace', `k autoscale sts db --max=2 -n default ${dry} -o yaml`, /db\nspec/, /namespace: default/],
  ['describeEventFieldPath', 'k describe pod solo', /kubelet +Started/, /kubelet +spec.containers\{solo\}: /],
  ['describeOmitsTokens', 'k describe sa default', /Tokens:/, /pull secrets: +<none>\nEvents/],
  ['describeLowersAcronyms', 'k describe flowschema probes', /Resource UR Ls/, /Resource Ur Ls/],
  ['scaleReportsNotFound', 'k scale deploy x --replicas=1', /^error: no objects/, /^Error from server \(NotFound/],
  ['kyamlOutput', 'k get svc db -o kyaml', /allowed formats.*\nkubarium: .*1\.35/, /^---\n\{\n {2}apiVersion: "v1",/],
  ['kubercVariable', 'KUBERC=nosuch k get svc db', /^NAME/, /open nosuch: no such file/],
  ['kubercPluginPolicy', 'k get svc db -o name --kuberc=policy', /unknown field/, /^service\/db\n$/],
  ['setContextShorthand', 'k config set-context x -n a; k config get-contexts x', /unknown shorthand/, /x +a\n/],
  ['impersonatesUserExtra', 'k auth whoami --as=a --as-user-extra=t=1 --as-user-extra=t=2', /unknown flag/, /Extra: t +\[1 2\]/],
  ['applyPatchesLocally', `sed s/nginx/httpd/ db.yaml | k apply -f - ${dry} -o yaml`, /image: nginx/, /image: httpd/],
  ['containerErrorListsNames', 'k exec solo -c x -- ls', /BadRequest/, /^error: .* out of: solo/],
  ['describeAppProtocol', 'k describe svc db', /TCP\nEndpoints/, /AppProtocol: +http/],
  ['describeKeepsAcronyms', 'k describe flowschema probes', /Resource Ur Ls/, /Resource URLs/],
  ['describeOmitsEvents', 'k describe pod solo db-0 | grep -c ^Events', /^2/, /^0/],
  ['describeOmitsEvents', '(k describe pod sol; k describe pod sol --show-events) | grep -c ^Events', /^2/, /^1/],
  ['describeOmitsKubeProxy', 'k describe node worker-1', /Kube-Proxy/, /Kubelet Version.*\nPodCIDR/],
  ['describeTimeZone', 'k describe cronjob', /False\nSuccessful/, /Time Zone: +<unset>/],
  ['debugGeneralProfile', 'k debug db-0 --image=busybox; k get pod db-0 -o yaml', /legacy is deprecated/, /SYS_PTRACE/],
  ['detachKeys', 'k attach solo --detach-keys=ctrl-x', /unknown flag/, /is not simulated/],
  ['diffShowsSecrets', `k create secret generic s --from-literal=a=b ${dry} -o yaml | k diff -f - --show-secrets`, /unknown flag/, /a: Yg==/],
  ['drainErrorNotRepeated', `k drain worker-1 ${dry}`, /delete cannot delete/, /\ncannot delete Pods that/],
  ['labelReportsModified', `k label pod solo run- a=b ${dry}`, /unlabeled/, /modified/],
  ['logsFollowRetries', 'k run b --image=busybox --restart=Never -- echo hello; k logs -f b', /BadRequest/, /hello\n.*waiting to start/],
  ['runPrintsEarlierLogs', `k run c -i --image=busybox --restart=Never -- sh -c 'echo 1; sleep 9; echo 2'`, /^2\n/, /^1\n2\n/],
  ['scalePrintsNewReplicas', `k scale sts db --replicas=7 ${dry} -o jsonpath={.spec.replicas}`, /^1/, /^7/],
  ['undoWarnsAfterApply', 'k rollout undo sts db', /^error/, /^Warning: resource statefulsets\/db was previously/],
  ['waitForSeveral', 'k wait pod solo --for=condition=x --for=condition=Ready --timeout=1s', /condition met/, /^error: timed out/],
  ['describeProbeThresholds', 'k describe pod db-0', /#failure=3/, /failureThreshold=3/],
  ['describeStatefulSetPolicies', 'k describe sts', /<none>\nReplicas/, /Service Name: +db\n.*OrderedReady[^]*WhenScaled: +Retain/],
  ['execRefusesExtraArguments', 'k exec solo sh -- echo hello', /^hello/, /not supported anymore/],
  ['labelColumnsNeedTable', 'k get pod -L a -o custom-columns=A:.kind', /^A/, /cannot be used/],
  ['pluginsGetKubectlPath', `echo 'echo "[$KUBECTL_PATH]"' >kubectl-x; chmod +x kubectl-x; PATH=$PATH:$PWD k x`, /\[\]/, /bin\/kubectl\]/],
  ['generatorsRemoved', 'k run a --image=b --restart=never', /never\nSee/, /never, valid values are/],
  ['generatorsRemoved', `k run a --image=b --port=80 --expose ${dry}`, /^service.*\npod/, /^pod.*\nservice/],
];

test.each(rows)('%s: %s', async (difference, script, before, since) => {
  const minor = differences[difference];
  expect(await run(minors[minors.indexOf(minor) - 1] ?? '', script)).toMatch(before);
  expect(await run(minor, script)).toMatch(since);
});

test.each([
  [
    '1.33.1',
    /5\.6\.0[^]*WARNING: version difference between client \(1\.33\) and server \(1\.37\)/,
  ],
  ['1.34.3', /5\.7\.1[^]*Warning: version difference/],
  ['1.36.0', /5\.8\.1\nServer Version: v1\.37\.\d+\n$/],
])('kubectl %s compares its own version with a 1.37 server', async (version, expected) => {
  const script = `curl -sLo old https://dl.k8s.io/release/v${version}/bin/linux/amd64/kubectl; chmod +x old; ./old version`;
  expect(await run('1.37', script)).toMatch(expected);
});

test.each([
  ['1.35', 'k alpha kuberc'],
  ['1.37', 'k kuberc'],
])('%s: %s writes preferences that apply', async (minor, kuberc) => {
  expect(await run(minor, `echo y | ${kuberc} view`)).toContain(
    'Updated /home/learner/.kube/kuberc',
  );
  expect(await run(minor, 'echo n | k delete pod solo')).toContain('deletion is cancelled');
  const alias = `${kuberc} set --section aliases --name gs --command get --prependarg sts`;
  expect(await run(minor, `${alias} --option output=name; k gs`)).toContain('statefulset.apps/db');
  expect(await run(minor, alias)).toContain('alias "gs" already exists');
  expect(await run(minor, `${alias} --overwrite; k gs`)).toContain(
    minor === '1.35' ? 'READY' : 'apps/db',
  );
  expect(
    await run(minor, `${kuberc} set --section credentialplugin --command x --policy DenyAll`),
  ).toMatch(minor === '1.35' ? /unknown flag/ : /not simulated/);
  expect(await run(minor, `${kuberc} view; rm ~/.kube/kuberc`)).toMatch(
    /^aliases:\n- command: get\n/,
  );
});
