/** Deterministic machine ids, derived from a machine's properties. */
import { hexIdFrom } from '../../kernel/fnv.ts';

export { hexIdFrom };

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
