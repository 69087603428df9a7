/** OpenPGP keys of repositories: a line that names the key, where real ones have numbers. */
import { decodeBase64, encodeBase64 } from '../../../../lib/base64.ts';

export interface SigningKey {
  /** Of the key, or the subkey, that signs. */
  readonly id: string;
  readonly fingerprint: string;
  readonly user: string;
  /** As gpg lists it: `rsa4096 2017-02-22 [SCEA]`. */
  readonly kind: string;
}

/** A key as a keyring has it. */
export const keyLine = ({ id, fingerprint, user, kind }: SigningKey): string =>
  `public key ${[id, fingerprint, user, kind].join('\t')}\n`;

/** A key as it is published. */
export const armoured = (key: SigningKey): string =>
  '-----BEGIN PGP PUBLIC KEY BLOCK-----\n\n' +
  encodeBase64(keyLine(key)).replace(/.{1,64}/g, '$&\n') +
  '-----END PGP PUBLIC KEY BLOCK-----\n';

export const isArmoured = (text: string): boolean => text.startsWith('-----BEGIN PGP');

export const withoutArmour = (text: string): string =>
  decodeBase64(text.replace(/^-----.*$/gm, '').replace(/\s/g, '')) ?? '';

/** The keys in a text of either form. */
export const keysIn = (text = ''): readonly SigningKey[] =>
  [...(isArmoured(text) ? withoutArmour(text) : text).matchAll(/^public key (.*)$/gm)].map(
    ([, line = '']) => {
      const [id = '', fingerprint = id, user = '', kind = ''] = line.split('\t');
      return { id, fingerprint, user, kind };
    },
  );

/** A fingerprint as people compare it. */
export const inGroups = (fingerprint: string): string => fingerprint.replace(/.{4}(?=.)/g, '$& ');
