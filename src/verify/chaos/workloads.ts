/** Chaos actions for StatefulSets, DaemonSets, Jobs and taints. */
import {
  type ChaosAction,
  type ChaosContext,
  scriptSteps,
  randomObjectName,
  randomWorker,
} from './actions.ts';

const apply = (manifest: (context: ChaosContext) => string) => (context: ChaosContext) =>
  scriptSteps(context, 'kubectl apply -f -', manifest(context));

const statefulSet = ({ random }: ChaosContext): string => {
  const name = random.pick(['db', 'queue']);
  return `apiVersion: v1
kind: Service
metadata: {name: ${name}}
spec: {clusterIP: None, selector: {app: ${name}}, ports: [{port: 80}]}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: ${name}}
spec:
  serviceName: ${name}
  replicas: ${random.below(4)}
  podManagementPolicy: ${name === 'db' ? 'OrderedReady' : 'Parallel'}
  selector: {matchLabels: {app: ${name}}}
  template:
    metadata: {labels: {app: ${name}}}
    spec:
      terminationGracePeriodSeconds: ${random.pick([1, 10])}
      containers: [{name: main, image: '${random.pick(['nginx:1.27', 'nginx:1.28'])}'}]
`;
};

const daemonSet = ({ random }: ChaosContext): string => `apiVersion: apps/v1
kind: DaemonSet
metadata: {name: agent}
spec:
  selector: {matchLabels: {app: agent}}
  template:
    metadata: {labels: {app: agent}}
    spec:
      terminationGracePeriodSeconds: 2
      containers: [{name: main, image: '${random.pick(['nginx:1.27', 'httpd:2.4'])}'}]
`;

const job = (context: ChaosContext): string => `apiVersion: batch/v1
kind: Job
metadata: {name: job-${context.random.below(1000)}}
spec:
  completions: ${1 + context.random.below(3)}
  parallelism: 2
  backoffLimit: 20
  template:
    spec:
      restartPolicy: ${context.random.pick(['Never', 'OnFailure'])}
      containers: [{name: main, image: 'busybox:1.36', command: [sleep, '${context.random.below(60)}']}]
`;

export const workloadActions: readonly ChaosAction[] = [
  { name: 'apply a StatefulSet', weight: 3, steps: apply(statefulSet) },
  { name: 'apply a DaemonSet', weight: 2, steps: apply(daemonSet) },
  { name: 'apply a Job', weight: 2, steps: apply(job) },
  {
    name: 'restart a StatefulSet',
    weight: 2,
    steps: (context) => {
      const name = randomObjectName(context, 'StatefulSet');
      return name === undefined
        ? []
        : scriptSteps(context, `kubectl rollout restart statefulset ${name}`);
    },
  },
  {
    name: 'taint',
    weight: 1,
    steps: (context) => {
      const node = randomWorker(context);
      if (node === undefined) return [];
      const taint = `kubectl taint nodes ${node} chaos`;
      return scriptSteps(
        context,
        `${taint}=1:NoExecute; sleep ${10 + context.random.below(60)}; ${taint}-`,
      );
    },
  },
];
