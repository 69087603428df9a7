/** Narrates Helm releases from the Secrets in which Helm stores their revisions. */
import type { ApiObject } from '../../../api/object.ts';
import { type ActivityDraft, type ObservedWrite, draft } from './draft.ts';

export const isReleaseSecret = (object: ApiObject): boolean =>
  (object as { type?: unknown }).type === 'helm.sh/release.v1';

/** Returns a draft if the write ends an install, an upgrade, a rollback or an uninstall. */
export function releaseActivity(write: ObservedWrite): ActivityDraft | undefined {
  const { name = '', version = '', status = '' } = write.object.metadata.labels ?? {};
  const before = write.previous?.metadata.labels?.['status'] ?? '';
  const action = before === 'uninstalling' ? 'uninstall' : /^pending-(.+)/.exec(before)?.[1];
  // Without --keep-history, an uninstall ends by deleting the Secret.
  const hasEnded =
    write.verb === 'delete'
      ? action === 'uninstall'
      : /^(deployed|failed|uninstalled)$/.test(status);
  if (action === undefined || !hasEnded) return undefined;
  const facts = { name, version, status, action };
  return draft(write.at, write.user, 'helm-release', {
    facts,
    about: `${name}/${version}/${status}`,
  });
}
