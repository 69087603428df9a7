/** Answers "Why did this happen?" with the writes to an object and to its owners. */
import type { ApiObject } from '../../../api/object.ts';
import type { CauseLog } from '../../observer/cause-log.ts';
import type { ChangeCause } from '../../views.ts';

/** The parts of the observer that hold the causes. */
export interface CauseSource {
  readonly causes: CauseLog;
  readonly objects: ReadonlyMap<string, ApiObject>;
  find(kind: string, key: string): ApiObject | undefined;
}

/** The maximum depth of owners, and the maximum number of writes listed for each. */
const maxDepth = 6;
const maxCausesPerOwner = 5;

/**
 * Returns an object's causes, newest first: its own writes, then its owner's writes from before it
 * was created, and so on up to the user's command.
 *
 * @param includesScaling whether to list all owners' writes up to the object's own creation. They
 *   then explain the number of Pods, and not their template.
 */
export function causesOf(
  observer: CauseSource,
  object: ApiObject,
  includesScaling = false,
): ChangeCause[] {
  const chain: ChangeCause[] = [];
  let at: { readonly uid: string; readonly name: string } | undefined = {
    uid: object.metadata.uid,
    name: `${object.kind} ${object.metadata.name}`,
  };
  let before = Infinity;
  for (let depth = 0; at !== undefined && depth < maxDepth; depth++) {
    const { uid, name } = at;
    const causes: readonly ChangeCause[] = observer.causes.get(uid) ?? [];
    const earlier = causes.filter(({ at: moment }) => moment <= before).toReversed();
    const shown = depth === 0 ? earlier : shortened(earlier);
    chain.push(...shown.map((cause) => ({ ...cause, what: `${cause.what} ${name}` })));
    if (depth === 0 || !includesScaling) before = causes[0]?.at ?? before;
    at = ownerOf(depth === 0 ? object : observer.objects.get(uid));
  }
  return chain;
}

/** Keeps the newest few writes and the oldest one, which created the object. */
const shortened = (causes: readonly ChangeCause[]): readonly ChangeCause[] =>
  causes.length <= maxCausesPerOwner
    ? causes
    : [...causes.slice(0, maxCausesPerOwner - 1), ...causes.slice(-1)];

function ownerOf(object: ApiObject | undefined): { uid: string; name: string } | undefined {
  const owners = object?.metadata.ownerReferences ?? [];
  const owner = owners.find(({ controller }) => controller === true) ?? owners[0];
  return owner === undefined ? undefined : { uid: owner.uid, name: `${owner.kind} ${owner.name}` };
}
