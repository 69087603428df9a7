/**
 * The parts of openssl that user and Ingress certificates need: keys, certificate requests,
 * self-signed certificates, and inspection. Keys are random characters; a certificate is a record
 * of its subject (lib/x509/certificate.ts).
 */
import { base64Letters, decodeBase64, encodeBase64 } from '../../lib/base64.ts';
import { sha256 } from '../../lib/sha256.ts';
import { normalizePath, type Process, type Program, sleep, take } from '../../host/index.ts';
import { hexIdFrom } from '../../host/machine-id.ts';
import {
  type CertificateSubject,
  decodeCertificate,
  encodeCertificate,
  encodeCertificateRequest,
  publicKeyOf,
  signatureOf,
  subjectOfRequest,
  validityOf,
} from '../../k8s/client/index.ts';
import type { Coroutine } from '../../kernel/index.ts';
import { readInput } from '../command.ts';
import { certificateParts, formatSubject } from './openssl-text.ts';

const pemBlock = (name: string, body: string): string => {
  const lines = encodeBase64(body).match(/.{1,64}/g) ?? [];
  return [`-----BEGIN ${name}-----`, ...lines, `-----END ${name}-----`, ''].join('\n');
};

const randomText = ({ site: { random } }: Process, count: number): string =>
  Array.from({ length: count }, () => String.fromCharCode(33 + random.below(94))).join('');

const keyText = (process: Process, bits: number): string =>
  pemBlock('PRIVATE KEY', randomText(process, Math.floor(bits * 0.58)));

/** Parses a subject such as `/CN=jane/O=dev`. */
function subjectOf(text: string): CertificateSubject {
  const parts = text.split('/').filter((part) => part !== '');
  const values = (name: string) =>
    parts.filter((part) => part.startsWith(name)).map((part) => part.slice(name.length));
  return { commonName: values('CN=')[0] ?? '', organizations: values('O='), written: text };
}

class Invocation {
  readonly process: Process;
  private readonly args: readonly string[];

  constructor(process: Process) {
    this.process = process;
    this.args = process.args.slice(2);
  }

  has(name: string): boolean {
    return this.args.includes(name);
  }

  value(name: string): string | undefined {
    const at = this.args.indexOf(name);
    return at < 0 ? undefined : this.args[at + 1];
  }

  /** The last argument, unless it is an option. */
  get last(): string | undefined {
    const last = this.args.at(-1);
    return last?.startsWith('-') ? undefined : last;
  }

  /** Writes to the file that the option names, or to standard output. */
  write(text: string, option = '-out'): number {
    const path = this.value(option);
    if (path === undefined) this.process.print(text);
    else if (this.process.files.write(normalizePath(path, this.process.cwd), text) !== undefined) {
      return this.fail(`Can't open "${path}" for writing, No such file or directory`);
    }
    return 0;
  }

  read(option: string): string | undefined {
    const path = this.value(option) ?? '';
    const text = this.process.files.read(normalizePath(path, this.process.cwd));
    if (text === undefined) {
      this.fail(`Could not open file or uri for loading from ${path}: No such file or directory`);
    }
    return text;
  }

  fail(message: string): number {
    this.process.printError(`${message}\n`);
    return 1;
  }
}

