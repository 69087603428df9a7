/** Reads and writes PEM blocks. Upstream: Go's encoding/pem. */
import { encodeBase64 } from '../formats/base64.ts';
import { memoize } from '../memoize.ts';

export interface PemBlock {
  /** The label, such as `CERTIFICATE` or `RSA PRIVATE KEY`. */
  readonly type: string;
  /** The content in base64, without line breaks. */
  readonly body: string;
}

/** Returns the PEM blocks of a text. Other lines are skipped. */
export const readPemBlocks = memoize(
  (text): readonly PemBlock[] =>
    [...text.matchAll(/-----BEGIN ([A-Z\d ]+)-----([\sA-Za-z\d+/=]*)-----END \1-----/g)].map(
      ([, type = '', body = '']) => ({ type, body: body.replaceAll(/\s/g, '') }),
    ),
  32,
);

export function encodePem(type: string, content: string): string {
  const lines = encodeBase64(content).match(/.{1,64}/g) ?? [];
  return [`-----BEGIN ${type}-----`, ...lines, `-----END ${type}-----`, ''].join('\n');
}
