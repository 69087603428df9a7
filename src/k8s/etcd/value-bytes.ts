/**
 * The bytes that a real etcd would hold. The API server stores objects by reference, so they are
 * encoded only when someone reads them with etcdctl or from a file.
 *
 * Simplified (etcd): CustomResourceDefinitions and APIServices appear in etcd as JSON. The data file
 * and snapshots show keys and values one after another, without managedFields or a B+tree.
 */
import { encodeProtobuf } from '../../api/protobuf-encoder.ts';
import { bytesOf, textOf } from '../../kernel/bytes.ts';
import { fnv1aOfBytes } from '../../kernel/fnv.ts';
import type { JsonObject } from '../../lib/json.ts';
import type { KeyValue } from './protocol.ts';

/** The parts of the API server's `StoredValue` that determine its bytes. */
interface StoredObject {
  readonly object?: JsonObject;
  readonly history?: { readonly entries: readonly object[] } | undefined;
  /** The prefix of an encrypted value, such as `k8s:enc:aescbc:v1:key1:`. */
  readonly cipher?: string;
}

/** Returns unreadable bytes to stand in for ciphertext: an IV, and whole blocks of 16 bytes. */
function scramble(plain: Uint8Array): Uint8Array {
  let word = fnv1aOfBytes(plain);
  return Uint8Array.from({ length: 32 + plain.length - (plain.length % 16) }, (_, at) => {
    word = Math.imul(word ^ (word >>> 15), 0x2c1b3c6d) + at;
    return word >>> 24;
  });
}

/** Returns a value's bytes as text (kernel/bytes.ts). */
export function formatValue(value: unknown, hasManagedFields = true): string {
  if (typeof value === 'string') return value;
  const { object, history, cipher } = (value ?? {}) as StoredObject;
  if (object === undefined) return value === undefined ? '' : JSON.stringify(value);
  const managedFields = hasManagedFields ? (history?.entries ?? []) : [];
  const metadata = { ...(object['metadata'] as object), managedFields };
  const whole = managedFields.length === 0 ? object : ({ ...object, metadata } as JsonObject);
  const bytes = encodeProtobuf(whole) ?? bytesOf(`${JSON.stringify(whole)}\n`);
  return cipher === undefined ? textOf(bytes) : cipher + textOf(scramble(bytes));
}

const formattedVersions = new WeakMap<KeyValue, string>();

/** Returns keys and values as they lie in a database file, where `grep` and `strings` find them. */
export const formatVersions = (versions: readonly KeyValue[]): string =>
  versions
    .map((version) => {
      const text =
        formattedVersions.get(version) ??
        `\0\n${version.key}\0${formatValue(version.value, false)}`;
      formattedVersions.set(version, text);
      return text;
    })
    .join('');
