/** `helm history`. */
import { command } from '../command.ts';
import { HelmError } from '../errors.ts';
import { intFlag, outputFlag } from '../flags.ts';
import { formatOutput, formatTable } from '../output.ts';
import { connect } from '../release/cluster.ts';
import { chartColumns } from '../release/print-release.ts';
import { releaseNameProblem } from '../release/release.ts';
import { releaseNotFound } from '../release/storage.ts';
import { ansicTime } from '../timestamps.ts';

export const history = command(
  {
    use: 'history RELEASE_NAME',
    aliases: ['hist'],
    short: 'fetch release history',
    args: [1, 1],
    flags: {
      max: intFlag('show at most this many revisions', { default: 256 }),
      output: outputFlag,
    },
  },
  function* (helm, [name = ''], { max, output }) {
    const { releases } = yield* connect(helm);
    if (releaseNameProblem(name) !== undefined)
      throw new HelmError(`release name is invalid: ${name}`);
    const revisions = yield* releases.history(name);
    if (revisions.length === 0) throw new HelmError(releaseNotFound);
    const rows = revisions.slice(Math.max(0, revisions.length - max)).map((release) => ({
      revision: release.version,
      updated: release.info.last_deployed,
      status: release.info.status,
      ...chartColumns(release),
      description: release.info.description ?? '',
    }));
    const table = () =>
      formatTable([
        ['REVISION', 'UPDATED', 'STATUS', 'CHART', 'APP VERSION', 'DESCRIPTION'],
        ...rows.map((row) =>
          Object.values({ ...row, updated: ansicTime(row.updated) }).map(String),
        ),
      ]);
    helm.print(formatOutput(output, rows, table));
  },
);
