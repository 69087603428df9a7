/** Runs each difference of the scheduler, controllers, kubelet and kube-proxy before and in its release. */
import { expect, it } from 'vitest';
import { type Difference, differences } from '../../src/lib/kubernetes/differences.ts';
import { minors } from '../../src/lib/kubernetes/releases.ts';
import { Player } from '../../src/session/player.ts';

const create = (apiVersion: string, kind: string, spec: string): string =>
  `printf '%s\\n' --- '{apiVersion: ${apiVersion}, kind: ${kind}, metadata: {name: x}, spec: {${spec}}}' | kubectl create -f -`;
const box = (name: string, script = 'sleep 999', more = ''): string =>
  `{name: ${name}, image: "busybox:1.36", command: [sh, -c, "${script}"], ${more}}`;
const stress = (name: string, more = ''): string =>
  `{name: ${name}, image: polinux/stress, command: [stress, --vm, "1", --vm-bytes, 60M, --vm-hang, "1"], ${more}}`;
const pod = (spec = '', containers = box('c')): string =>
  `${create('v1', 'Pod', `terminationGracePeriodSeconds: 1, containers: [${containers}], ${spec}`)}; sleep 12`;
const workload = (kind: string, spec: string, podSpec = ''): string =>
  `${create('apps/v1', kind, `selector: {matchLabels: {a: b}}, template: {metadata: {labels: {a: b}}, spec: {containers: [${box('c')}], ${podSpec}}}, ${spec}`)}; sleep 12`;
const autoscaler = (spec: string): string =>
  create(
    'autoscaling/v2',
    'HorizontalPodAutoscaler',
    `maxReplicas: 3, scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: x}, ${spec}`,
  );
const get = (kind: string, path: string): string => `kubectl get ${kind} x -o jsonpath='<${path}>'`;
const resize = (spec: string): string =>
  `kubectl patch pod x --subresource resize -p 'spec: {${spec}}'; sleep 3`;
const memory = (limit: string): string =>
  `resources: {requests: {memory: 10Mi}, limits: {memory: ${limit}}}`;
const rule = (action: string): string =>
  `restartPolicy: Never, restartPolicyRules: [{action: ${action}, exitCodes: {operator: In, values: [42]}}]`;
const proxyIn = (mode: string): string =>
  `kubectl -n kube-system get cm kube-proxy -o yaml | sed 's/ mode: .*/ mode: "${mode}"/' | kubectl replace -f -; ` +
  'kubectl -n kube-system delete pod -l k8s-app=kube-proxy; sleep 5; kubectl -n kube-system logs ds/kube-proxy';

const events = 'kubectl events';
const unplaced = [pod('nodeSelector: {a: b}'), events];
const mount = 'volumeMounts: [{name: v, mountPath: /v}]';
const failOnce = 'test -e /v/a && exit 3; touch /v/a; exit 42';
const lowered = [
  pod('', stress('c', memory('200Mi'))),
  resize(`containers: [{name: c, ${memory('100Mi')}}]`),
];
const memoryMax = 'kubectl exec x -c c -- cat /sys/fs/cgroup/memory.max';
const zone =
  'kubectl label node worker-1 topology.kubernetes.io/zone=a; kubectl label node worker-2 topology.kubernetes.io/zone=b';
const spreadService = (distribution: string): string[] => [
  zone,
  workload('DaemonSet', ''),
  create(
    'v1',
    'Service',
    `selector: {a: b}, ports: [{port: 80}], trafficDistribution: ${distribution}`,
  ),
  'sleep 3; echo "<$(ssh worker-1 iptables-save | grep -c "$NS/x ->")>"',
];

