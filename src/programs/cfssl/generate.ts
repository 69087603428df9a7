/** `cfssl genkey`, `gencert` and `sign`. Each prints its PEM texts as JSON, for cfssljson. */
import type { Process } from '../../host/index.ts';
import {
  type CertificateRequest,
  encodeCertificateRequest,
  subjectOfRequest,
} from '../../k8s/client/index.ts';
import type { Coroutine } from '../../kernel/index.ts';
import type { ParsedArgs } from '../../lib/flags/getopt.ts';
import type { Json, JsonObject } from '../../lib/json.ts';
import { type CertificateSubject, subjectWith } from '../../lib/x509/certificate.ts';
import { publicKeyOfPrivateKey } from '../../lib/x509/keys.ts';
import { generateKey } from '../../shell/commands/openssl/keys.ts';
import {
  type CfsslCommand,
  CfsslError,
  codedError,
  listOf,
  log,
  parseObject,
  readFields,
  readFile,
} from './invocation.ts';
import { issue, signWithCa } from './signing.ts';

const attributeTypes = ['c', 'st', 'l', 'o', 'ou'];

function subjectOf(process: Process, { names, cn }: JsonObject): CertificateSubject {
  const parts = listOf(names).map((name) => readFields(process, name, attributeTypes));
  const attributes = attributeTypes.flatMap((type) =>
    parts.map((part) => [type.toUpperCase(), String(part[type] ?? '')] as const),
  );
  return subjectWith([...attributes, ['CN', String(cn ?? '')]]);
}

function generatePrivateKey(process: Process, wanted: Json | undefined): string {
  const { algo = 'ecdsa', size = 256 } = readFields(process, wanted, ['algo', 'size']);
  const bits = Number(size);
  log(process, `generating key: ${String(algo)}-${bits}`);
  if (algo === 'ecdsa') {
    if (![256, 384, 521].includes(bits)) throw codedError(2400, 'invalid curve');
    return generateKey({ process }, 512, 'EC PRIVATE KEY');
  }
  if (algo === 'ed25519') return generateKey({ process }, 512);
  if (algo !== 'rsa') throw codedError(2400, 'invalid algorithm');
  if (!(bits >= 2048)) throw codedError(2400, 'RSA key is too weak');
  if (bits > 8192) throw codedError(2400, 'RSA key size too large');
  return generateKey({ process }, bits, 'RSA PRIVATE KEY');
}

function* readOnlyOperand(process: Process, { operands }: ParsedArgs): Coroutine<string> {
  if (operands.length > 1)
    throw new CfsslError('only one argument is accepted, please check with usage');
  return yield* readFile(process, operands[0]);
}

/** Replaces a request's alternative names with those of `-hostname`. */
function withHostnames(request: CertificateRequest, words: ParsedArgs): CertificateRequest {
  const hosts = words.value('hostname');
  return hosts ? { ...request, names: hosts.split(',') } : request;
}

/** Generates a key and a request. With `-initca` or `signs`, it also issues a certificate. */
function* generate(process: Process, words: ParsedArgs, signs: boolean): Coroutine {
  const text = yield* readOnlyOperand(process, words);
  const fields = readFields(process, parseObject(text), ['cn', 'names', 'hosts', 'key', 'ca']);
  const isCa = words.has('initca');
  if (!isCa && fields['ca'] !== undefined)
    throw new CfsslError('ca section only permitted in initca');
  if (isCa && words.has('ca-key'))
    throw new CfsslError('cfssl: -initca with -ca-key is not simulated in Kubarium');
  if (isCa && signs) log(process, 'generating a new CA key and certificate from CSR');
  log(process, 'generate received request');
  log(process, 'received CSR');
  const key = generatePrivateKey(process, fields['key']);
  const request = withHostnames(
    {
      ...subjectOf(process, fields),
      key: publicKeyOfPrivateKey(key) ?? '',
      names: listOf(fields['hosts']).map(String).filter(Boolean),
    },
    words,
  );
  log(process, 'encoded CSR');
  let cert: string | undefined;
  if (isCa) {
    const { expiry = '43800h' } = readFields(process, fields['ca'], ['expiry']);
    cert = issue(process, request, { usages: ['cert sign', 'crl sign'], expiry, isCa }, request);
  } else if (signs) {
    cert = yield* signWithCa(process, words, request);
    if (!request.names?.length) log(process, 'This certificate lacks a "hosts" field.', 'WARNING');
  }
  process.print(`${JSON.stringify({ cert, csr: encodeCertificateRequest(request), key })}\n`);
}

const signingFlags = 'ca= ca-key= config= profile= hostname=';

export const genkey: CfsslCommand = {
  flags: 'initca',
  run: (process, words) => generate(process, words, false),
};

export const gencert: CfsslCommand = {
  flags: `initca ${signingFlags}`,
  run: (process, words) => generate(process, words, true),
};

export const sign: CfsslCommand = {
  flags: signingFlags,
  *run(process, words) {
    if (words.operands.length === 2)
      throw new CfsslError('cfssl: sign with a subject file is not simulated in Kubarium');
    const csr = yield* readOnlyOperand(process, words);
    const request = subjectOfRequest(csr);
    if (request === undefined) throw codedError(9002, 'CSR Decode failed');
    const cert = yield* signWithCa(process, words, withHostnames(request, words));
    process.print(`${JSON.stringify({ cert, csr })}\n`);
  },
};
