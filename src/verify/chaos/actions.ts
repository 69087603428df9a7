/** The user actions of a chaos run: kubectl commands with random arguments. */
import type { ApiObject } from '../../api/object.ts';
import type { SeededRandom, Ms } from '../../kernel/index.ts';
import type { InvariantView } from '../invariants/index.ts';
import type { Input } from '../../world/inputs/input.ts';

/** An input, `afterMs` from now. */
export interface ChaosStep {
  readonly afterMs: Ms;
  readonly input: Input;
}

/** The state and the random generator that an action can use. */
export interface ChaosContext {
  readonly random: SeededRandom;
  readonly view: InvariantView;
  /** The cluster to act on, in a world with several. */
  readonly cluster?: string | undefined;
  /** Returns an unused run number for a script. */
  script(): number;
}

export interface ChaosAction {
  readonly name: string;
  readonly weight: number;
  /** Returns the action's steps; none if it has no target. */
  steps(context: ChaosContext): readonly ChaosStep[];
}

const apps = ['web', 'api', 'shop', 'blog'] as const;
const deleteFlags = ['', ' --grace-period=1', ' --force --grace-period=0'] as const;
const images = ['nginx:1.27', 'nginx:1.28', 'httpd:2.4'] as const;

/** Returns a step that runs a shell script on the console's machine. kubectl gets the context's cluster. */
export function scriptSteps(context: ChaosContext, text: string, stdin = ''): ChaosStep[] {
  const { cluster } = context;
  const script = cluster
    ? text.replaceAll(/\bkubectl (?!--context)/g, `kubectl --context ${cluster} `)
    : text;
  return [{ afterMs: 0, input: { type: 'script', run: context.script(), script, stdin } }];
}

const named = (view: InvariantView, kind: string): readonly ApiObject[] =>
  [...view.of(kind).values()].filter(({ metadata }) => metadata.namespace === 'default');

/** Returns the name of a random object of a kind in the default namespace, if there is one. */
export function randomObjectName({ random, view }: ChaosContext, kind: string): string | undefined {
  const names = named(view, kind).map(({ metadata }) => metadata.name);
  return names.length === 0 ? undefined : random.pick(names.toSorted());
}

/** Returns an action that runs a command on a random object of a kind. */
const onRandom =
  (kind: string, command: (name: string, context: ChaosContext) => string) =>
  (context: ChaosContext) => {
    const name = randomObjectName(context, kind);
    return name === undefined ? [] : scriptSteps(context, command(name, context));
  };

function manifest({ random }: ChaosContext): string {
  const app = random.pick(apps);
  const cpu = random.pick(['10m', '100m', '250m']);
  const probe =
    random.below(2) === 0
      ? ''
      : `
        readinessProbe: {httpGet: {path: /, port: 80}, periodSeconds: ${1 + random.below(5)}}`;
  return `apiVersion: apps/v1
kind: Deployment
metadata: {name: ${app}}
spec:
  replicas: ${random.below(6)}
  selector: {matchLabels: {app: ${app}}}
  template:
    metadata: {labels: {app: ${app}}}
    spec:
      terminationGracePeriodSeconds: ${random.pick([1, 5, 30])}
      containers:
      - name: main
        image: ${random.pick(images)}
        resources: {requests: {cpu: ${cpu}, memory: 32Mi}}${probe}
---
apiVersion: v1
kind: Service
metadata: {name: ${app}}
spec:
  selector: {app: ${app}}
  ports: [{port: 80}]
`;
}

export const userActions: readonly ChaosAction[] = [
  {
    name: 'apply',
    weight: 5,
    steps: (context) => scriptSteps(context, 'kubectl apply -f -', manifest(context)),
  },
  {
    name: 'scale',
    weight: 4,
    steps: onRandom(
      'Deployment',
      (name, { random }) => `kubectl scale deployment ${name} --replicas=${random.below(8)}`,
    ),
  },
  {
    name: 'delete Pod',
    weight: 4,
    steps: onRandom(
      'Pod',
      (name, { random }) => `kubectl delete pod ${name} --wait=false${random.pick(deleteFlags)}`,
    ),
  },
  {
    name: 'set image',
    weight: 3,
    steps: onRandom(
      'Deployment',
      (name, { random }) => `kubectl set image deployment ${name} main=${random.pick(images)}`,
    ),
  },
  {
    name: 'restart',
    weight: 2,
    steps: onRandom('Deployment', (name) => `kubectl rollout restart deployment ${name}`),
  },
  {
    name: 'undo',
    weight: 1,
    steps: onRandom('Deployment', (name) => `kubectl rollout undo deployment ${name}`),
  },
  {
    name: 'pause and resume',
    weight: 1,
    steps: onRandom(
      'Deployment',
      (name, { random }) =>
        `kubectl rollout pause deployment ${name}; sleep ${random.below(20)}; ` +
        `kubectl rollout resume deployment ${name}`,
    ),
  },
  {
    name: 'relabel a Pod',
    weight: 3,
    steps: onRandom(
      'Pod',
      (name, { random }) =>
        `kubectl label pod ${name} --overwrite app=${random.pick([...apps, 'orphan'])}`,
    ),
  },
  {
    name: 'delete Deployment',
    weight: 2,
    steps: onRandom(
      'Deployment',
      (name, { random }) =>
        `kubectl delete deployment ${name} --wait=false ` +
        `--cascade=${random.pick(['background', 'background', 'foreground', 'orphan'])}`,
    ),
  },
  {
    name: 'delete ReplicaSet',
    weight: 1,
    steps: onRandom('ReplicaSet', (name) => `kubectl delete replicaset ${name} --wait=false`),
  },
  {
    name: 'delete Service',
    weight: 1,
    steps: onRandom('Service', (name) =>
      name === 'kubernetes' ? 'true' : `kubectl delete service ${name}`,
    ),
  },
  {
    name: 'cordon',
    weight: 1,
    steps: (context) => {
      const node = randomWorker(context);
      return node === undefined
        ? []
        : scriptSteps(context, `kubectl cordon ${node}; sleep 30; kubectl uncordon ${node}`);
    },
  },
  {
    name: 'drain',
    weight: 1,
    steps: (context) => {
      const node = randomWorker(context);
      return node === undefined
        ? []
        : scriptSteps(
            context,
            `kubectl drain ${node} --ignore-daemonsets --force --timeout=30s; sleep 10; ` +
              `kubectl uncordon ${node}`,
          );
    },
  },
];

/** Returns the names of the machines of a role that exist, and that a user can reach. */
export const machinesOf = ({ view }: ChaosContext, role: string): string[] =>
  [...view.machines.values()]
    .filter(
      ({ description, exists }) => exists && description.role === role && !description.isManaged,
    )
    .map(({ name }) => name);

export function randomWorker(context: ChaosContext): string | undefined {
  const names = machinesOf(context, 'worker');
  return names.length === 0 ? undefined : context.random.pick(names);
}

/** Returns the names of all control planes, except a provider's. */
export const controlPlanes = (context: ChaosContext): string[] =>
  machinesOf(context, 'control-plane');

/** Returns a random control plane. With only one, it draws no random number. */
export function randomControlPlane(context: ChaosContext): string | undefined {
  const all = controlPlanes(context);
  return all.length > 1 ? context.random.pick(all) : all[0];
}
