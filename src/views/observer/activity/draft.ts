/** Drafts: the activity of a single trace entry, before similar ones are merged. */
import type { ApiObject, OwnerReference } from '../../../api/object.ts';
import type { ClusterState } from '../../../trace/cluster-state.ts';
import type { WriteRecord } from '../../../trace/records.ts';
import type { Activity, ActivityType, NarratedObject } from '../../views.ts';
import type { Reason } from '../../../k8s/client/reason.ts';
import type { ConditionalWait } from './waits.ts';

/** The user name of the learner, who uses the laptop's console and injects faults. */
export const learner = 'kubernetes-admin';

/** The user name under which users' programs are narrated, whatever their credentials. */
export const programUser = 'program';

/** An activity that can be merged with others of the same topic into one sentence. */
export interface ActivityDraft extends Omit<Activity, 'id' | 'count' | 'dueAt'> {
  readonly wait?: ConditionalWait | undefined;
  readonly topic: string;
}

/** The optional parts of a draft. */
interface DraftOptions {
  readonly because?: Reason | undefined;
  readonly facts?: Activity['facts'];
  readonly things?: readonly NarratedObject[];
  readonly wait?: ConditionalWait | undefined;
  /** Drafts are merged only if this matches, as well as their type and user. */
  readonly about?: string;
}

/** Treats all kubelets as one user, so that the same action on several nodes is one sentence. */
const userGroupOf = (user: string): string => user.replace(/^system:node:.*/, 'kubelet');

export function draft(
  at: number,
  by: string,
  did: ActivityType,
  more: DraftOptions = {},
): ActivityDraft {
  const { because, facts = {}, things = [], about = '', ...rest } = more;
  // Each command of the learner is an activity of its own.
  const command = by === learner ? because : '';
  const topic = [userGroupOf(by), did, things[0]?.kind, about, command].join('/');
  return { at, by, did, because, facts, things, topic, ...rest };
}

export function narratedObjectOf(object: ApiObject): NarratedObject {
  const { kind, metadata } = object;
  const { nodeName } = (object as { spec?: { nodeName?: string } }).spec ?? {};
  return {
    kind,
    name: metadata.name,
    key: kind === 'Node' ? `machine/${metadata.name}` : metadata.uid,
    ...(kind === 'Pod' && nodeName !== undefined ? { node: nodeName } : {}),
    ...(metadata.generateName === undefined ? {} : { isGenerated: true }),
  };
}

export const narratedMachine = (name: string): NarratedObject => ({
  kind: 'Node',
  name,
  key: `machine/${name}`,
});

/** Returns the object's controller reference. */
export const controllerOf = ({ metadata }: ApiObject): OwnerReference | undefined =>
  metadata.ownerReferences?.find(({ controller }) => controller === true);

/** Returns the object's controller, if it still exists. */
export function ownerOf<T extends ApiObject>(
  object: ApiObject,
  { objects }: ClusterState,
): T | undefined {
  return objects.get(controllerOf(object)?.uid ?? '') as T | undefined;
}

/** A write, with the previous version of the object. */
export interface ObservedWrite extends WriteRecord {
  readonly at: number;
  readonly previous: ApiObject | undefined;
  readonly cluster: ClusterState;
}

/**
 * Returns a draft if the write creates an object, marks it for deletion or removes it.
 * @param more called only if there is a draft.
 */
export function lifecycleActivity(
  write: ObservedWrite,
  more: () => { facts?: Activity['facts']; about?: string } = () => ({}),
): ActivityDraft | undefined {
  const did = lifecycleStepOf(write);
  if (did === undefined) return undefined;
  const { at, user, object, because } = write;
  const { facts, about } = more();
  const wasTerminating = Number(write.previous?.metadata.deletionTimestamp !== undefined);
  return draft(at, user, did, {
    because,
    things: [narratedObjectOf(object)],
    facts: { ...facts, wasTerminating },
    about: [about, because?.[0], wasTerminating].join(),
  });
}

function lifecycleStepOf({ verb, object, previous }: ObservedWrite): ActivityType | undefined {
  if (verb === 'delete') return 'deleted';
  if (previous === undefined) return 'created';
  const isTerminating = object.metadata.deletionTimestamp !== undefined;
  return isTerminating && previous.metadata.deletionTimestamp === undefined
    ? 'stopping'
    : undefined;
}
