import { beforeAll, describe, expect, test, vi } from 'vitest';
import { diagnose } from '../diagnose.ts';
import type { Cause, RootCause } from '../diagnosis.ts';
import { observedPlayer } from '../testing.ts';

vi.setConfig({ testTimeout: 60_000, hookTimeout: 120_000 });

/** In a row's commands, `k` is kubectl in the row's own namespace. */
type Row = readonly [cause: Partial<Cause>, plant: string, revealed: string, repair: string];

const apply = (apiVersion: string, kind: string, spec: string, name = 'web'): string =>
  `echo '{apiVersion: ${apiVersion}, kind: ${kind}, metadata: {name: ${name}}, spec: {${spec}}}' | k apply -f -`;
const web = (container = '', pod = '', kind = 'Deployment'): string =>
  apply(
    'apps/v1',
    kind,
    `selector: {matchLabels: {app: web}}, template: {metadata: {labels: {app: web}}, spec: {terminationGracePeriodSeconds: 1, containers: [{name: web, image: "nginx:1.27", ${container}}], ${pod}}}`,
  );
const claim = (storageClass: string): string =>
  apply(
    'v1',
    'PersistentVolumeClaim',
    `storageClassName: "${storageClass}", accessModes: [ReadWriteOnce], resources: {requests: {storage: 2Gi}}`,
  );
const volume = (name: string, size = '2Gi'): string =>
  apply(
    'v1',
    'PersistentVolume',
    `storageClassName: "${name}", accessModes: [ReadWriteOnce], capacity: {storage: ${size}}, hostPath: {path: /srv}`,
    name,
  );
const job = (containers: string): string =>
  apply(
    'batch/v1',
    'Job',
    `backoffLimit: 0, template: {spec: {restartPolicy: Never, containers: [${containers}]}}`,
  );
const tolerating = (rest: string): string =>
  web(
    '',
    `nodeSelector: {kubernetes.io/hostname: control-plane}, tolerations: [{key: node-role.kubernetes.io/${rest}}]`,
  );
const usesClaim = 'volumes: [{name: v, persistentVolumeClaim: {claimName: web}}]';
const fixImage = 'k set image pod/web web=nginx:1.27';
const onWorker = 'nodeSelector: {kubernetes.io/hostname: worker-2}';

