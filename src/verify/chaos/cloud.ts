/**
 * The actions of a chaos run in the world `cloud`: Pods that write to disks, and what moves them. They
 * have a namespace of their own, because several Pods of one Deployment on one disk never become Ready.
 */
import { maxNodesInZone, poolZones } from '../../api/node-pool.ts';
import type { ApiObject } from '../../api/object.ts';
import type { Pod } from '../../api/types.gen.ts';
import {
  type ChaosAction,
  type ChaosContext,
  type ChaosStep,
  randomWorker,
  scriptSteps,
} from './actions.ts';
import { faultStep, randomDuration } from './faults.ts';

const namespace = 'disks';
const kubectl = `kubectl -n ${namespace}`;
const outOfService = 'node.kubernetes.io/out-of-service';
const pluginUnit = 'csi-disk-node';

/** The shell ignores SIGTERM, so it also writes throughout its grace period. */
const writerTemplate = (app: string): string => `selector: {matchLabels: {app: ${app}}}
  template:
    metadata: {labels: {app: ${app}}}
    spec:
      terminationGracePeriodSeconds: 5
      tolerations:
      - {key: node.kubernetes.io/unreachable, effect: NoExecute, operator: Exists, tolerationSeconds: 20}
      containers:
      - name: main
        image: busybox:1.36
        command: [sh, -c, 'while true; do echo "$HOSTNAME $(date +%s)" >> /data/log; sleep 2; done']
        volumeMounts: [{name: data, mountPath: /data}]`;

const claimSpec = '{accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}';

const writers = `apiVersion: v1
kind: Namespace
metadata: {name: ${namespace}}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: ledger}
spec:
  replicas: 2
  podManagementPolicy: Parallel
  volumeClaimTemplates: [{metadata: {name: data}, spec: ${claimSpec}}]
  ${writerTemplate('ledger')}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: notes}
spec: ${claimSpec}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: notes}
spec:
  strategy: {type: Recreate}
  ${writerTemplate('notes')}
      volumes: [{name: data, persistentVolumeClaim: {claimName: notes}}]
`;

/** The time after which the writers run and the new nodes are Ready. */
export const cloudSetUpMs = 60_000;

/** Returns the steps that start the writers, and add nodes to which their disks can move. */
export const cloudSetUpSteps = (context: ChaosContext): readonly ChaosStep[] => [
  ...scriptSteps(context, `${kubectl} apply -f -`, writers),
  ...scriptSteps(context, `nodepool resize ${context.random.pick([4, 6, 6])} --no-wait`),
];

function randomOwn<T extends ApiObject>(
  { random, view }: ChaosContext,
  kind: string,
): T | undefined {
  const own = [...view.of<T>(kind).values()].filter((one) => one.metadata.namespace === namespace);
  return own.length === 0 ? undefined : random.pick(own);
}

/** Returns an action for a random object of the writers. */
const onOwn =
  (kind: string, command: (name: string, context: ChaosContext) => string) =>
  (context: ChaosContext): readonly ChaosStep[] => {
    const found = randomOwn(context, kind);
    return found === undefined ? [] : scriptSteps(context, command(found.metadata.name, context));
  };

/** Returns an action for the node of a random writer. */
const onWritersNode =
  (steps: (node: string, context: ChaosContext) => readonly ChaosStep[]) =>
  (context: ChaosContext): readonly ChaosStep[] => {
    const node = randomOwn<Pod>(context, 'Pod')?.spec.nodeName ?? randomWorker(context);
    return node === undefined ? [] : steps(node, context);
  };

const script =
  (text: (context: ChaosContext) => string) =>
  (context: ChaosContext): readonly ChaosStep[] =>
    scriptSteps(context, text(context));

const userActions: readonly ChaosAction[] = [
  {
    name: 'delete a writer',
    weight: 10,
    steps: onOwn(
      'Pod',
      (name, { random }) =>
        `${kubectl} delete pod ${name} --wait=false${random.pick(['', ' --force --grace-period=0'])}`,
    ),
  },
  {
    name: "drain a writer's node",
    weight: 8,
    steps: onWritersNode((node, context) =>
      scriptSteps(
        context,
        `kubectl drain ${node} --ignore-daemonsets --delete-emptydir-data --force --timeout=60s; ` +
          `sleep 20; kubectl uncordon ${node}`,
      ),
    ),
  },
  {
    name: 'enlarge a disk',
    weight: 4,
    steps: onOwn('PersistentVolumeClaim', (name, { random }) => {
      const requests = { storage: `${2 + random.below(8)}Gi` };
      return `${kubectl} patch pvc ${name} -p '${JSON.stringify({ spec: { resources: { requests } } })}'`;
    }),
  },
  {
    name: 'share a disk for a while',
    weight: 4,
    steps: script(({ random }) => {
      const scale = `${kubectl} scale deployment notes --replicas=`;
      return `${scale}2; sleep ${random.pick([5, 40])}; ${scale}1`;
    }),
  },
  {
    name: 'scale the writers',
    weight: 4,
    steps: script(
      ({ random }) => `${kubectl} scale statefulset ledger --replicas=${1 + random.below(3)}`,
    ),
  },
  {
    name: 'resize a zone',
    weight: 4,
    steps: script(
      ({ random }) =>
        `nodepool resize ${random.below(maxNodesInZone)} --zone ${random.pick(poolZones)} --no-wait`,
    ),
  },
  { name: 'replace the nodes', weight: 2, steps: script(() => 'nodepool replace --no-wait') },
];

/** Breaks a writer's node. The taint may follow even though the node is only cut off, and still writes. */
const failNode = onWritersNode((machine, context) => {
  const { random } = context;
  const [broken, repair] = random.pick([
    ['power-off', 'power-on'],
    ['cut-cable', 'mend-cable'],
  ] as const);
  const ms = random.pick([15_000, 90_000, 500_000]);
  const taint = `kubectl taint nodes ${machine} ${outOfService}`;
  const tainting = `sleep 55; ${taint}=nodeshutdown:NoExecute; sleep ${random.pick([10, 60])}; ${taint}-`;
  return [
    faultStep({ do: broken, machine }),
    faultStep({ do: repair, machine }, ms),
    ...(random.below(3) === 0 ? [] : scriptSteps(context, tainting)),
  ];
});

const faults: readonly ChaosAction[] = [
  { name: "fail a writer's node", weight: 8, steps: failNode },
  {
    name: 'stop the kubelet or the node plugin',
    weight: 4,
    steps: onWritersNode((machine, { random }) => {
      const unit = random.pick(['kubelet', pluginUnit]);
      return [
        faultStep({ do: 'stop-unit', machine, unit }),
        faultStep({ do: 'start-unit', machine, unit }, randomDuration(random)),
      ];
    }),
  },
];

export const cloudActions = (withFaults: boolean): readonly ChaosAction[] =>
  withFaults ? [...userActions, ...faults] : userActions;

/** Returns the steps that start the node plugins, and give every disk's zone a node. */
export const cloudRepairSteps = (context: ChaosContext): readonly ChaosStep[] => [
  ...[...context.view.machines.values()]
    .filter(({ description, exists }) => exists && description.zone !== undefined)
    .map(({ name }) => faultStep({ do: 'start-unit', machine: name, unit: pluginUnit }, 1_000)),
  ...scriptSteps(
    context,
    [
      'nodepool autoscale --min 3 --max 9 --no-wait',
      ...poolZones.map((zone) => `nodepool resize 2 --zone ${zone} --no-wait`),
      'nodepool status --wait',
    ].join('\n'),
  ),
];
