/** The rule for objects that wait in the queue of a component that a person holds. */
import { isPodFinished, isPodReady } from '../../../api/kinds/pod/queries.ts';
import { type ApiObject, keyOf } from '../../../api/object.ts';
import type { Pod } from '../../../api/types.gen.ts';
import { controllerRefOf } from '../../../k8s/controllers/owner.ts';
import {
  controllerByKind,
  type HoldView,
  kubeletComponent,
  schedulerComponent,
} from '../../../lib/holds.ts';
import { isInfrastructureNamespace } from '../../reference-views.ts';
import { describeCommand, type Examination, type Findings, type Rules } from '../examination.ts';
import { isBuiltIn } from '../objects.ts';

/** Returns the component that acts on an object next. */
function componentOf(object: ApiObject, { observer }: Examination): string | undefined {
  if (object.kind !== 'Pod') return controllerByKind[object.kind];
  const machine = observer.machineOf(object as Pod);
  return machine === '' ? schedulerComponent : kubeletComponent(machine);
}

/** Whether the object lacks something while it waits. After a restart, every object is in its queue. */
function isDelayed(object: ApiObject, { items, size }: HoldView): boolean {
  const isListed = items.includes(keyOf(object));
  const { namespace = '', deletionTimestamp } = object.metadata;
  if (object.kind !== 'Pod')
    return isListed && object.kind !== 'Node' && !isInfrastructureNamespace(namespace);
  const isAtRest =
    deletionTimestamp === undefined && (isPodReady(object as Pod) || isPodFinished(object as Pod));
  // A long queue names only its first items.
  return !isAtRest && (isListed || size > items.length);
}

async function examineHeld(object: ApiObject, examination: Examination): Promise<Findings> {
  const { holds } = examination.observer;
  if (holds.length === 0 || !isBuiltIn(object)) return [];
  const component = componentOf(object, examination);
  const hold = holds.find((each) => each.component === component);
  if (hold && isDelayed(object, hold))
    return [
      {
        cause: { is: 'componentHeld', component: hold.component },
        command: describeCommand(object),
      },
    ];
  if (object.kind !== 'Deployment') return [];
  // Without Pods, no other rule leads from a Deployment to its ReplicaSet.
  for (const set of examination.cluster.of('ReplicaSet').values()) {
    if (controllerRefOf(set)?.uid !== object.metadata.uid) continue;
    if ((await examineHeld(set, examination)).length > 0) return examination.follow(set);
  }
  return [];
}

export const holdRules: Rules = { kinds: { '*': examineHeld } };