const areas: Readonly<Record<string, readonly Row[]>> = {
  resources: [
    [
      { is: 'memoryLimitUnit', limit: '128m' },
      web('resources: {limits: {memory: 128m}}'),
      'OOM-killed',
      web(),
    ],
    [
      { is: 'memoryLimitUnit', limit: '128' },
      web('}, {name: db, image: redis, resources: {limits: {memory: 128}}'),
      'OOM',
      web(),
    ],
    [
      { is: 'memoryVolumeFillsLimit', limit: '50Mi' },
      web(
        'command: [sh, -c, "dd if=/dev/zero of=/v/file bs=1M count=49; sleep 999"], volumeMounts: [{name: v, mountPath: /v}], resources: {limits: {memory: 50Mi}}',
        'volumes: [{name: v, emptyDir: {medium: Memory}}]',
      ),
      'OOM',
      web(),
    ],
    [
      { is: 'probeThrottled', probe: 'readinessProbe', limit: '10m' },
      web(
        '}, {name: app, image: tomcat, resources: {limits: {cpu: 10m}}, readinessProbe: {tcpSocket: {port: 8080}}',
      ),
      'refused',
      web(),
    ],
    [
      { is: 'probePortClosed', wanted: '81' },
      web(
        '}, {name: app, image: tomcat, resources: {limits: {cpu: 10m}}, readinessProbe: {tcpSocket: {port: 81}}',
      ),
      'refused',
      web(),
    ],
  ],
  images: [
    [{ is: 'imageUnknown', near: 'nginx' }, 'k run web --image=ngnix', 'does not exist', fixImage],
    [{ is: 'imageTagUnknown', tag: '77' }, 'k run web --image=nginx:77', 'not found', fixImage],
    [
      { is: 'imageTagUnknown', near: 'nginx:1.27' },
      'k run web --image=nginx:v1.27',
      'Failed to pull',
      fixImage,
    ],
    [
      { is: 'imageTagUnknown', near: 'nginx:latest' },
      'k run web --image=nginx:lastest',
      'not found',
      fixImage,
    ],
    [{ is: 'imageNotSimulated' }, 'k run web --image=solr', 'Kubarium', 'standin solr'],
    [
      { is: 'addonReleaseNotSimulated', addon: 'MetalLB' },
      'k run web --image=metallb/speaker:v0.9.3',
      'Kubarium',
      fixImage,
    ],
    [
      { is: 'imageNeverPulled' },
      'k run web --image=mine --image-pull-policy=Never',
      'NeverPull',
      'standin mine',
    ],
    [
      { is: 'imageNotPushed', remedy: 'login' },
      'mkdir app; printf "FROM nginx:1.27\\nENV A=b" > app/Dockerfile; docker build -t jane/shop:v1 app; k run web --image=jane/shop:v1',
      'Failed to pull',
      'docker login -u jane -p x; docker push jane/shop:v1',
    ],
    [
      { is: 'statefulPodOutdated' },
      `${web('command: [no-such]', '', 'StatefulSet')}; sleep 2; ${web('', '', 'StatefulSet')}`,
      'no-such',
      'k delete pod web-0',
    ],
  ],
  containers: [
    [
      { is: 'programFails', code: '1' },
      `k create cm c --from-literal=A=false; ${web('envFrom: [{configMapRef: {name: c}}], command: [sh, -c, "$A && sleep 999"]')}`,
      'Exit Code',
      `k patch cm c -p '{"data":{"A":"true"}}'`,
    ],
    [
      { is: 'executableNotFound', executable: 'ngnix' },
      web('command: [ngnix]'),
      'not found',
      web(),
    ],
    ...(
      [
        ['', 'command: [sh, -c, "useradd jane && nginx"]', 'useradd'],
        ['', 'command: [curl, -sf, "https://wttr.in/x"]', 'not built in'],
        ['command', 'command: [/usr/sbin/useradd]', 'useradd'],
        ['readinessProbe', 'readinessProbe: {exec: {command: [service, nginx]}}', 'Kubarium'],
        ['postStart', 'lifecycle: {postStart: {exec: {command: [useradd, jane]}}}', 'PostStart'],
      ] as const
    ).map(([field, spec, text]): Row => [{ is: 'limitOfKubarium', field }, web(spec), text, web()]),
    [
      { is: 'programFails', line: 'cat: /a: No such file or directory' },
      web('command: [sh, -c, "useradd jane; cat /a"]'),
      'No such file',
      web(),
    ],
    [{ is: 'programEnds' }, 'k run web --image=busybox', 'Completed', fixImage],
    [
      { is: 'programFails', line: 'error: ***' },
      `k create secret generic s --from-literal=P=tulip; ${web('envFrom: [{secretRef: {name: s}}], command: [sh, -c, "echo error: $P; echo bye; exit 3"]')}`,
      'error',
      web(),
    ],
    [
      { is: 'containersSharePort', port: '80' },
      web('}, {name: admin, image: "nginx:1.27"'),
      'in use',
      web(),
    ],
    [
      { is: 'memoryLimitExceeded', limit: '50Mi' },
      web(
        '}, {name: big, image: polinux/stress, command: [stress, --vm, "1"], resources: {limits: {memory: 50Mi}}',
      ),
      'OOMKilled',
      web(),
    ],
    [
      { is: 'capabilityUnknown', near: 'NET_ADMIN' },
      web('securityContext: {capabilities: {add: [chown, NET-ADMIN]}}'),
      'NET-ADMIN',
      web(),
    ],
    [{ is: 'rootNotAllowed' }, web('securityContext: {runAsNonRoot: true}'), 'runAsNonRoot', web()],
    [
      { is: 'probePortClosed', wanted: '81', found: '80' },
      web('readinessProbe: {httpGet: {port: 81}}'),
      'refused',
      web(),
    ],
    [
      { is: 'probeGetsError', status: '404' },
      web('readinessProbe: {httpGet: {port: 80, path: /up}}'),
      '404',
      web(),
    ],
    [
      { is: 'probeFails', message: 'fine', isOutput: true },
      web('readinessProbe: {exec: {command: [sh, -c, "echo fine; false"]}}'),
      'probe failed',
      web(),
    ],
    [
      { is: 'probeTooEarly' },
      web('command: [sleep, "999"], livenessProbe: {httpGet: {port: 80}, initialDelaySeconds: 35}'),
      'Liveness',
      web(),
    ],
    [
      { is: 'initWaitsForService', name: 'db' },
      web(
        '',
        'initContainers: [{name: wait, image: busybox, command: [sh, -c, "until nslookup db; do sleep 2; done"]}]',
      ),
      "can't find",
      'k expose deploy web --name=db --port=80',
    ],
    [
      { is: 'jobFailed' },
      job('{name: a, image: busybox, command: ["false"]}'),
      'BackoffLimit',
      'k delete job web',
    ],
    [
      { is: 'jobKeptRunning', container: 'b' },
      job('{name: a, image: busybox}, {name: b, image: "nginx:1.27"}'),
      'Completed',
      'k delete job web',
    ],
  ],
  configuration: [
    [
      { is: 'requiredObjectMissing', near: 'colors' },
      `k create cm colors; ${web('envFrom: [{configMapRef: {name: colours}}]')}`,
      'colors',
      'k create cm colours',
    ],
    [
      { is: 'requiredObjectMissing', elsewhere: 'default' },
      `kubectl create secret generic key; ${web('volumeMounts: [{name: v, mountPath: /v}]', 'volumes: [{name: v, secret: {secretName: key}}]')}`,
      'default',
      'k create secret generic key',
    ],
    [
      { is: 'requiredKeyMissing', found: 'one' },
      `k create cm c --from-literal=one=1; ${web('env: [{name: A, valueFrom: {configMapKeyRef: {name: c, key: b}}}]')}`,
      'one',
      `k patch cm c -p '{"data":{"b":"2"}}'`,
    ],
    [
      { is: 'configurationOutdated', via: 'env' },
      `k create cm c --from-literal=A=old; ${web('envFrom: [{configMapRef: {name: c}}]')}; k rollout status deploy web; k patch cm c -p '{"data":{"A":"new"}}'`,
      'old',
      'k rollout restart deploy web',
    ],
    [
      { is: 'secretEndsWithNewline' },
      `echo x > P; k create secret generic s --from-file=P; ${web('envFrom: [{secretRef: {name: s}}]')}`,
      '\\n',
      web(),
    ],
    [
      { is: 'claimClassUnknown' },
      `${claim('fast')}; ${web('', usesClaim)}`,
      'fast',
      volume('fast'),
    ],
    [
      { is: 'claimVolumeReleased' },
      `${volume('old')}; ${claim('old')}; sleep 20; k delete pvc web; ${claim('old')}`,
      'Released',
      `k patch pv old -p '{"spec":{"claimRef":null}}'`,
    ],
    [
      { is: 'dataOutsideVolume', dataPath: '/data' },
      `${volume('db')}; ${claim('db')}; ${web('}, {name: db, image: "redis:7", volumeMounts: [{name: v, mountPath: /db}]', usesClaim)}`,
      '/db',
      web(),
    ],
    [{ is: 'claimWithoutClass' }, claim(''), 'no storage class', 'k delete pvc web'],
  ],
  placement: [
    [{ is: 'schedulerNameUnserved' }, web('', 'schedulerName: mine'), 'mine', web()],
    [
      { is: 'claimDiffersFromVolume', found: '1Gi' },
      `${volume('small', '1Gi')}; ${claim('small')}`,
      '1Gi',
      volume('small'),
    ],
    [
      { is: 'noNodeHasLabels', wanted: 'disk=ssd' },
      web('', 'nodeSelector: {disk: ssd}'),
      'LABELS',
      'k label node worker-1 disk=ssd',
    ],
    [
      { is: 'requestTooLarge', wanted: '64' },
      web('resources: {requests: {cpu: 64}}'),
      'Insufficient cpu',
      web(),
    ],
    [
      { is: 'taintNotTolerated', nodes: 'control-plane' },
      web('', 'nodeSelector: {kubernetes.io/hostname: control-plane}'),
      'NoSchedule',
      web(),
    ],
    [{ is: 'tolerationDiffers', field: 'key' }, tolerating('controlplane'), 'NoSchedule', web()],
    [
      { is: 'tolerationDiffers', field: 'value' },
      tolerating('control-plane, value: data'),
      'NoSchedule',
      web(),
    ],
    [
      { is: 'tolerationDiffers', field: 'effect' },
      tolerating('control-plane, effect: NoExecute'),
      'NoSchedule',
      web(),
    ],
    [{ is: 'schedulingGated' }, web('', 'schedulingGates: [{name: later}]'), 'later', web()],
    [
      { is: 'budgetBlocksDrain' },
      `${web('', onWorker)}; k create pdb web --selector=app=web --min-available=1; sleep 1`,
      'Allowed disruptions',
      `k patch pdb web -p '{"spec":{"minAvailable":0}}'`,
    ],
    [
      { is: 'suitableNodesCordoned' },
      `k cordon worker-2; ${web('', onWorker)}`,
      'SchedulingDisabled',
      'k uncordon worker-2',
    ],
    [
      { is: 'quotaExceeded', hard: '0' },
      'k create quota q --hard=pods=0; sleep 1; k create job web --image=busybox',
      'pods',
      `k patch quota q -p '{"spec":{"hard":{"pods":"5"}}}'`,
    ],
    [
      { is: 'quotaNeedsResources' },
      `k create quota q --hard=limits.cpu=1; sleep 1; ${web()}`,
      'must specify',
      'k delete quota q',
    ],
    [
      { is: 'admissionRefuses', by: 'LimitRange' },
      `${apply('v1', 'LimitRange', 'limits: [{type: Container, max: {cpu: 100m}}]')}; ${web('resources: {limits: {cpu: 200m}}')}`,
      'maximum cpu',
      'k delete limits web',
    ],
    [
      { is: 'podSecurityRefuses' },
      `k label ns $ns pod-security.kubernetes.io/enforce=baseline; ${web('', 'hostPID: true')}`,
      'violates',
      web(),
    ],
    [
      { is: 'requiredObjectMissing', kind: 'ServiceAccount' },
      web('', 'serviceAccountName: robot'),
      'default',
      'k create sa robot',
    ],
    [
      { is: 'rolloutPaused' },
      `${web()}; k rollout pause deploy web; k set env deploy web A=b`,
      'true',
      'k rollout resume deploy web',
    ],
    [
      { is: 'autoscalerWithoutMetrics' },
      `${web()}; k autoscale deploy web --max=2`,
      'metrics',
      'k delete hpa web',
    ],
  ],
};

