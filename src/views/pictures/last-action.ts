import type { Ms } from '../../kernel/index.ts';
import type { ObservedWorld } from '../observed-world.ts';
import type { UserAction } from '../observer/user-actions.ts';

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