/** A difference, commands, and what they print only from its release on. */
const cases: readonly (readonly [Difference, readonly string[], string | RegExp])[] = [
  ['schedulerHidesTaints', unplaced, 'untolerated taint(s), 2'],
  [
    'claimsPostFilter',
    [pod('volumes: [{name: v, persistentVolumeClaim: {claimName: a}}]'), events],
    'not found. not found',
  ],
  ['quietClaimsPostFilter', unplaced, 'selector. preemption: '],
  ['eventsOmitContainerName', [pod(), events], /Container created.*Container started/s],
  [
    'imageAccessInEvent',
    [pod('', `${box('c')}, ${box('d')}`), events],
    'and can be accessed by the pod',
  ],
  ['podTopologyLabels', [zone, pod(), get('pod', '{.metadata.labels}')], 'io/zone":'],
  [
    'PodObservedGenerationTracking',
    [pod(), get('pod', '{.status.observedGeneration}{.status.conditions[0].observedGeneration}')],
    '<11>',
  ],
  [
    'PodLevelResources',
    [
      pod('resources: {limits: {cpu: 1, memory: 200Mi}}'),
      get('pod', '{.spec.resources.requests.cpu} {.status.qosClass}'),
    ],
    '<1 Guaranteed>',
  ],
  ['PodLevelResources', [pod('resources: {requests: {cpu: 64}}'), events], '2 Insufficient cpu'],
  [
    'PodLevelResources',
    [pod(memory('100Mi'), `${stress('c')}, ${stress('d')}`), get('pod', '{..reason}')],
    'OOMKilled',
  ],
  [
    'PodLevelResources',
    ['kubectl create quota q --hard=limits.memory=1Gi; sleep 2', pod(memory('2Gi'))],
    'requested: limits.memory=2Gi',
  ],
  [
    'PodLevelResources',
    [pod(memory('20Mi'), box('c', 'true', memory('1Gi')))],
    'less than or equal to pod limits of 20Mi',
  ],
  ['describeNodeCountsPodResources', [pod(memory('123Mi')), 'kubectl describe nodes'], '123Mi'],
  [
    'emptyPodResourcesIgnored',
    [pod('resources: {}', box('c', 'true', memory('1Gi'))), get('pod', '{.status.qosClass}')],
    'Burstable',
  ],
  [
    'InPlacePodLevelResourcesVerticalScaling',
    [
      pod(memory('50Mi')),
      resize(memory('100Mi')),
      get('pod', '{.status.resources.limits.memory}'),
      memoryMax,
    ],
    /<100Mi>\s*104857600/,
  ],
  [
    'resizeLowersMemory',
    [
      ...lowered,
      resize(`containers: [{name: c, ${memory('20Mi')}}]`),
      get(
        'pod',
        '{.status.conditions[*].message} {.status.containerStatuses[0].resources.limits.memory}',
      ),
    ],
    /below current usage.* 100Mi>/,
  ],
  [
    'resizeCompletedEvent',
    [...lowered, events],
    'Pod resize completed: {"containers":[{"name":"c","resources":{"limits":{"memory":"100Mi"}',
  ],
  ['resizeProgressEvents', [...lowered, events], /ResizeStarted.*"generation":2/],
  [
    'resizeAdmission',
    [
      pod('', box('c', undefined, memory('1Gi'))),
      resize('containers: [{name: c, resources: {requests: {cpu: 64}}}]'),
    ],
    'cpu, requested: 64000, allocatable: 2000',
  ],
  ...(['sidecarResize', 'initContainerResize'] as const).map(
    (difference) =>
      [
        difference,
        [
          pod(
            `initContainers: [${box('c', undefined, `${memory('50Mi')}, ${difference === 'sidecarResize' ? 'restartPolicy: Always' : ''}`)}]`,
            box('d'),
          ),
          resize(`initContainers: [{name: c, ${memory('100Mi')}}]`),
          memoryMax,
        ],
        '104857600',
      ] as const,
  ),
  [
    'dropsContainerRestartPolicy',
    [pod('', box('c', 'true', 'restartPolicy: Never')), get('pod', '{..restartPolicy}')],
    /needs Kubernetes 1.35.*<Always>/s,
  ],
  [
    'ContainerRestartRules',
    [pod('', box('c', 'true', 'restartPolicy: Never')), get('pod', '{.status.phase}')],
    '<Succeeded>',
  ],
  [
    'ContainerRestartRules',
    [
      pod(`initContainers: [${box('i', 'false', 'restartPolicy: Never')}]`),
      get('pod', '{.status.phase}'),
    ],
    '<Failed>',
  ],
  [
    'ContainerRestartRules',
    [
      pod(
        'restartPolicy: Never, volumes: [{name: v}]',
        box('c', failOnce, `${mount}, ${rule('Restart')}`),
      ),
      get('pod', '{.status.phase} {..restartCount}'),
    ],
    '<Failed 1>',
  ],
  [
    'restartAllContainers',
    [
      pod(
        `restartPolicy: Never, volumes: [{name: v}], initContainers: [${box('i', 'true')}]`,
        `${box('c')}, ${box('d', failOnce, `${mount}, ${rule('RestartAllContainers')}`)}`,
      ),
      get('pod', '{.status.phase} {..restartCount}'),
    ],
    '<Running 1 1 1>',
  ],
  [
    'ImageVolume',
    [
      pod(
        'volumes: [{name: v, image: {reference: "nginx:1.27"}}]',
        box('c', 'ls /v/etc/nginx; touch /v/a; sleep 999', mount),
      ),
      'kubectl logs x',
    ],
    /nginx.conf.*Read-only/s,
  ],
  [
    'templateImageReference',
    [workload('Deployment', 'replicas: 0', 'volumes: [{name: v, image: {}}]')],
    'image.reference: Required value',
  ],
  [
    'EnvFiles',
    [
      pod(
        `volumes: [{name: v}], initContainers: [${box('i', 'echo A=\\\\\\x27b c\\\\\\x27 > /v/e', mount)}]`,
        box(
          'c',
          'env; sleep 999',
          'env: [{name: B, valueFrom: {fileKeyRef: {volumeName: v, path: e, key: A}}}]',
        ),
      ),
      'kubectl logs x',
    ],
    'B=b c\n',
  ],
  [
    'HostnameOverride',
    [pod('hostnameOverride: a.example'), 'kubectl exec x -- hostname'],
    /^a.example/m,
  ],
  [
    'DeploymentReplicaSetTerminatingReplicas',
    [
      workload('Deployment', ''),
      get('deploy', '{.status.terminatingReplicas}'),
      'kubectl scale deploy x --replicas=0; sleep 2',
      get('deploy', '{.status.terminatingReplicas}'),
    ],
    /<0>.*<1>/s,
  ],
  [
    'MaxUnavailableStatefulSet',
    [
      workload('StatefulSet', 'replicas: 3, updateStrategy: {rollingUpdate: {maxUnavailable: 2}}'),
      'kubectl rollout restart sts x; sleep 2; kubectl get pods',
    ],
    /x-0.*Running.*\nx-1.*Terminating.*\nx-2.*Terminating/,
  ],
  ['statefulSetEventsCapitalized', [workload('StatefulSet', ''), events], 'Create Pod x-0'],
  [
    'onDeleteCompletesRevision',
    [
      workload('StatefulSet', 'updateStrategy: {type: OnDelete}'),
      'kubectl set env sts x A=b; kubectl delete pod x-0 --now; sleep 5',
      get('sts', '{.status.currentRevision} {.status.updateRevision}'),
    ],
    /<(\S+) \1>/,
  ],
  [
    'kubeletRestartKeepsReadiness',
    [
      pod(
        'nodeName: worker-1',
        box(
          'c',
          'touch /a; sleep 999',
          'startupProbe: {exec: {command: [rm, /a]}, periodSeconds: 2}',
        ),
      ),
      'ssh worker-1 systemctl restart kubelet; sleep 5; kubectl get pod x',
    ],
    '1/1',
  ],
  [
    'imageGcNamesUsage',
    [
      'ssh worker-2 "fallocate -l 34G /big; sleep 310; rm /big"; sleep 320; kubectl events -n default',
    ],
    'Insufficient free disk space',
  ],
  [
    'mutableSuspendedJobs',
    [
      'kubectl create job x --image=nginx:1.27; sleep 2',
      "kubectl patch job x -p 'spec: {suspend: true}'; sleep 5",
      'kubectl set resources job x --limits=cpu=1',
    ],
    'requirements updated',
  ],
  [
    'unusedClaimCondition',
    [
      create(
        'v1',
        'PersistentVolume',
        'accessModes: [ReadWriteOnce], capacity: {storage: 1Gi}, hostPath: {path: /v}',
      ),
      `${create('v1', 'PersistentVolumeClaim', 'accessModes: [ReadWriteOnce], storageClassName: "", resources: {requests: {storage: 1Gi}}')}; sleep 2`,
      get('pvc', '{..reason}'),
      pod('volumes: [{name: v, persistentVolumeClaim: {claimName: x}}]'),
      get('pvc', '{..reason}'),
    ],
    /NoPodsUsingPVC.*PodUsingPVC/s,
  ],
  [
    'autoscalerScalesToZero',
    [
      autoscaler(
        'minReplicas: 0, metrics: [{type: External, external: {metric: {name: a}, target: {type: Value, value: 1}}}]',
      ),
    ],
    /does not simulate.*created/s,
  ],
  [
    'autoscalerSyncsAtOnce',
    [workload('Deployment', ''), autoscaler('minReplicas: 2'), 'sleep 1', get('hpa', '{..reason}')],
    'SucceededRescale NotScaledToZero',
  ],
  ['preferSameTraffic', spreadService('PreferSameNode'), '<1>'],
  ['preferSameTraffic', spreadService('PreferSameZone'), '<1>'],
  [
    'bindingClearsNomination',
    [
      pod('nodeSelector: {late: a}'),
      "kubectl patch pod x --subresource status -p 'status: {nominatedNodeName: worker-1}'; kubectl label node worker-1 late=a; sleep 12",
      get('pod', '{.spec.nodeName} {.status.nominatedNodeName}'),
    ],
    '<worker-1 >',
  ],
  [
    'proxyDeprecatesIpvs',
    [proxyIn('ipvs'), 'kubectl events -n default'],
    /now deprecated.*IPVSDeprecation/s,
  ],
  ['proxyAnnouncesModeChanges', [proxyIn('')], 'No kube-proxy mode specified'],
  [
    'crashLoopBackOffMax',
    [
      `ssh control-plane 'cd /var/lib/kubelet; sed -i.old "s/^crashLoopBackOff.*/crashLoopBackOff: {maxContainerRestartPeriod: 2s}/" config.yaml; systemctl restart kubelet'`,
      pod('nodeName: control-plane', box('c', 'false')),
      "ssh control-plane 'journalctl -u kubelet | tail; cd /var/lib/kubelet; mv config.yaml.old config.yaml'",
    ],
    'back-off 2s',
  ],
];

const players = new Map<string, Player>();
let namespaces = 0;

/** Runs commands in a new namespace of the release's shared world, and returns their output. */
function run(minor: string, commands: readonly string[]): string {
  const player =
    players.get(minor) ??
    new Player({ world: `three-nodes@${minor}`, seed: 1, epoch: 1_767_600_000_000 });
  players.set(minor, player);
  const type = (line: string): string => player.command('console', line);
  type(
    `NS=n${namespaces++}; kubectl create ns $NS; kubectl config set-context --current --namespace $NS; sleep 1`,
  );
  const output = commands.map(type).join('\n');
  type('kubectl delete pod,deploy,ds,sts,hpa --all --wait=false');
  return output;
}

it.each(cases)('%s begins in its release (case %#)', (difference, commands, output) => {
  const minor = differences[difference];
  expect(run(minor, commands)).toMatch(output);
  expect(run(minors[minors.indexOf(minor) - 1] ?? '', commands)).not.toMatch(output);
});