describe.each(Object.entries(areas))('%s', (_, rows) => {
  const { player, world } = observedPlayer();
  const run = (at: number, line: string): string =>
    player.command('console', `ns=row-${at}; ${line.replaceAll(/\bk /g, 'kubectl -n $ns ')}`);
  const inRow = (all: readonly RootCause[], at: number): RootCause[] =>
    all.filter(({ chain }) => chain[0]?.namespace === `row-${at}`);
  let planted: readonly RootCause[] = [];

  beforeAll(async () => {
    for (const [at, [, plant]] of rows.entries()) run(at, `k create ns $ns; sleep 0.2; ${plant}`);
    player.advance(90_000);
    planted = await diagnose(world);
  });

  test.each(rows.map((row, at) => [row[0].is, row, at] as const))(
    '%s',
    async (is, [cause, , revealed, repair], at) => {
      const found = inRow(planted, at);
      expect(found.map((one) => one.cause)).toContainEqual(expect.objectContaining(cause));
      // A failed Job also names the failure of its Pod.
      expect(found).toHaveLength(is === 'jobFailed' ? 2 : 1);
      expect(run(at, found.find((one) => one.cause.is === is)?.command ?? '')).toContain(revealed);
      run(at, `${repair}; sleep 0.3`);
      expect(inRow(await diagnose(world), at)).toEqual([]);
    },
  );
});

