/** Returns why a session could not be opened, in the user's language. */
import type { SessionProblem } from '../../worker/protocol.ts';
import type { PageMessages } from '../locales/en/page.ts';
import { i18n } from '../locales/i18n.svelte.ts';
import { versionsNear } from '../../lib/kubernetes/world-name.ts';

const LIMIT_MESSAGES = {
  years: 'tooManyYears',
  inputs: 'tooManyInputs',
  branches: 'tooManyBranches',
  levels: 'tooManyLevels',
  workers: 'tooManyWorkers',
  fleet: 'tooLargeFleet',
} as const;

export function refusalText(refusal: SessionProblem, from: 'link' | 'file'): string {
  const messages: PageMessages = i18n.current;
  if (refusal.error === 'unknown-world') {
    const { world = '', kubernetes } = refusal;
    if (kubernetes) return messages.missingRelease(kubernetes, versionsNear(kubernetes));
    return messages.unknownWorld(world) + (/^fleet/i.test(world) ? messages.fleetNames : '');
  }
  const { limit } = refusal;
  if (limit !== undefined)
    return messages[LIMIT_MESSAGES[limit.unit]](limit.most.toLocaleString('en'));
  if (refusal.error === 'cancelled') return messages.cancelled;
  if (refusal.error === 'other-version')
    return from === 'link' ? messages.linkVersion : messages.fileVersion;
  const { place } = refusal;
  if (from === 'link') return messages.linkDamaged;
  return place === undefined ? messages.fileDamaged : messages.fileBroken(place.line, place.column);
}
