/** Follows which objects people write, as opposed to the cluster's components. */
import type { ApiObject } from '../../api/object.ts';
import type { Ms, TraceEntry } from '../../kernel/index.ts';
import { recordOf } from '../../trace/records.ts';
import { systemUser } from '../goals/step-history.ts';

export const keyOf = ({ kind, metadata }: ApiObject): string =>
  `${kind} ${metadata.namespace ?? ''}/${metadata.name}`;

/** The time of each object's last write, by key. */
export type WriteTimes = Map<string, Ms>;

export const recordWrites =
  (times: WriteTimes) =>
  (entry: TraceEntry): void => {
    const record = recordOf(entry);
    if (record?.type === 'write' && !systemUser.test(record.user))
      times.set(keyOf(record.object), entry.at);
  };
