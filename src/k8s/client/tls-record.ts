/** HTTPS messages as text, for a forwarded port. Each is sent whole, as one piece of the stream. */
import { isObject } from '../../lib/json.ts';

/** The first bytes of a TLS record with application data. */
const recordStart = '\x17\x03\x03';

const isTlsMessage = (payload: unknown): boolean =>
  isObject(payload) &&
  /^(request|response|certificate)$/.test(String(payload['type'])) &&
  isObject(payload[String(payload['type'])]);

/** Returns the text of an HTTPS message, or undefined for any other payload. */
export const toTlsRecord = (payload: unknown): string | undefined =>
  isTlsMessage(payload) ? recordStart + JSON.stringify(payload) : undefined;

/** Returns the message in a piece of the stream, or undefined if the piece is something else. */
export function fromTlsRecord(text: string): unknown {
  if (!text.startsWith(recordStart)) return undefined;
  try {
    const message: unknown = JSON.parse(text.slice(recordStart.length));
    return isTlsMessage(message) ? message : undefined;
  } catch {
    // A real client's encrypted data.
    return undefined;
  }
}
