/**
 * A snapshot as a self-contained file that can be copied to any machine: a checksum, a line from
 * which the database is restored, and the keys and values as a real file shows them.
 *
 * Simplified (etcd): A snapshot file has Kubarium's own format, and only the latest version of each
 * key.
 */
import { freeze } from '../../api/freeze.ts';
import { fnv32a } from '../../api/names.ts';
import { decodeBase64, encodeBase64 } from '../../lib/formats/base64.ts';
import type { Database, DatabaseImage } from './database.ts';
import { formatVersions } from './value-bytes.ts';

const headOf = (body: string): string => `etcd snapshot ${fnv32a(body).toString(16)}\n`;

/** Serializes the current content of a database. */
export function snapshotText({ image, store }: Database): string {
  const { revision } = store;
  const versions = store.range({ key: '', end: '\uffff' }).kvs;
  const kept: DatabaseImage = {
    ...image,
    store: { revision, compacted: revision, versions, log: [] },
  };
  // The JSON includes encrypted values, so neither `grep` nor `strings` may find anything in it.
  const hidden = encodeBase64(JSON.stringify(kept)).replaceAll(/.../g, '$&\0');
  const body = `${hidden}\n${formatVersions(versions)}\n`;
  return headOf(body) + body;
}

/** Parses a snapshot file. Returns undefined if it is damaged or is not a snapshot. */
export function readSnapshot(text: string): DatabaseImage | undefined {
  const body = text.slice(text.indexOf('\n') + 1);
  if (!text.startsWith(headOf(body))) return undefined;
  const line = body.slice(0, body.indexOf('\n'));
  // Earlier releases wrote plain JSON.
  const json = line.startsWith('{') ? line : decodeBase64(line.replaceAll('\0', ''));
  return freeze(JSON.parse(json ?? '') as DatabaseImage);
}
