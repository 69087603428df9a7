/** The table of Helm's commands. */
import { type Command, command, commandGroup } from '../command.ts';
import { notSimulatedError } from '../errors.ts';
import { create } from './create.ts';
import { dependency } from './dependency.ts';
import { env } from './env.ts';
import { get } from './get.ts';
import { history } from './history.ts';
import { install, upgrade } from './install.ts';
import { lint } from './lint.ts';
import { list } from './list.ts';
import { packageChart } from './package.ts';
import { pull } from './pull.ts';
import { push, registry } from './registry.ts';
import { repo } from './repo.ts';
import { rollback } from './rollback.ts';
import { test } from './run-tests.ts';
import { search } from './search.ts';
import { show } from './show.ts';
import { status } from './status.ts';
import { template } from './template.ts';
import { uninstall } from './uninstall.ts';
import { version } from './version.ts';

const notSimulated = (use: string, short: string): Command =>
  command({ use, short }, () => {
    throw notSimulatedError(`helm ${use}`);
  });

export const rootCommand: Command = commandGroup(
  {
    use: 'helm',
    short: `Helm installs applications in Kubernetes. A chart is a package of manifest
templates, and a release is one installation of a chart.

- helm search:    find a chart
- helm pull:      get a chart's files, to read them
- helm install:   create a release from a chart
- helm list:      see what is installed`,
  },
  [
    notSimulated('completion', 'print the script that lets Tab complete helm commands'),
    create,
    dependency,
    env,
    get,
    { use: 'help', short: 'Help about any command' },
    history,
    install,
    lint,
    list,
    packageChart,
    notSimulated('plugin', 'manage programs that add commands to Helm'),
    pull,
    push,
    registry,
    repo,
    rollback,
    search,
    show,
    status,
    template,
    test,
    uninstall,
    upgrade,
    notSimulated('verify', "check a packaged chart's signature"),
    version,
  ],
);