test('a failed one-off command may be intended, unlike one that cannot start', async () => {
  const { player, world } = observedPlayer('nodes-1');
  for (const name of ['false', 'no-such'])
    player.command('console', `kubectl run ${name} --image=busybox --restart=Never -- ${name}`);
  player.advance(20_000);
  expect(await diagnose(world)).toMatchObject([
    { cause: { is: 'executableNotFound' }, mayBeIntended: false },
    { cause: { is: 'programFails' }, mayBeIntended: true },
  ]);
});

test('explains why an NFS volume is not mounted, also for the claim of its provisioner', async () => {
  const { player, world } = observedPlayer('three-nodes@1.37');
  const deploy =
    'https://raw.githubusercontent.com/kubernetes-sigs/nfs-subdir-external-provisioner/master/deploy';
  const mounting = (name: string, node: string, source: string): string =>
    apply(
      'v1',
      'Pod',
      `nodeName: ${node}, containers: [{name: c, image: nginx, volumeMounts: [{name: v, mountPath: /v}]}], volumes: [{name: v, ${source}}]`,
      name,
    );
  for (const line of [
    `ssh worker-2 'apt-get install -y nfs-kernel-server; exportfs :/tmp'`,
    mounting('bare', 'worker-1', 'nfs: {server: worker-2, path: /tmp}'),
    mounting('denied', 'worker-2', 'nfs: {server: worker-2, path: /etc}'),
    mounting('missing', 'worker-2', 'nfs: {server: worker-2, path: /tmp/a}'),
    mounting('refused', 'worker-2', 'nfs: {server: worker-1, path: /tmp}'),
    apply(
      'v1',
      'PersistentVolume',
      'storageClassName: a, accessModes: [ReadWriteOnce], capacity: {storage: 2Gi}, mountOptions: [fast], nfs: {server: worker-2, path: /tmp}',
    ),
    claim('a'),
    mounting('options', 'worker-2', 'persistentVolumeClaim: {claimName: web}'),
    `k cordon worker-1; for file in rbac deployment class test-claim; do k apply -f ${deploy}/$file.yaml; done; k uncordon worker-1`,
  ])
    player.command('console', line.replaceAll(/\bk /g, 'kubectl '));
  player.advance(150_000);
  const found = await diagnose(world);
  expect(
    Object.fromEntries(found.map(({ chain, cause }) => [chain[0]?.name, cause])),
  ).toMatchObject({
    bare: { is: 'nfsClientMissing', node: 'worker-1' },
    denied: { is: 'nfsAccessDenied', path: '/etc' },
    missing: { is: 'nfsDirectoryMissing', path: '/tmp/a' },
    refused: { is: 'nfsServerRefuses', server: 'worker-1' },
    options: { is: 'nfsOptionInvalid', options: 'fast' },
    'test-claim': { is: 'nfsServerUnreachable', server: '10.3.243.101' },
  });
});

