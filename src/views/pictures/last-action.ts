import type { Ms } from '../../kernel/index.ts';
import type { ObservedWorld } from '../observed-world.ts';
import type { UserAction } from '../observer/user-actions.ts';
import { type Changes, isByUser } from './change-log.ts';

const clients = /\b(curl|wget|ping|nc|ab|telnet)\b/;

/**
 * Returns when the user's last action since `start` began, or else `start`. A command that only looks,
 * edits a file or is refused is no action, so the signs of the one before it stay.
 * @param drawsRequests whether sending a request is an action, even if it gets no answer.
 */
export function lastActionAt({ observer }: ObservedWorld, start: Ms, drawsRequests: boolean): Ms {
  const { actions, changeLog, requests } = observer;
  const hasSentRequest = ({ type, text, at }: UserAction): boolean =>
    (type === 'visit' || (type === 'line' && clients.test(text))) &&
    [...(requests?.byClient.values() ?? [])].some((sent) => (sent.at(-1)?.at ?? -1) >= at);
  const changedAt =
    actions.commands.all.findLast((command) => command.changedAt.system !== undefined)?.at ?? start;
  const recent = actions.since(start);
  // Pasted commands are one action.
  const line = recent.findLast(({ type, at }) => type === 'line' && at <= changedAt);
  const other = recent.findLast(
    (action) => action.type === 'fault' || (drawsRequests && hasSentRequest(action)),
  );
  return Math.max(start, line?.at ?? changedAt, other?.at ?? start, changeLog.clientWroteAt);
}

/**
 * Returns when the user may have begun another attempt, the latest first. Such an action changes an
 * object that an earlier one changed, repeats a fault, or follows the deletion of what one created.
 */
export function retriesIn({ observer }: ObservedWorld, changes: Changes, end: Ms): Ms[] {
  const actions = observer.actions.since(changes.start).filter(({ type }) => type !== 'visit');
  const deeds = [...changes.ofType('write'), ...changes.ofType('fault')]
    .filter(({ at, record }) => at <= end && isByUser(record))
    .toSorted((a, b) => a.at - b.at);
  const firstActions = new Map<string, Ms>();
  const retries = new Set<Ms>();
  let undoneAt = Infinity;
  for (const { at, record } of deeds) {
    // A real client's writes have no typed command.
    const action = actions.findLast((each) => each.at <= at)?.at ?? at;
    const target = record.type === 'write' ? record.key : record.what;
    const first = firstActions.get(target) ?? action;
    firstActions.set(target, first);
    if (first < action || undoneAt < action) retries.add(action);
    if (undoneAt < action) undoneAt = Infinity;
    const isDeletion =
      record.type === 'write' &&
      (record.verb === 'delete' || !!record.object.metadata.deletionTimestamp);
    if (isDeletion && first < action) undoneAt = action;
  }
  return [...retries].toReversed();
}
