/** `helm rollback`. */
import { strconvError } from '../../../lib/go/strconv.ts';
import { command } from '../command.ts';
import { HelmError } from '../errors.ts';
import { connect } from '../release/cluster.ts';
import {
  maxHistory,
  parseDryRun,
  revisionFlags,
  rolloutOptions,
  successorFlags,
} from '../release/options.ts';
import { rollBack } from '../release/rollback.ts';

export const rollback = command(
  {
    use: 'rollback <RELEASE> [REVISION]',
    short: 'restore an earlier revision of a release',
    long: `Creates a new revision with the chart and the values of an earlier one.
Without REVISION, it takes the one before the last. 'helm history RELEASE' lists them.`,
    args: [1, Infinity],
    flags: { ...revisionFlags, ...successorFlags },
  },
  function* (helm, [name = '', revision = '0'], flags) {
    if (!/^[+-]?\d+$/.test(revision)) {
      throw new HelmError(
        `could not convert revision to a number: ${strconvError('Atoi', revision)}`,
      );
    }
    const options = {
      ...rolloutOptions(helm, flags),
      version: Number(revision),
      serverSide: flags['server-side'],
      maxHistory: maxHistory(helm, flags),
      cleansUp: flags['cleanup-on-fail'],
      isDryRun: parseDryRun(helm, flags['dry-run']) !== 'none',
    };
    yield* rollBack(yield* connect(helm), name, options);
    helm.print('Rollback was a success! Happy Helming!\n');
  },
);
