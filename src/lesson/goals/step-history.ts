/** The variables `pages` and `writes`; lessons/FORMAT.md describes each field. */
import { formatReason } from '../../k8s/client/reason.ts';
import type { TraceEntry } from '../../kernel/index.ts';
import { visitOf } from '../../programs/browser/record.ts';
import { recordOf } from '../../trace/records.ts';
import { changedFields } from './functions/changed-fields.ts';
import type { ApiObject } from '../../api/object.ts';

export const emptyPage = { url: '', status: 0n, body: '', problem: '' };
export const emptyWrite = {
  user: '',
  verb: '',
  kind: '',
  namespace: '',
  name: '',
  reason: '',
  fields: [] as string[],
};

const pagesMax = 50;
const writesMax = 200;

/** Matches the users of the cluster's own components. */
export const systemUser = /^system:(?!serviceaccount:(?!kube-system:))/;

/** The pages that the browser opened and the writes that were made in one step, oldest first. */
export class StepHistory {
  pages: readonly (typeof emptyPage)[] = [];
  writes: readonly (typeof emptyWrite)[] = [];

  /**
   * Returns whether the entry changed one of the lists.
   * @param previous the object before a write.
   */
  handleEntry(entry: TraceEntry, previous: ApiObject | undefined): boolean {
    const visit = visitOf(entry);
    if (visit !== undefined) {
      const page = {
        ...emptyPage,
        url: visit.url,
        ...(visit.state === 'loaded' && { status: BigInt(visit.status), body: visit.page.body }),
        ...(visit.state === 'failed' && { problem: visit.problem }),
      };
      const earlier = this.pages.slice(-pagesMax, visit.state === 'begun' ? undefined : -1);
      this.pages = [...earlier, page];
      return true;
    }
    const record = recordOf(entry);
    if (record?.type !== 'write' || systemUser.test(record.user)) return false;
    const { user, verb, object, because } = record;
    const { name, namespace = '' } = object.metadata;
    const fields = verb === 'update' && previous ? changedFields(previous, object) : [];
    const write = {
      user,
      verb,
      kind: object.kind,
      namespace,
      name,
      reason: formatReason(because),
      fields,
    };
    this.writes = [...this.writes.slice(1 - writesMax), write];
    return true;
  }
}
