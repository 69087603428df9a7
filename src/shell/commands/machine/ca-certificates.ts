/**
 * `update-ca-certificates`: adds the CAs in /usr/local/share/ca-certificates to the system's bundle.
 *
 * Simplified (Certificates and TLS): The system's bundle of CAs has only those that you add with
 * `update-ca-certificates`. curl, kubectl and `openssl verify` read it.
 */
import { errnoMessage } from '../../../host/files/errno.ts';
import type { Files } from '../../../host/files/files.ts';
import { claimRoot } from '../../../host/permissions/privileges.ts';
import { readPemBlocks } from '../../../lib/x509/pem.ts';
import { systemBundle } from '../../../lib/x509/verify.ts';
import { command, failWith } from '../../command.ts';

const maxDepth = 4;

/** Returns the texts of the .crt files at or below a path. */
function readCertificates(files: Files, path: string, depth = 0): string {
  const names = depth < maxDepth ? files.list(path) : undefined;
  if (names === undefined)
    return path.endsWith('.crt') ? `${files.read(path)?.trimEnd() ?? ''}\n` : '';
  return names.map((name) => readCertificates(files, `${path}/${name}`, depth + 1)).join('');
}

/** Counts the certificates of a bundle that another bundle lacks. */
function countMissing(bundle: string, other: string): number {
  const known = new Set(readPemBlocks(other).map(({ body }) => body));
  return readPemBlocks(bundle).filter(({ body }) => !known.has(body)).length;
}

export const updateCaCertificates = command(
  'update-ca-certificates',
  { simulated: 'f,fresh', noted: 'v,verbose' },
  function* (process, words) {
    const { files } = process;
    process.print('Updating certificates in /etc/ssl/certs...\n');
    const before = words.has('f') ? '' : (files.read(systemBundle) ?? '');
    const after = readCertificates(files, '/usr/local/share/ca-certificates');
    const error = claimRoot(process, 'DAC_OVERRIDE')
      ? (files.makeDirectory('/etc/ssl/certs') ?? files.write(systemBundle, after))
      : 'EACCES';
    if (error !== undefined)
      return failWith(process, `cannot create ${systemBundle}.new: ${errnoMessage(error)}`, 2);
    process.print(
      `${countMissing(after, before)} added, ${countMissing(before, after)} removed; done.\n` +
        'Running hooks in /etc/ca-certificates/update.d...\ndone.\n',
    );
    return 0;
  },
);
