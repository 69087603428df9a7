/** The OpenPGP keys of repositories. A key is a line of metadata, without real key material. */
import { decodeBase64, encodeBase64 } from '../../../../lib/formats/base64.ts';

export interface SigningKey {
  /** The id of the signing key or subkey. */
  readonly id: string;
  readonly fingerprint: string;
  readonly user: string;
  /** As gpg lists it: `rsa4096 2017-02-22 [SCEA]`. */
  readonly kind: string;
}

/** Formats a key for a keyring. */
export const keyLine = ({ id, fingerprint, user, kind }: SigningKey): string =>
  `public key ${[id, fingerprint, user, kind].join('\t')}\n`;

/** Formats a key in ASCII armour, as it is published. */
export const toAsciiArmor = (key: SigningKey): string =>
  '-----BEGIN PGP PUBLIC KEY BLOCK-----\n\n' +
  encodeBase64(keyLine(key)).replace(/.{1,64}/g, '$&\n') +
  '-----END PGP PUBLIC KEY BLOCK-----\n';

export const isArmoured = (text: string): boolean => text.startsWith('-----BEGIN PGP');

export const withoutArmour = (text: string): string =>
  decodeBase64(text.replace(/^-----.*$/gm, '').replace(/\s/g, '')) ?? '';

/** Parses the keys in a keyring or an armoured text. */
export const parseSigningKeys = (text = ''): readonly SigningKey[] =>
  [...(isArmoured(text) ? withoutArmour(text) : text).matchAll(/^public key (.*)$/gm)].map(
    ([, line = '']) => {
      const [id = '', fingerprint = id, user = '', kind = ''] = line.split('\t');
      return { id, fingerprint, user, kind };
    },
  );

/** Formats a fingerprint in groups of four digits. */
export const formatFingerprint = (fingerprint: string): string =>
  fingerprint.replace(/.{4}(?=.)/g, '$& ');
