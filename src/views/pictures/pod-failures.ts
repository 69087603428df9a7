/** Draws why a kubelet cannot start a container, or could not before a fix. */
import type { ContainerStatus, Pod } from '../../api/types.gen.ts';
import { column, text } from '../../lib/picture/items.ts';
import type { Group, ItemPart } from '../../lib/picture/picture.ts';
import type { FormContext } from './form.ts';
import { podState, shorten } from './object-items.ts';

const startErrors = /^(ErrImage|ImagePull|InvalidImageName|CreateContainer)/;

/** Returns the first of these containers' errors that keeps one from starting. */
export const startErrorIn = (
  statuses: readonly (ContainerStatus | undefined)[] = [],
): { readonly reason?: string; readonly message?: string } | undefined =>
  statuses.map((each) => each?.state?.waiting).find((each) => startErrors.test(each?.reason ?? ''));

/** Returns the registry's answer in the message of a failed pull, or else its code. Other messages stay as they are. */
export const causeIn = (message: string): string =>
  message
    .replace(/^.*failed to resolve reference "([^"]*)": (\1: )?/, '')
    .replace(/^.*rpc error: code = (\w+).*/, 'ErrImagePull: $1');

/** Draws the error that a ready Pod had when the changes began, struck out. */
export function fixedError(pod: Pod, context: FormContext, part?: ItemPart): Group | false {
  const { reason, message = '' } =
    startErrorIn(context.changes.before(pod)?.status?.containerStatuses) ?? {};
  if (reason === undefined || podState(pod, context).tone !== 'ready') return false;
  const [cause = ''] = causeIn(message).split(', ');
  return column(
    [reason, shorten(cause, 32)].map((line) => text('caption', line, { removedIn: 'fixed' })),
    { gap: 0, ...part },
  );
}
