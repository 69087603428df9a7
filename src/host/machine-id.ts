/** Deterministic machine ids, derived from a machine's properties. */
import { fnv1a, fnvOffsetBasis } from '../kernel/fnv.ts';

/** Hashes a text to 32 hexadecimal digits. */
export function hexIdFrom(text: string): string {
  let id = '';
  for (let round = 0; round < 4; round++) {
    let hash = fnv1a(text, fnvOffsetBasis ^ Math.imul(round + 1, 0x9e3779b1));
    hash = Math.imul(hash ^ (hash >>> 16), 0x85ebca6b);
    id += ((hash ^ (hash >>> 13)) >>> 0).toString(16).padStart(8, '0');
  }
  return id;
}

/** Formats 32 hexadecimal digits as a version 4 UUID. */
export const uuidFrom = (id: string): string =>
  [
    id.slice(0, 8),
    id.slice(8, 12),
    `4${id.slice(13, 16)}`,
    `8${id.slice(17, 20)}`,
    id.slice(20),
  ].join('-');

/** Returns the firmware's UUID, as in /sys/class/dmi/id/product_uuid. */
export const systemUuidOf = ({
  name,
  mac,
}: {
  readonly name: string;
  readonly mac: string;
}): string => uuidFrom(hexIdFrom(`${name}/${mac}`));

/** Returns the contents of /etc/machine-id. */
export const machineIdOf = ({
  name,
  mac,
}: {
  readonly name: string;
  readonly mac: string;
}): string => hexIdFrom(`${name}/${mac}`);
