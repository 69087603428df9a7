/** `openssl x509`: signs and prints certificates. */
import {
  type Certificate,
  type CertificateRequest,
  decodeCertificate,
  encodeCertificate,
  isKeyOf,
  publicKeyOf,
  subjectOfRequest,
  validityOf,
} from '../../../k8s/client/index.ts';
import type { Coroutine } from '../../../kernel/index.ts';
import { certificateParts, formatSubject } from './certificate-text.ts';
import { configValue, parseConfig } from './config-file.ts';
import { type Invocation, notSimulated, OpensslError } from './invocation.ts';
import { loadPrivateKey } from './keys.ts';
import { signCertificate } from '../../../lib/x509/verify.ts';
import {
  type Extensions,
  extensionSection,
  formatExtensions,
  parseExtensions,
} from './extensions.ts';

export function parseCertificate(text: string, what: string, path: string): Certificate {
  const certificate = decodeCertificate(text);
  if (certificate !== undefined) return certificate;
  throw new OpensslError(`Could not read ${what} from ${path}\nUnable to load ${what}`);
}

/**
 * Issues a certificate that is valid for `-days`, signed by `-CA` or else self-signed.
 * @param mismatch the error for a CA key that does not belong to the CA's certificate.
 */
export function issueCertificate(
  call: Invocation,
  request: CertificateRequest,
  mismatch: string,
): string {
  const days = call.value('days') ?? '30';
  if (!/^-?\d+$/.test(days))
    throw new OpensslError(`${call.process.args[1]}: Can't parse "${days}" as a number`);
  const notBefore = Math.floor(call.process.site.clock);
  const own = { ...request, notBefore, notAfter: notBefore + Number(days) * 86_400_000 };
  const path = call.value('CA');
  if (path === undefined) return encodeCertificate({ ...own, issuerKey: publicKeyOf(own) });
  const authority = parseCertificate(call.read(path, 'CA certificate'), 'CA certificate', path);
  const keyPath = call.value('CAkey') ?? path;
  loadPrivateKey(call, keyPath, 'CA private key');
  if (!isKeyOf(authority, call.read(keyPath, 'CA private key'))) throw new OpensslError(mismatch);
  return encodeCertificate(signCertificate(own, authority));
}

/** `openssl x509 -req`. The request's extensions are dropped unless they are copied. */
function signRequest(call: Invocation, text: string): string {
  const request = subjectOfRequest(text);
  if (request === undefined) throw new OpensslError('Unable to load certificate request input');
  const ownKey = call.value('signkey') ?? call.value('key');
  if (ownKey === undefined && !call.has('CA'))
    throw new OpensslError(
      'We need a private key to sign with, use -signkey or -CAkey or -CA <file> with private key',
    );
  const path = call.value('extfile');
  const config = parseConfig(path === undefined ? '' : call.read(path, 'extensions'));
  const section = call.value('extensions') ?? configValue(config, 'default', 'extensions');
  const entries = path === undefined ? [] : extensionSection(config, section ?? 'default');
  const given = parseExtensions(call, entries, config);
  const copied: Extensions = call.value('copy_extensions')?.startsWith('copy') ? request : {};
  call.process.printError(
    `Certificate request self-signature ok\nsubject=${formatSubject(request)}\n`,
  );
  return issueCertificate(
    call,
    {
      ...request,
      ...(ownKey === undefined ? {} : { key: loadPrivateKey(call, ownKey) }),
      names: given.names.length > 0 ? given.names : (copied.names ?? []),
      extensions: { ...copied.extensions, ...given.extensions },
    },
    'CA certificate and CA private key do not match',
  );
}

/** Returns the output of `-ext`. A missing extension is refused, since a real certificate may have it. */
function selectExtensions(certificate: Certificate, list: string): string {
  const [texts, names] = [formatExtensions(certificate), list.split(',')];
  const missing = names.find((name) => !texts.has(name));
  if (missing !== undefined) throw notSimulated(`x509 -ext ${missing} for this certificate`);
  return names.map((name) => texts.get(name)).join('');
}

export function* x509Command(call: Invocation): Coroutine<number> {
  const { site } = call.process;
  const input = yield* call.input('certificate');
  const text = call.has('req') ? signRequest(call, input) : input;
  const certificate = parseCertificate(text, 'certificate', call.inputName);
  const parts = certificateParts(certificate, site, call.has('sha256'));
  const printed = call.options
    .map(([name, value]) =>
      name === 'ext' ? selectExtensions(certificate, value) : (parts.get(name) ?? ''),
    )
    .join('');
  const seconds = call.value('checkend');
  if (seconds === undefined) {
    call.write(printed + (call.has('noout') || call.has('nocert') ? '' : encodedAlone(text)));
    return 0;
  }
  const isOver = site.clock + Number(seconds) * 1000 >= validityOf(certificate, site).notAfter;
  call.write(`${printed}Certificate will ${isOver ? '' : 'not '}expire\n`);
  return isOver ? 1 : 0;
}

/** Returns the first certificate of a file, without a key or further certificates. */
const encodedAlone = (text: string): string =>
  `${/-----BEGIN CERTIFICATE-----[^]*?-----END CERTIFICATE-----/.exec(text)?.[0]}\n`;
