/**
 * `dnf`, `yum` and `microdnf` in containers. Machines install from repositories (machine/dnf.ts).
 *
 * Simplified (Packages): In containers, `dnf` and `yum` read no repositories, ask nothing, and print
 * only a summary. They also work on CentOS 7, whose real repositories are closed.
 */
import { type Process, sleep } from '../../../host/index.ts';
import { command, notSimulatedError } from '../../command.ts';
import { formatAptList, isOffered, toolPackages } from './archive.ts';
import { type ContainerPackage, hasContents, installContents, removeContents } from './contents.ts';
import { isWrongPackage, leaveOut } from './missing-packages.ts';
import { installOtherPrograms } from './other-programs.ts';

/** The packages that have another name in Debian. */
const debianNames: ReadonlyMap<string, string> = new Map([
  ['bind-utils', 'dnsutils'],
  ['httpd-tools', 'apache2-utils'],
  ['iproute', 'iproute2'],
  ['iputils', 'iputils-ping'],
  ['nc', 'netcat-openbsd'],
  ['nmap-ncat', 'netcat-openbsd'],
  ['procps-ng', 'procps'],
  ['vim-enhanced', 'vim'],
]);

function findPackage(name: string): ContainerPackage | undefined {
  const tool = toolPackages.get(debianNames.get(name) ?? name);
  return tool && { manager: 'dnf', name, commands: tool.commands };
}

function change(process: Process, names: readonly string[], isRemoval: boolean): void {
  const changed = names
    .flatMap((name) => findPackage(name) ?? [])
    .filter((one) => hasContents(process, one) === isRemoval);
  for (const one of changed) (isRemoval ? removeContents : installContents)(process, one);
  const summary = formatAptList(
    isRemoval ? 'Removed:' : 'Installed:',
    changed.map(({ name }) => name),
  );
  process.print(`${summary || 'Nothing to do.\n'}Complete!\n`);
}

export const microdnf = command(
  'microdnf',
  {
    simulated: '',
    noEffect: 'allowerasing nobest nodocs nogpgcheck refresh y,assumeyes',
    noted: 'disablerepo= enablerepo= q,quiet setopt=',
  },
  function* (process, { operands: [verb = '', ...names] }) {
    if (!/^(install|remove|erase|update|upgrade|autoremove|clean|makecache)$/.test(verb))
      throw notSimulatedError(`in a container, "${verb}"`);
    if (!process.files.mayWrite('/usr/bin')) {
      process.printError(
        process.identity.uid === 0
          ? "Config error: [Errno 30] Read-only file system: '/var/log/dnf.log'\n"
          : 'Error: This command has to be run with superuser privileges (under the root user on most systems).\n',
      );
      return 1;
    }
    if (verb === 'clean') return 0;
    if (process.files.stat('/etc/centos-release') !== undefined)
      process.printError(
        'kubarium: the real CentOS 7 needs a mirror of vault.centos.org for this\n',
      );
    yield* sleep(1_000);
    const wanted = verb === 'install' ? names : [];
    const wrong = wanted.filter((name) => isWrongPackage(process, 'dnf', name));
    if (wrong.length > 0) {
      process.printError(`Error: Unable to find a match: ${wrong.join(' ')}\n`);
      return 1;
    }
    const offered = wanted.filter((name) => findPackage(name) && isOffered(process, name));
    for (const name of wanted) if (!offered.includes(name)) leaveOut(process, name);
    // An image may have only the main programs of a package.
    for (const name of offered) installOtherPrograms(process, name);
    const isRemoval = verb === 'remove' || verb === 'erase';
    change(process, isRemoval ? names : offered, isRemoval);
    return 0;
  },
);
