/**
 * Reconciles one definition: its names, approval, establishment and, on deletion, cleanup. Follows
 * apiextensions-apiserver pkg/controller/{status,establish,apiapproval,finalizer}.
 */
import { isConditionTrue } from '../../../api/crd/custom-kind.ts';
import { isDeepEqual } from '../../../api/equal.ts';
import type { ApiObject } from '../../../api/object.ts';
import type { CustomResourceDefinition } from '../../../api/types.gen.ts';
import { formatTime } from '../../../kernel/calendar.ts';
import type { Coroutine } from '../../../kernel/index.ts';
import type { Reason } from '../../client/reason.ts';
import type { Server } from '../request-context.ts';
import type { Resource } from '../resource.ts';
import { updateObject } from '../updating.ts';
import { deleteInstances } from './cleanup.ts';
import { cleanupFinalizer, terminating, withConditions, withStatus } from './conditions.ts';
import { type Condition, established, nameDefinition } from './names.ts';
import { loopbackContext } from './loopback-context.ts';
import { loopbackOptions } from '../write-options.ts';
import { approvalOf } from '../../../api/crd/approval.ts';

/** Returns the approval condition, or undefined if the group needs no approval. */
function approvalCondition(definition: CustomResourceDefinition): Condition | undefined {
  const approval = approvalOf(definition);
  if (approval === undefined) return undefined;
  const { state, reason: message } = approval;
  const type = 'KubernetesAPIApprovalPolicyConformant';
  switch (state) {
    case 'invalid':
      return { type, status: 'False', reason: 'InvalidAnnotation', message };
    case 'missing':
      return { type, status: 'False', reason: 'MissingAnnotation', message };
    case 'approved':
      return { type, status: 'True', reason: 'ApprovedAnnotation', message };
    case 'bypassed':
      return { type, status: 'False', reason: 'UnapprovedAnnotation', message };
  }
}

type Change = (definition: CustomResourceDefinition) => CustomResourceDefinition;

export function* syncDefinition(
  server: Server,
  resource: Resource,
  definition: CustomResourceDefinition,
  others: readonly CustomResourceDefinition[],
): Coroutine {
  const write = (because: Reason, change: Change): Coroutine<CustomResourceDefinition> =>
    writeStatus(server, resource, definition.metadata.name, because, change);
  const setConditions = (because: Reason, ...conditions: readonly Condition[]) =>
    write(because, (current) => withConditions(current, conditions, formatTime(server.site.clock)));
  let current = yield* acceptNames(server, definition, others, write);
  const approval = approvalCondition(current);
  if (approval !== undefined && !hasCondition(current, approval)) {
    current = yield* setConditions(['its group is the community’s own'], approval);
  }
  if (isConditionTrue(current, 'NamesAccepted') && !isConditionTrue(current, 'Established')) {
    current = yield* setConditions(['its names have been accepted'], established);
  }
  const { deletionTimestamp, finalizers = [] } = current.metadata;
  if (deletionTimestamp === undefined || !finalizers.includes(cleanupFinalizer)) return;
  yield* cleanUp(server, current, setConditions, write);
}

const hasCondition = ({ status }: CustomResourceDefinition, condition: Condition): boolean =>
  status?.conditions?.some(
    ({ type, status: is, reason, message }) =>
      type === condition.type &&
      is === condition.status &&
      reason === condition.reason &&
      message === condition.message,
  ) ?? false;

function* acceptNames(
  server: Server,
  definition: CustomResourceDefinition,
  others: readonly CustomResourceDefinition[],
  write: (because: Reason, change: Change) => Coroutine<CustomResourceDefinition>,
): Coroutine<CustomResourceDefinition> {
  if (isDeepEqual(definition.spec.names, definition.status?.acceptedNames)) return definition;
  const naming = nameDefinition(definition, others);
  const isNamed = isDeepEqual(naming.names, definition.status?.acceptedNames);
  if (isNamed && hasCondition(definition, naming.accepted)) return definition;
  return yield* write(['names go to the first who asks'], (current) => {
    const { names, accepted, established: state } = nameDefinition(current, others);
    const named = withStatus(current, { ...current.status, acceptedNames: names });
    return withConditions(named, [accepted, state], formatTime(server.site.clock));
  });
}

function* cleanUp(
  server: Server,
  definition: CustomResourceDefinition,
  setConditions: (because: Reason, condition: Condition) => Coroutine<CustomResourceDefinition>,
  write: (because: Reason, change: Change) => Coroutine<CustomResourceDefinition>,
): Coroutine {
  const text = 'CustomResource deletion is in progress';
  const begun = terminating('True', 'InstanceDeletionInProgress', text);
  if (!hasCondition(definition, begun)) yield* setConditions(['its resources go first'], begun);
  const outcome = isConditionTrue(definition, 'Established')
    ? yield* deleteInstances(server, definition)
    : terminating('False', 'NeverEstablished', 'resource was never established');
  if (outcome.status === 'True') {
    yield* setConditions(['some of its resources are still there'], outcome);
    return;
  }
  yield* write(['none of its resources is left'], (current) => {
    const { finalizers = [], ...metadata } = current.metadata;
    const left = finalizers.filter((name) => name !== cleanupFinalizer);
    return withConditions(
      { ...current, metadata: left.length === 0 ? metadata : { ...metadata, finalizers: left } },
      [outcome],
      formatTime(server.site.clock),
    );
  });
}

function* writeStatus(
  server: Server,
  resource: Resource,
  name: string,
  because: Reason,
  change: Change,
): Coroutine<CustomResourceDefinition> {
  const context = loopbackContext(server, resource, { name }, because, 'status');
  const entry = yield* updateObject(context, {
    resource,
    key: resource.key('', name),
    name,
    subresource: 'status',
    options: loopbackOptions,
    // oxlint-disable-next-line require-yield -- a change is a coroutine, whether or not it has to wait
    change: function* ({ object }) {
      const next = change(object as CustomResourceDefinition) as ApiObject;
      return next === object ? { object } : { object: next, tracked: next };
    },
  });
  return entry.object as CustomResourceDefinition;
}
