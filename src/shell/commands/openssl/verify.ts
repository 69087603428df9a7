/** `openssl verify`, and the verification that it shares with `s_client`. */
import type { Coroutine } from '../../../kernel/index.ts';
import { type Certificate, decodeCertificates } from '../../../lib/x509/certificate.ts';
import { opensslErrorTexts, type OpensslVerifyError } from '../../../lib/x509/openssl-errors.ts';
import { nameProblem, systemVerifyOptions, verifyWithOpenssl } from '../../../lib/x509/verify.ts';
import { formatSubject } from './certificate-text.ts';
import { type Invocation, OpensslError } from './invocation.ts';
import { parseCertificate } from './x509.ts';

/** Returns the certificates in all files that these options name. */
const loadCertificates = (call: Invocation, options: readonly string[]): Certificate[] =>
  call.options
    .filter(([name]) => options.includes(name))
    .flatMap(([, path]) => {
      const found = decodeCertificates(call.read(path, 'CA file'));
      if (found.length === 0) throw new OpensslError(`Error loading file ${path}`);
      return found;
    });

/** Returns the CAs of `-CAfile` or `-trusted`, or else the system's. */
export function loadAuthorities(call: Invocation): readonly Certificate[] {
  const given = loadCertificates(call, ['CAfile', 'trusted']);
  return given.length > 0 ? given : systemVerifyOptions(call.process.files, '').authorities;
}

/** Verifies a certificate's chain, and the name that the options ask for. */
export function verifyCertificate(
  call: Invocation,
  certificate: Certificate,
  authorities: readonly Certificate[],
): ReturnType<typeof verifyWithOpenssl> {
  const needsRoot = !call.has('partial_chain');
  const found = verifyWithOpenssl(certificate, { authorities, needsRoot }, call.process.site);
  const [host, ip] = [call.value('verify_hostname'), call.value('verify_ip')];
  const errors: OpensslVerifyError[] = [...found.errors];
  if (host && nameProblem(certificate, host, true)) errors.push({ code: 62, depth: 0 });
  if (ip && nameProblem(certificate, ip)) errors.push({ code: 64, depth: 0 });
  return { chain: found.chain, errors };
}

export function* verifyCommand(call: Invocation): Coroutine<number> {
  const { process } = call;
  const authorities = loadAuthorities(call);
  // The further certificates in the verified file do not count.
  const intermediates = loadCertificates(call, ['untrusted']);
  let status = 0;
  for (const path of call.args.length === 0 ? [undefined] : call.args) {
    const [what, name] = ['certificate file', path ?? 'stdin'];
    const text = path === undefined ? yield* call.input(what) : call.read(path, what);
    const certificate = { ...parseCertificate(text, what, name), intermediates };
    const { chain, errors } = verifyCertificate(call, certificate, authorities);
    // After a missing issuer, nothing else is checked.
    const isUntrusted = [2, 7, 20].includes(errors[0]?.code ?? 0);
    for (const { code, depth } of isUntrusted ? errors.slice(0, 1) : errors)
      process.printError(
        `${formatSubject(chain[depth] ?? certificate)}\n` +
          `error ${code} at ${depth} depth lookup: ${opensslErrorTexts[code]}\n`,
      );
    if (errors.length > 0) {
      process.printError(`error ${name}: verification failed\n`);
      status = 2;
      continue;
    }
    const lines = chain.map(
      (one, depth) =>
        `depth=${depth}: ${formatSubject(one)}${authorities.includes(one) ? '' : ' (untrusted)'}\n`,
    );
    process.print(`${name}: OK\n${call.has('show_chain') ? `Chain:\n${lines.join('')}` : ''}`);
  }
  return status;
}