test('names the image of a volume that cannot be pulled', async () => {
  const { player, world } = observedPlayer('nodes-1@1.37');
  const plant = web(
    'volumeMounts: [{name: v, mountPath: /v}]',
    'volumes: [{name: v, image: {reference: "busybox:77"}}]',
  );
  player.command('console', plant.replace('| k ', '| kubectl '));
  player.advance(60_000);
  expect(await diagnose(world)).toMatchObject([
    { cause: { is: 'imageTagUnknown', image: 'busybox', tag: '77' } },
  ]);
});

test('a crash with cached settings is outdated, unlike one with the new settings', async () => {
  const { player, world } = observedPlayer('nodes-1');
  const plant = web('envFrom: [{configMapRef: {name: c}}], command: [sh, -c, "exit $A"]');
  const line = `k create cm c --from-literal=A=3; ${plant}; sleep 20; k patch cm c -p '{"data":{"A":"4"}}'`;
  player.command('console', line.replaceAll(/\bk /g, 'kubectl '));
  player.advance(40_000);
  expect(await diagnose(world)).toEqual([]);
  player.advance(150_000);
  expect(await diagnose(world)).toMatchObject([{ cause: { is: 'programFails', code: '4' } }]);
});

test('is silent while healthy workloads and add-ons start', async () => {
  const { player, world } = observedPlayer();
  const github = 'https://raw.githubusercontent.com';
  for (const command of [
    `apply -f ${github}/kubernetes/ingress-nginx/main/deploy/static/provider/baremetal/deploy.yaml`,
    `apply -f ${github}/metallb/metallb/v0.14.9/config/manifests/metallb-native.yaml`,
    'apply -f https://github.com/kubernetes-sigs/metrics-server/releases/latest/download/components.yaml',
    'create deployment web --image=nginx',
    'create pdb web --selector=app=web --min-available=1',
    `run ring --image=cassandra --override-type=strategic --overrides='{"spec":{"containers":[{"name":"ring","readinessProbe":{"tcpSocket":{"port":9042},"periodSeconds":2}}]}}'`,
    'create job once --image=busybox -- true',
  ])
    expect(player.command('console', `kubectl ${command}`)).toContain('created');
  for (let second = 0; second < 90; second++) {
    player.advance(1_000);
    expect(await diagnose(world)).toEqual([]);
  }
});

test('the offered command binds a claim that waits for a default StorageClass', async () => {
  const { player, world } = observedPlayer('nodes-1');
  player.command('console', 'kubectl apply -f https://k8s.io/examples/application/web/web.yaml');
  player.advance(20_000);
  const [found] = await diagnose(world);
  expect(found?.cause.is).toBe('claimWithoutClass');
  player.command('console', found?.workaround ?? '');
  player.advance(60_000);
  expect(player.command('console', 'kubectl get statefulset web')).toContain('2/2');
});
