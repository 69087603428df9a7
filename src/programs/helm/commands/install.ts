/** `helm install` and `helm upgrade`. */
import type { Coroutine } from '../../../kernel/index.ts';
import { command } from '../command.ts';
import type { HelmContext } from '../context.ts';
import { prefixErrors, wrapError } from '../errors.ts';
import { type FlagValues, boolFlag } from '../flags.ts';
import { connect } from '../release/cluster.ts';
import {
  deployFlags,
  deployOptions,
  loadRequest,
  nameAndChart,
  nameFlags,
  printOptions,
} from '../release/deploy-flags.ts';
import { type InstallOptions, installRelease } from '../release/install.ts';
import { maxHistory, successorFlags } from '../release/options.ts';
import { printRelease } from '../release/print-release.ts';
import { upgradeRelease } from '../release/upgrade.ts';

const chartAndValues = `CHART is REPO/NAME, an oci:// address, a folder, a .tgz file or a URL.
The chart has default values.
Override them with a file (-f values.yaml), or one at a time (--set image.tag=1.28).
If both set a value, --set wins.`;

function* runInstall(
  helm: HelmContext,
  names: readonly [name: string, reference: string],
  flags: FlagValues<typeof deployFlags>,
  options: Omit<InstallOptions, 'createsNamespace' | 'skipsCrds'>,
): Coroutine {
  const release = yield* installRelease(helm, yield* loadRequest(helm, names, flags), {
    ...options,
    createsNamespace: flags['create-namespace'],
    skipsCrds: flags['skip-crds'],
  });
  printRelease(helm, release, printOptions(helm, flags));
}

export const install = command(
  {
    use: 'install [NAME] [CHART]',
    short: 'create a release from a chart',
    long: `Renders a chart, creates its objects, and records them as revision 1 of a release.

${chartAndValues}

    $ helm install web oci://ghcr.io/stefanprodan/charts/podinfo --set replicaCount=2`,
    args: [1, Infinity],
    flags: {
      ...deployFlags,
      ...nameFlags,
      replace: boolFlag('reuse the name of a release that failed or was uninstalled'),
      'server-side': boolFlag('use server-side apply', { default: true }),
    },
  },
  function* (helm, args, flags) {
    const options = { ...deployOptions(helm, flags), isServerSide: flags['server-side'] };
    try {
      const names = nameAndChart(helm, args, flags);
      yield* runInstall(helm, names, flags, { ...options, replaces: flags.replace });
    } catch (error) {
      throw wrapError('INSTALLATION FAILED', error);
    }
  },
);

export const upgrade = command(
  {
    use: 'upgrade [RELEASE] [CHART]',
    short: 'give a release new values or another chart version',
    long: `Creates the next revision of a release, from a chart and values.

${chartAndValues}

Without any values, the last revision's values are kept. With any, they are
dropped, unless --reuse-values is given.`,
    args: [2, 2],
    flags: {
      ...deployFlags,
      ...successorFlags,
      install: boolFlag("install the release if it doesn't exist", { short: 'i' }),
      'reset-then-reuse-values': boolFlag("like --reuse-values, but with the new chart's defaults"),
      'reset-values': boolFlag("drop the release's values, and start from the chart's defaults"),
      'reuse-values': boolFlag("merge --set and -f into the last revision's values"),
    },
  },
  function* (helm, [name = '', reference = ''], flags) {
    const options = deployOptions(helm, flags);
    const say = (line: string) => helm.print(flags.output === 'table' ? `${line}\n` : '');
    if (flags.install) {
      const { releases } = yield* connect(helm);
      const last = (yield* releases.history(name)).at(-1);
      if (last === undefined || last.info.status === 'uninstalled') {
        say(`Release "${name}" does not exist. Installing it now.`);
        const own = { isServerSide: flags['server-side'] !== 'false', replaces: true };
        return yield* runInstall(helm, [name, reference], flags, { ...options, ...own });
      }
    }
    const upgrading = upgradeRelease(helm, yield* loadRequest(helm, [name, reference], flags), {
      ...options,
      valuesFlag: (['reset-values', 'reuse-values', 'reset-then-reuse-values'] as const).find(
        (flag) => flags[flag],
      ),
      serverSide: flags['server-side'],
      maxHistory: maxHistory(helm, flags),
      cleansUp: flags['cleanup-on-fail'],
    });
    const release = yield* prefixErrors('UPGRADE FAILED', upgrading);
    say(`Release "${name}" has been upgraded. Happy Helming!`);
    printRelease(helm, release, printOptions(helm, flags));
  },
);
