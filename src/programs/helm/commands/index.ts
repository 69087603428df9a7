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
    short: `The Kubernetes package manager

Common actions for Helm:

- helm search:    search for charts
- helm pull:      download a chart to your local directory to view
- helm install:   upload the chart to Kubernetes
- helm list:      list releases of charts`,
  },
  [
    notSimulated('completion', 'generate autocompletion scripts for the specified shell'),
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
    notSimulated('plugin', 'install, list, or uninstall Helm plugins'),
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
    notSimulated('verify', 'verify that a chart at the given path has been signed and is valid'),
    version,
  ],
);
