/**
 * Decides what happens to a package that Kubarium does not have.
 *
 * Simplified (Packages): Kubarium has no full list of the real packages. One that it lacks is left
 * out with a note. Only well-known mistakes fail, such as `ping` for `iputils-ping`.
 */
import { hasSwappedLetters, isTypoOf } from '../../../lib/suggestions.ts';
import type { Process } from '../../../host/index.ts';
import { recordLeftOut } from '../../../host/notes/left-out-packages.ts';
import { multiplexerAdvice } from '../../processes/missing-programs.ts';
import { toolPackages } from './archive.ts';
import { isKnownPackage } from './known-packages.ts';
import { formatNote } from '../../../lib/notes/format.ts';
import { alternativeToCommand } from '../../../host/notes/tool-alternatives.ts';

export type PackageManager = 'apt' | 'apk' | 'dnf';

/** The names of commands, and of other distributions' packages. */
const wrongNames: Readonly<Record<PackageManager, RegExp>> = {
  apt: /^(ps|dig|nslookup|ifconfig|netstat|ip|ss|ping|nc|bind-(utils|tools)|build-base)$/,
  apk: /^(ps|dig|nslookup|ifconfig|netstat|ip|ss|ping|dnsutils|bind-utils|build-essential)$/,
  dnf: /^(dig|nslookup|iputils-ping|bind-tools|build-essential|build-base|apache2)$/,
};

/** On a machine, these fail until the learner has added their repository. */
const needsRepository =
  /^(kube(adm|ctl|let|rnetes-cni)|cri-tools|containerd|runc|docker(-ce|\.io))\b/;

const nodePackages = 'containerd containerd.io docker-ce docker.io kubeadm kubectl kubelet'.split(
  ' ',
);

/** The names of tools are short, so a name that differs by one letter is often another real package. */
const isMisspelled = (name: string): boolean =>
  [...toolPackages.keys()].some((tool) => hasSwappedLetters(name, tool)) ||
  (name !== 'kubectx' && nodePackages.some((other) => isTypoOf(name, other)));

/** Whether the real package manager would not find a package either. */
export const isWrongPackage = (
  { container }: Process,
  manager: PackageManager,
  name: string,
): boolean =>
  !/^[\w@./*][!-~]*$/.test(name) ||
  wrongNames[manager].test(name) ||
  isMisspelled(name) ||
  (container === undefined && (needsRepository.test(name) || /^kube(admin|rnetes)$/.test(name)));

/** Prints and records that a package is left out. The others of the same command are installed. */
export function leaveOut(process: Process, name: string): void {
  const note = isKnownPackage(name)
    ? formatNote('packageLeftOut', { name })
    : `${name} is left out. Kubarium does not have this package, but the real repository may have it`;
  process.printError(`kubarium: ${multiplexerAdvice(name) ?? note}\n`);
  const alternative = alternativeToCommand(name);
  if (alternative !== undefined) process.printError(`kubarium: ${alternative}\n`);
  recordLeftOut(process.files, name);
}
