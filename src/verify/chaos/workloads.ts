/** Actions with workloads that remember something: StatefulSets, DaemonSets, Jobs. */
import { type ChaosAction, type Lot, script, someOf, worker } from './actions.ts';

const apply = (manifest: (lot: Lot) => string) => (lot: Lot) =>
  script(lot, 'kubectl apply -f -', manifest(lot));

const statefulSet = ({ chance }: Lot): string => {
  const name = chance.pick(['db', 'queue']);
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
  replicas: ${chance.below(4)}
  podManagementPolicy: ${name === 'db' ? 'OrderedReady' : 'Parallel'}
  selector: {matchLabels: {app: ${name}}}
  template:
    metadata: {labels: {app: ${name}}}
    spec:
      terminationGracePeriodSeconds: ${chance.pick([1, 10])}
      containers: [{name: main, image: '${chance.pick(['nginx:1.27', 'nginx:1.28'])}'}]
`;
};

const daemonSet = ({ chance }: Lot): string => `apiVersion: apps/v1
kind: DaemonSet
metadata: {name: agent}
spec:
  selector: {matchLabels: {app: agent}}
  template:
    metadata: {labels: {app: agent}}
    spec:
      terminationGracePeriodSeconds: 2
      containers: [{name: main, image: '${chance.pick(['nginx:1.27', 'httpd:2.4'])}'}]
`;

const job = (lot: Lot): string => `apiVersion: batch/v1
kind: Job
metadata: {name: job-${lot.chance.below(1000)}}
spec:
  completions: ${1 + lot.chance.below(3)}
  parallelism: 2
  backoffLimit: 20
  template:
    spec:
      restartPolicy: ${lot.chance.pick(['Never', 'OnFailure'])}
      containers: [{name: main, image: 'busybox:1.36', command: [sleep, '${lot.chance.below(60)}']}]
`;

export const workloads: readonly ChaosAction[] = [
  { name: 'apply a StatefulSet', weight: 3, steps: apply(statefulSet) },
  { name: 'apply a DaemonSet', weight: 2, steps: apply(daemonSet) },
  { name: 'apply a Job', weight: 2, steps: apply(job) },
  {
    name: 'restart a StatefulSet',
    weight: 2,
    steps: (lot) => {
      const name = someOf(lot, 'StatefulSet');
      return name === undefined ? [] : script(lot, `kubectl rollout restart statefulset ${name}`);
    },
  },
  {
    name: 'taint',
    weight: 1,
    steps: (lot) => {
      const node = worker(lot);
      if (node === undefined) return [];
      const taint = `kubectl taint nodes ${node} chaos`;
      return script(lot, `${taint}=1:NoExecute; sleep ${10 + lot.chance.below(60)}; ${taint}-`);
    },
  },
];
