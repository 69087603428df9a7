/**
 * A snapshot as a self-contained file that can be copied to any machine.
 *
 * Simplified (etcd): A snapshot file is JSON, and has only the latest version of each key.
 */
import { freeze } from '../../api/freeze.ts';
import { fnv32a } from '../../api/names.ts';
import type { Database, DatabaseImage } from './database.ts';

const headOf = (body: string): string => `etcd snapshot ${fnv32a(body).toString(16)}\n`;

/** Serializes the current content of a database. */
export function snapshotText({ image, store }: Database): string {
  const { revision } = store;
  const versions = store.range({ key: '', end: '\uffff' }).kvs;
  const kept: DatabaseImage = {
    ...image,
    store: { revision, compacted: revision, versions, log: [] },
  };
  const body = `${JSON.stringify(kept)}\n`;
  return headOf(body) + body;
}

/** Parses a snapshot file. Returns undefined if it is damaged or is not a snapshot. */
export function readSnapshot(text: string): DatabaseImage | undefined {
  const body = text.slice(text.indexOf('\n') + 1);
  return text.startsWith(headOf(body)) ? freeze(JSON.parse(body) as DatabaseImage) : undefined;
}
