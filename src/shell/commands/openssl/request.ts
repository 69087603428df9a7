/** `openssl req`: creates and prints certificate requests, and creates self-signed certificates. */
import { type Process, take } from '../../../host/index.ts';
import {
  type CertificateRequest,
  type CertificateSubject,
  encodeCertificateRequest,
  publicKeyOf,
  publicKeyOfPrivateKey,
  subjectOfRequest,
} from '../../../k8s/client/index.ts';
import type { Coroutine } from '../../../kernel/index.ts';
import { formatSubject, omissionNote } from './certificate-text.ts';
import { configValue, type OpensslConfig, parseConfig, subjectInConfig } from './config-file.ts';
import { type Invocation, OpensslError } from './invocation.ts';
import { formatModulus, formatPublicKey, generateKey, loadPrivateKey } from './keys.ts';
import { issueCertificate } from './x509.ts';
import { extensionSection, extensionsText, parseExtensions } from './extensions.ts';

/** Parses a subject such as `/CN=jane/O=dev`. */
function subjectOf(text: string): CertificateSubject {
  if (!text.startsWith('/'))
    throw new OpensslError(
      'req: subject name is expected to be in the format /type0=value0/type1=value1/type2=... ' +
        `where characters may be escaped by \\. This name is not in that format: '${text}'`,
    );
  const parts = text.split('/').filter((part) => part !== '');
  const values = (name: string) =>
    parts.filter((part) => part.startsWith(name)).map((part) => part.slice(name.length));
  return { commonName: values('CN=')[0] ?? '', organizations: values('O='), written: text };
}

const questions: readonly (readonly [string, string])[] = [
  ['Country Name (2 letter code)', 'AU'],
  ['State or Province Name (full name)', 'Some-State'],
  ['Locality Name (eg, city)', ''],
  ['Organization Name (eg, company)', 'Internet Widgits Pty Ltd'],
  ['Organizational Unit Name (eg, section)', ''],
  ['Common Name (e.g. server FQDN or YOUR name)', ''],
  ['Email Address', ''],
];

/** Prompts for a subject. Returns undefined at the end of the input. */
function* promptForSubject(process: Process): Coroutine<CertificateSubject | undefined> {
  process.print(
    'The next questions ask for the subject\n' +
      'of the certificate request.\nTogether, the answers are its Distinguished Name (DN).\n' +
      'You do not need to answer all of them.\n' +
      "Press Enter to accept the value in brackets.\nEnter '.' to leave a field out.\n-----\n",
  );
  const answers: string[] = [];
  for (const [question, defaultValue] of questions) {
    process.print(`${question} [${defaultValue}]:`);
    const line = (yield* take(process.stdin))?.split('\n')[0];
    if (line === undefined) return undefined;
    answers.push(line === '' ? defaultValue : line === '.' ? '' : line);
  }
  const [, , , organization = '', , commonName = ''] = answers;
  return { commonName, organizations: organization === '' ? [] : [organization] };
}

function* readSubject(call: Invocation, config: OpensslConfig): Coroutine<CertificateSubject> {
  const written = call.value('subj');
  if (written !== undefined) return subjectOf(written);
  if (call.has('config')) return subjectInConfig(config);
  const subject = yield* promptForSubject(call.process);
  if (subject !== undefined) return subject;
  throw new OpensslError('\nkubarium: give the subject with -subj "/CN=name/O=group"');
}

/** Returns the public key of `-key`, or that of a new pair. */
function loadOrGenerateKey(call: Invocation): string {
  const path = call.value('key');
  if (path !== undefined) return loadPrivateKey(call, path);
  const text = generateKey(call, Number(/^rsa:(.+)/.exec(call.value('newkey') ?? '')?.[1] ?? 2048));
  call.process.printError('-----\n');
  if (!call.has('nodes') && !call.has('noenc'))
    call.process.printError(
      'A pass phrase is not simulated in Kubarium: the key is not encrypted.\n',
    );
  call.write(text, 'keyout');
  return publicKeyOfPrivateKey(text) ?? '';
}

function* createRequest(call: Invocation, isCertificate: boolean): Coroutine<CertificateRequest> {
  const path = call.value('config');
  const config = parseConfig(path === undefined ? '' : call.read(path, 'configuration'));
  const key = loadOrGenerateKey(call);
  const section = isCertificate
    ? (call.value('extensions') ?? configValue(config, 'req', 'x509_extensions'))
    : (call.value('reqexts') ?? configValue(config, 'req', 'req_extensions'));
  const added = call.options.flatMap(([name, value]) =>
    name === 'addext' ? extensionSection(parseConfig(value), 'default') : [],
  );
  // The default configuration makes a CA. That matters only if another CA signs it.
  const defaults = call.has('CA') ? [['basicConstraints', 'critical,CA:TRUE'] as const] : [];
  const configured = path === undefined ? defaults : extensionSection(config, section);
  const extensions = parseExtensions(call, [...configured, ...added], config);
  return { ...(yield* readSubject(call, config)), ...(key && { key }), ...extensions };
}

function describeRequest(call: Invocation, request: CertificateRequest): string {
  const [subject, key] = [formatSubject(request), publicKeyOf(request)];
  const extension = extensionsText(request, 16);
  const parts = {
    pubkey: formatPublicKey(key),
    text:
      `Certificate Request:\n    Data:\n        Version: 1 (0x0)\n        Subject: ${subject}\n` +
      (extension && `        Attributes:\n            Requested Extensions:\n${extension}`) +
      omissionNote,
    subject: `subject=${subject}\n`,
    modulus: formatModulus(key),
  };
  return Object.entries(parts)
    .map(([option, text]) => (call.has(option) ? text : ''))
    .join('');
}

export function* requestCommand(call: Invocation): Coroutine<number> {
  const isCertificate = call.has('x509') || call.has('CA');
  const isNew = !call.has('in') && (isCertificate || call.has('new') || call.has('newkey'));
  const text = isNew ? undefined : yield* call.input('certificate request');
  const request =
    text === undefined ? yield* createRequest(call, isCertificate) : subjectOfRequest(text);
  if (request === undefined)
    throw new OpensslError(`Could not read certificate request from ${call.inputName}`);
  if (call.has('verify')) call.process.printError('Certificate request self-signature verify OK\n');
  const encoded = isCertificate
    ? issueCertificate(call, request, 'Issuer CA certificate and key do not match')
    : (text ?? encodeCertificateRequest(request));
  call.write(describeRequest(call, request) + (call.has('noout') ? '' : encoded));
  return 0;
}
