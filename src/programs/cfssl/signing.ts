/** Signing profiles, and the certificates that cfssl issues with them. */
import type { Process } from '../../host/index.ts';
import type { CertificateRequest } from '../../k8s/client/index.ts';
import type { Coroutine } from '../../kernel/index.ts';
import type { ParsedArgs } from '../../lib/flags/getopt.ts';
import { parseGoDuration } from '../../lib/go/duration.ts';
import type { Json } from '../../lib/json.ts';
import {
  type Certificate,
  decodeCertificate,
  encodeCertificate,
} from '../../lib/x509/certificate.ts';
import { isKeyOf } from '../../lib/x509/keys.ts';
import { backdateMs, signCertificate } from '../../lib/x509/verify.ts';
import { serialOf } from '../../shell/commands/openssl/certificate-text.ts';
import {
  CfsslError,
  codedError,
  listOf,
  log,
  objectOf,
  parseObject,
  readFields,
  readFile,
} from './invocation.ts';

export interface SigningProfile {
  readonly usages: readonly Json[];
  readonly expiry: Json | undefined;
  readonly isCa?: boolean;
}

const defaultProfile: SigningProfile = {
  usages: ['signing', 'key encipherment', 'server auth', 'client auth'],
  expiry: '8760h',
};

/** Maps cfssl's names of usages to openssl's. */
type UsageNames = Readonly<Record<string, string>>;

const keyUsages: UsageNames = {
  signing: 'digitalSignature',
  'digital signature': 'digitalSignature',
  'content commitment': 'nonRepudiation',
  'key encipherment': 'keyEncipherment',
  'data encipherment': 'dataEncipherment',
  'key agreement': 'keyAgreement',
  'cert sign': 'keyCertSign',
  'crl sign': 'cRLSign',
};
const extendedKeyUsages: UsageNames = {
  any: 'anyExtendedKeyUsage',
  'server auth': 'serverAuth',
  'client auth': 'clientAuth',
  'code signing': 'codeSigning',
  'email protection': 'emailProtection',
  timestamping: 'timeStamping',
  'ocsp signing': 'OCSPSigning',
};

function extensionsOf({ usages, isCa }: SigningProfile): Record<string, string> {
  const select = (names: UsageNames): string =>
    [
      ...new Set(
        Object.keys(names)
          .filter((name) => usages.includes(name))
          .map((name) => names[name]),
      ),
    ].join();
  const [basic, extended] = [select(keyUsages), select(extendedKeyUsages)];
  if (basic + extended === '') throw codedError(5100, 'Invalid policy: no key usage available');
  return {
    ...(basic && { keyUsage: `critical,${basic}` }),
    ...(extended && { extendedKeyUsage: extended }),
    basicConstraints: `critical,CA:${isCa ? 'TRUE' : 'FALSE'}`,
  };
}

export const decimalSerialOf = (certificate: Certificate): string =>
  String(BigInt(`0x${serialOf(certificate)}`));

/** Issues a certificate, and returns it as PEM. */
export function issue(
  process: Process,
  request: CertificateRequest,
  profile: SigningProfile,
  authority: Certificate,
): string {
  const lifeMs = parseGoDuration(String(profile.expiry));
  if (lifeMs === undefined)
    throw codedError(5200, `time: invalid duration "${String(profile.expiry ?? '')}"`);
  const notBefore = Math.round(process.site.clock / 60_000) * 60_000 - backdateMs;
  const certificate = signCertificate(
    { ...request, notBefore, notAfter: notBefore + lifeMs, extensions: extensionsOf(profile) },
    authority,
  );
  log(process, `signed certificate with serial number ${decimalSerialOf(certificate)}`);
  return encodeCertificate(certificate);
}

/** Reads the profile that `-config` and `-profile` name. An unknown name selects the default. */
function* loadProfile(process: Process, words: ParsedArgs): Coroutine<SigningProfile> {
  if (!words.has('config')) return defaultProfile;
  const text = yield* readFile(process, words.value('config'));
  const { signing } = readFields(process, parseObject(text, 'Failed to load config file: '), [
    'signing',
  ]);
  const { profiles, default: fallback } = readFields(process, signing, ['profiles', 'default']);
  const chosen = objectOf(profiles)[words.value('profile') ?? ''] ?? fallback;
  if (chosen === undefined) return defaultProfile;
  const fields = readFields(process, chosen, ['usages', 'expiry', 'ca_constraint']);
  return {
    usages: listOf(fields['usages']),
    expiry: fields['expiry'],
    isCa: readFields(process, fields['ca_constraint'], ['is_ca'])['is_ca'] === true,
  };
}

export function* loadCertificate(
  process: Process,
  path: string | undefined,
): Coroutine<Certificate> {
  const certificate = decodeCertificate(yield* readFile(process, path));
  if (certificate === undefined) throw codedError(1002, 'Failed to decode certificate');
  return certificate;
}

/** Signs a request with the CA and the profile that the flags name. */
export function* signWithCa(
  process: Process,
  words: ParsedArgs,
  request: CertificateRequest,
): Coroutine<string> {
  if (!words.has('ca')) throw new CfsslError('need a CA certificate (provide one with -ca)');
  if (!words.has('ca-key')) throw new CfsslError('need a CA key (provide one with -ca-key)');
  const profile = yield* loadProfile(process, words);
  const authority = yield* loadCertificate(process, words.value('ca'));
  if (!isKeyOf(authority, yield* readFile(process, words.value('ca-key'))))
    throw codedError(1000, "x509: provided PrivateKey doesn't match parent's PublicKey");
  return issue(process, request, profile, authority);
}
