/**
 * `openssl s_client`: prints and verifies a server's certificates.
 *
 * Simplified (Certificates and TLS): `openssl s_client` ends after it has printed the certificates, and
 * sends nothing of its input. It leaves out the details of the session.
 */
import { exchange } from '../../../host/net/exchange.ts';
import { isIp } from '../../../host/net/address.ts';
import { isHttpResponse } from '../../../host/net/http.ts';
import { isLocalhostName, resolve } from '../../../host/net/resolver.ts';
import { fromTls, unrecognizedNameError } from '../../../k8s/client/tls-port.ts';
import { presentedCertificate } from '../../../host/net/server-certificate.ts';
import type { ClientMessage } from '../../../k8s/client/wire.ts';
import type { Coroutine } from '../../../kernel/index.ts';
import { type Certificate, encodeCertificate } from '../../../lib/x509/certificate.ts';
import {
  followingError,
  opensslErrorTexts,
  type OpensslVerifyError,
} from '../../../lib/x509/openssl-errors.ts';
import { issuerSubjectOf } from '../../../lib/x509/verify.ts';
import { formatName, formatSubject, formatValidity } from './certificate-text.ts';
import { type Invocation, notSimulated, OpensslError } from './invocation.ts';
import { loadAuthorities, verifyCertificate } from './verify.ts';

const connectErrors: Readonly<Record<string, readonly [number, string]>> = {
  refused: [111, 'Connection refused'],
  unreachable: [113, 'No route to host'],
};

function connectError(reason: string): OpensslError {
  const [errno, text] = connectErrors[reason] ?? [110, 'Connection timed out'];
  return new OpensslError(
    `error:800000${errno.toString(16).toUpperCase()}:system library:BIO_connect:${text}\nconnect:errno=${errno}`,
  );
}

/** Returns the certificate that the server presents. Throws if there is none. */
function* fetchCertificate(call: Invocation): Coroutine<Certificate> {
  const { process } = call;
  const target = call.value('connect') ?? call.args[0] ?? 'localhost';
  const [host = '', port = '4433'] = target.split(':');
  const ip = isLocalhostName(host) ? '127.0.0.1' : yield* resolve(process, host);
  if (ip === undefined || !/^\d+$/.test(port))
    throw new OpensslError(
      'error:10080002:BIO routines:BIO_lookup_ex:system lib:Name or service not known\nconnect:errno=0',
    );
  const serverName =
    call.value('servername') ?? (call.has('noservername') || isIp(host) ? '' : host);
  const request = { method: 'HEAD', path: '/', hello: { serverName, isAlone: true } } as const;
  const message: ClientMessage = { type: 'request', id: 1, request };
  const result = yield* exchange(process, { ip, port: Number(port) }, message, {
    note: 'TLS client hello',
    opened: () => process.print('CONNECTED(00000003)\n'),
  });
  if (result.type === 'failure' && result.phase === 'connect') throw connectError(result.reason);
  const payload = result.type === 'answer' ? result.payload : undefined;
  const certificate = presentedCertificate(payload);
  if (certificate !== undefined) return certificate;
  const response = fromTls(payload);
  if (response !== undefined && response.body !== unrecognizedNameError)
    throw notSimulated(`s_client for the certificate of ${target}`);
  process.print('---\nno peer certificate available\n---\n');
  throw new OpensslError(
    response
      ? 'error:0A000458:SSL routines:ssl3_read_bytes:tlsv1 unrecognized name'
      : isHttpResponse(payload)
        ? 'error:0A00010B:SSL routines:ssl3_get_record:wrong version number'
        : 'error:0A000126:SSL routines:ssl3_read_n:unexpected eof while reading',
  );
}

/** Returns the log of the verification: each error, and then each certificate from the top. */
function formatVerification(
  chain: readonly Certificate[],
  errors: readonly OpensslVerifyError[],
): string {
  const names = chain.map((one, depth) => `depth=${depth} ${formatSubject(one)}\n`);
  const failed = errors.map(
    ({ code, depth }) => `${names[depth]}verify error:num=${code}:${opensslErrorTexts[code]}\n`,
  );
  return [...failed, ...names.toReversed()].map((text) => `${text}verify return:1\n`).join('');
}

function formatCertificates(call: Invocation, certificate: Certificate): string {
  const issuer = (one: Certificate): string => formatName(issuerSubjectOf(one));
  const entries = [certificate, ...(certificate.intermediates ?? [])].map((one, at) => {
    const [from, to] = formatValidity(one, call.process.site);
    return (
      ` ${at} s:${formatSubject(one)}\n   i:${issuer(one)}\n   v:NotBefore: ${from}; NotAfter: ${to}\n` +
      (call.has('showcerts') ? encodeCertificate(one) : '')
    );
  });
  return (
    `---\nCertificate chain\n${entries.join('')}---\nServer certificate\n` +
    (call.has('showcerts') ? '' : encodeCertificate(certificate)) +
    `subject=${formatSubject(certificate)}\nissuer=${issuer(certificate)}\n---\n`
  );
}

export function* clientCommand(call: Invocation): Coroutine<number> {
  const { process } = call;
  const authorities = loadAuthorities(call);
  const certificate = yield* fetchCertificate(call);
  const { chain, errors: found } = verifyCertificate(call, certificate, authorities);
  const errors = found.flatMap((error) => [error, followingError(error) ?? []].flat());
  process.printError(formatVerification(chain, errors));
  const code = errors.at(-1)?.code;
  const text = code === undefined ? 'ok' : opensslErrorTexts[code];
  process.print(
    `${formatCertificates(call, certificate)}Verification${code ? ` error: ${text}` : ': OK'}\n---\n` +
      `New, TLSv1.3, Cipher is TLS_AES_256_GCM_SHA384\nVerify return code: ${code ?? 0} (${text})\n---\n`,
  );
  process.printError('(Kubarium ends the connection here, and sends no input.)\nDONE\n');
  return code !== undefined && call.has('verify_return_error') ? 1 : 0;
}
