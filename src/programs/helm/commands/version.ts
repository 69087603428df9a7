/** `helm version`. */
import { buildInfo } from '../build-info.ts';
import { command } from '../command.ts';
import { runFlagTemplate } from '../flag-template.ts';
import { boolFlag, stringFlag } from '../flags.ts';

export const version = command(
  {
    use: 'version',
    short: 'print the helm version information',
    args: [0, 0],
    flags: {
      short: boolFlag('print the version number'),
      template: stringFlag('template for version string format'),
    },
  },
  (helm, _, { short, template }) => {
    if (template !== '') return helm.print(runFlagTemplate(helm, template, buildInfo));
    const fields = Object.entries(buildInfo).map(([name, value]) => `${name}:"${value}"`);
    helm.print(
      short
        ? `${buildInfo.Version}+g${buildInfo.GitCommit.slice(0, 7)}\n`
        : `version.BuildInfo{${fields.join(', ')}}\n`,
    );
  },
);
