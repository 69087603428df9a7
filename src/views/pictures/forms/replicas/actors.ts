/** Finds the components that have work to do for a subject, and reads the states of their statecharts. */
import type { ApiObject } from '../../../../api/object.ts';
import { sizeOf } from '../../../../k8s/controllers/deployment/rollout.ts';
import { controllerRefOf } from '../../../../k8s/controllers/owner.ts';
import type { ActorName } from '../../../../lib/picture/words/replicas.ts';
import { chartOwnerOf } from '../../../diagrams/statechart/owners.ts';
import type { FormContext } from '../../form.ts';
import type { Facts } from './facts.ts';
import { isActive, isGone, isServing } from './tally.ts';

export interface Actor {
  readonly name: ActorName;
  /** A state of its statechart; `down`; `unreachable`; or `unaware` if it has not taken up its work. */
  readonly state: string;
  readonly isNext: boolean;
}

interface Task {
  readonly name: ActorName;
  readonly object: ApiObject;
  readonly machine?: string;
}

const components: Readonly<Record<ActorName, readonly [program: string, chart?: string]>> = {
  deploymentController: ['kube-controller-manager', 'work-queue-key'],
  replicaSetController: ['kube-controller-manager', 'work-queue-key'],
  garbageCollector: ['kube-controller-manager'],
  scheduler: ['kube-scheduler', 'scheduler-pod'],
  kubelet: ['kubelet', 'pod-worker'],
};

function nextTask(
  { deployment, current, tallies }: Facts,
  { observer }: FormContext,
): Task | undefined {
  const garbage = tallies.find(({ holder, isDeleted, found }) => {
    const owner = controllerRefOf(holder.object);
    return isDeleted ? found > 0 : owner && !observer.objects.has(owner.uid);
  });
  if (garbage) return { name: 'garbageCollector', object: garbage.holder.object };
  if (deployment && !isGone(deployment)) {
    const { metadata, status } = deployment.object;
    if ((status?.observedGeneration ?? 0) < (metadata.generation ?? 0))
      return { name: 'deploymentController', object: deployment.object };
  }
  const live = tallies.filter(({ isDeleted }) => !isDeleted);
  const uneven = live.find(({ wanted, found }) => wanted !== found);
  if (uneven) {
    const set = uneven.sets.findLast(({ object }) => sizeOf(object) === uneven.wanted);
    return {
      name: set ? 'replicaSetController' : 'deploymentController',
      object: (set ?? uneven.holder).object,
    };
  }
  const pods = tallies.flatMap((tally) => tally.pods);
  const starting = pods.filter((pod) => isActive(pod) && !isServing(pod.object));
  const unscheduled = starting.find(({ object }) => !object.spec.nodeName);
  if (unscheduled) return { name: 'scheduler', object: unscheduled.object };
  const pod =
    starting[0] ??
    pods.find(
      (each) =>
        !isGone(each) && each.object.metadata.deletionTimestamp && each.object.spec.nodeName,
    );
  if (pod) return { name: 'kubelet', object: pod.object, machine: observer.machineOf(pod.object) };
  if (
    deployment &&
    !isGone(deployment) &&
    (current?.wanted !== sizeOf(deployment.object) || current.isDeleted)
  )
    return { name: 'deploymentController', object: deployment.object };
  return undefined;
}

async function readActor(
  { name, object, machine }: Task,
  isNext: boolean,
  { observer, world }: FormContext,
): Promise<Actor> {
  const inState = (state: string): Actor => ({ name, state, isNext });
  const [program, chart] = components[name];
  // A hollow node has no statecharts.
  if (machine !== undefined && observer.hollow?.has(machine)) return inState('unaware');
  const hosts = [...observer.machines].filter(
    ([host, facts]) =>
      (machine ?? host) === host && facts.isOn && facts.components.get(program)?.isRunning,
  );
  if (hosts.length === 0) return inState('down');
  if (machine !== undefined && hosts[0]?.[1].isCableCut) return inState('unreachable');
  const scope = chartOwnerOf(
    { kind: object.kind, name: object.metadata.name, object },
    observer,
  )?.scopes.find((each) => each.chart === chart);
  const answers = scope
    ? await Promise.all(
        hosts.map(([host]) =>
          world.queryMachine(host, { type: 'chart', scope, instance: undefined }),
        ),
      )
    : [];
  const instance = answers
    .flatMap((answer) => answer?.chart?.instances ?? [])
    .find(({ isRunning }) => isRunning);
  return inState(instance?.steps.at(-1)?.to ?? (isNext ? 'unaware' : 'idle'));
}

/** Returns the controller of the drawn objects, followed by the component that acts next if that is another. */
export function readActors(facts: Facts, context: FormContext): Promise<Actor[]> {
  const next = nextTask(facts, context);
  const name = facts.showsRevisions ? 'deploymentController' : 'replicaSetController';
  const watched = facts.showsRevisions ? facts.deployment : facts.tallies.at(-1)?.sets.at(-1);
  return Promise.all([
    ...(watched && next?.name !== name
      ? [readActor({ name, object: watched.object }, false, context)]
      : []),
    ...(next ? [readActor(next, true, context)] : []),
  ]);
}