/** Reads the subject from a `-config` file: `CN = jane`, `organizationName = dev`. */
function subjectIn(text: string): CertificateSubject {
  const values = (pattern: RegExp) =>
    [...text.matchAll(pattern)].map(([, value = '']) => value.trim());
  return {
    commonName: values(/^\s*(?:CN|commonName)\s*=\s*(.*)$/gm)[0] ?? '',
    organizations: values(/^\s*(?:\d+\.)?(?:O|organizationName)\s*=\s*(.*)$/gm),
  };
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
    'You are about to be asked to enter information that will be incorporated\n' +
      'into your certificate request.\nWhat you are about to enter is what is called a Distinguished Name or a DN.\n' +
      'There are quite a few fields but you can leave some blank\n' +
      "For some fields there will be a default value,\nIf you enter '.', the field will be left blank.\n-----\n",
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

/** `openssl req -in`: prints a certificate request. */
function showRequest(call: Invocation): number {
  const text = call.read('-in');
  if (text === undefined) return 1;
  const subject = subjectOfRequest(text);
  if (subject === undefined)
    return call.fail(`Could not read certificate request from ${call.value('-in')}`);
  if (call.has('-text'))
    call.process.print(
      `Certificate Request:\n    Data:\n        Subject: ${formatSubject(subject)}\n`,
    );
  if (call.has('-subject')) call.process.print(`subject=${formatSubject(subject)}\n`);
  return call.has('-noout') ? 0 : call.write(text);
}

/** Issues a certificate valid for `-days`, signed by `-CA` or self-signed. */
function issueCertificate(call: Invocation, subject: CertificateSubject): string {
  const { files, cwd, site } = call.process;
  const file = (option: string) => files.read(normalizePath(call.value(option) ?? '', cwd)) ?? '';
  const secret = ['-in', '-key', '-keyout', '-signkey'].map(file).join('');
  const notBefore = Math.floor(site.clock);
  const notAfter = notBefore + (Number(call.value('-days') ?? 30) || 0) * 86_400_000;
  const own = { ...subject, key: hexIdFrom(secret), notBefore, notAfter };
  const authority = decodeCertificate(file('-CA'));
  return encodeCertificate({ ...own, issuerKey: own.key, ...signatureOf(authority) });
}

/** `openssl x509 -req`: signs a certificate request with a CA's key. */
function sign(call: Invocation): number {
  const text = call.read('-in');
  if (text === undefined) return 1;
  const subject = subjectOfRequest(text);
  if (subject === undefined)
    return call.fail(`Could not read certificate request from ${call.value('-in')}`);
  const signers = ['-CA', '-CAkey', '-signkey', '-key'].filter((option) => call.has(option));
  if (signers.length === 0)
    return call.fail(
      'We need a private key to sign with, use -signkey or -CAkey or -CA <file> with private key',
    );
  if (signers.some((option) => call.read(option) === undefined)) return 1;
  call.process.printError(
    `Certificate request self-signature ok\nsubject=${formatSubject(subject)}\n`,
  );
  return call.write(issueCertificate(call, subject));
}

function* request(call: Invocation): Coroutine<number> {
  const { process } = call;
  if (call.has('-in')) return showRequest(call);
  const bits = Number(/rsa:(\d+)/.exec(call.value('-newkey') ?? '')?.[1] ?? 2048);
  if (call.has('-newkey')) {
    process.printError('-----\n');
    const code = call.write(keyText(process, bits), '-keyout');
    if (code !== 0) return code;
  } else if (call.has('-key') && call.read('-key') === undefined) return 1;
  const config = call.has('-config') && !call.has('-subj') ? call.read('-config') : '';
  if (config === undefined) return 1;
  const subject = call.has('-subj')
    ? subjectOf(call.value('-subj') ?? '')
    : config !== ''
      ? subjectIn(config)
      : yield* promptForSubject(process);
  if (subject === undefined)
    return call.fail('\nkubarium: give the subject with -subj "/CN=name/O=group"');
  return call.write(
    call.has('-x509') ? issueCertificate(call, subject) : encodeCertificateRequest(subject),
  );
}

function* show(call: Invocation): Coroutine<number> {
  const { process } = call;
  const text = call.has('-in') ? call.read('-in') : yield* readInput(process);
  if (text === undefined) return 1;
  const certificate = decodeCertificate(text);
  if (certificate === undefined) {
    return call.fail(`Could not read certificate from ${call.value('-in') ?? '<stdin>'}`);
  }
  if (call.has('-pubkey')) process.print(pemBlock('PUBLIC KEY', publicKeyOf(certificate)));
  const parts = certificateParts(certificate, process.site);
  process.print(process.args.map((word) => parts.get(word) ?? '').join(''));
  const seconds = call.value('-checkend');
  if (seconds === undefined) return call.has('-noout') ? 0 : call.write(text);
  const { notAfter } = validityOf(certificate, process.site);
  const isOver = process.site.clock + Number(seconds) * 1000 >= notAfter;
  process.print(isOver ? 'Certificate will expire\n' : 'Certificate will not expire\n');
  return isOver ? 1 : 0;
}

/** `openssl rsa -pubin`: converts a public key to PEM or DER. */
function* publicKey(call: Invocation): Coroutine<number> {
  const text = call.has('-in') ? call.read('-in') : yield* readInput(call.process);
  if (text === undefined) return 1;
  const body = /-----BEGIN PUBLIC KEY-----([^-]*)-----END/.exec(text)?.[1];
  if (!call.has('-pubin')) return call.has('-noout') ? 0 : call.write(text);
  if (body === undefined) return call.fail('Could not find public key from <stdin>');
  call.process.printError('writing RSA key\n');
  const bytes = decodeBase64(body.replaceAll(/\s/g, '')) ?? '';
  return call.write(
    /^der$/i.test(call.value('-outform') ?? '') ? bytes : pemBlock('PUBLIC KEY', bytes),
  );
}

/** `openssl dgst -sha256`: prints the digest of a file or of standard input. */
function* digest(call: Invocation): Coroutine<number> {
  const path = call.last;
  const { process } = call;
  const text =
    path === undefined
      ? yield* readInput(process)
      : process.files.read(normalizePath(path, process.cwd));
  if (text === undefined)
    return call.fail(`Can't open "${path}" for reading, No such file or directory`);
  const hex = [...sha256(text)].map((word) => word.toString(16).padStart(8, '0')).join('');
  return call.write(
    call.has('-r') ? `${hex} *${path ?? 'stdin'}\n` : `SHA2-256(${path ?? 'stdin'})= ${hex}\n`,
  );
}

function random(call: Invocation): number {
  const count = Number(call.last ?? 16);
  const bytes = Array.from({ length: count }, () => call.process.site.random.below(256));
  if (call.has('-hex')) {
    return call.write(`${bytes.map((one) => one.toString(16).padStart(2, '0')).join('')}\n`);
  }
  const length = Math.ceil((count * 8) / 6);
  const text = Array.from({ length }, () => base64Letters[call.process.site.random.below(64)]).join(
    '',
  );
  return call.write(`${text.padEnd(Math.ceil(count / 3) * 4, '=')}\n`);
}

function* main(process: Process): Coroutine<number> {
  const call = new Invocation(process);
  switch (process.args[1]) {
    case 'version':
      process.print('OpenSSL 3.0.16 11 Feb 2025 (Library: OpenSSL 3.0.16 11 Feb 2025)\n');
      return 0;
    case 'genrsa':
    case 'genpkey':
      // Generating primes takes time.
      yield* sleep(Number(call.last) > 2048 ? 1_500 : 200);
      return call.write(keyText(process, Number(call.last ?? 2048)));
    case 'req':
      return yield* request(call);
    case 'x509':
      return call.has('-req') ? sign(call) : yield* show(call);
    case 'rsa':
    case 'pkey':
      return yield* publicKey(call);
    case 'dgst':
      return yield* digest(call);
    case 'rand':
      return random(call);
    default:
      return call.fail(`kubarium: openssl ${process.args[1] ?? ''} is not simulated`);
  }
}

export const openssl: Program = { name: 'openssl', main };
