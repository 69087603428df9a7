/** The options of `apt`, `apt-get` and their companions. */
import type { OptionSpec } from '../../../lib/flags/getopt.ts';
import { notSimulatedError, type ParsedArgs } from '../../command.ts';

/** Returns apt's message for an unknown option. */
export const unknownAptOption = (written: string): string =>
  `E: Command line option ${written.startsWith('--') ? written : `'${written[1]}' [from ${written}]`} ` +
  `is not understood in combination with the other options${written.startsWith('--') ? '' : '.'}`;

export const aptOptions: OptionSpec = {
  simulated: `a,all-versions allow-change-held-packages allow-downgrades autoremove,auto-remove force-yes installed
    o,option= only-upgrade purge q,quiet reinstall s,simulate,dry-run,just-print,no-act upgradable,upgradeable
    y,yes,assume-yes`,
  // Packages here recommend nothing, and an installation never stops halfway.
  noEffect: `allow-releaseinfo-change allow-unauthenticated f,fix-broken m,fix-missing,ignore-missing no-install-recommends
    no-install-suggests allow-remove-essential u,show-upgraded`,
  noted:
    'allow-insecure-repositories show-progress t,target-release,default-release= V,verbose-versions',
  unknown: unknownAptOption,
};

/** Whether apt goes on without asking. `-qq` implies `-y`. */
export const assumesYes = ({ has, values }: ParsedArgs): boolean =>
  has('y') || values('q').length > 1;

/** Throws a UsageError for a setting of `-o` or a subcommand that only the real apt has. */
export function refuseUnsimulated({ operands: [verb = ''], values }: ParsedArgs): void {
  const setting = values('o').find(
    (one) =>
      !/^(Dpkg::(Options|Use-Pty)|Acquire::(Retries|ForceIPv4|Check-Valid-Until)|APT::(Install-|AutoRemove::)(Recommends|Suggests))/i.test(
        one,
      ),
  );
  if (setting !== undefined) throw notSimulatedError(`-o ${setting}`, 100);
  const others =
    /^(build-dep|changelog|check|download|dump|edit-sources|indextargets|pkgnames|r?depends|satisfy|search|show(pkg|src)|source|stats|unmet)$/;
  if (others.test(verb)) throw notSimulatedError(verb, 100);
}
