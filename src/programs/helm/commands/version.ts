/** `helm version`. */
import { buildInfo } from '../build-info.ts';
import { command } from '../command.ts';
import { runFlagTemplate } from '../flag-template.ts';
import { boolFlag, stringFlag } from '../flags.ts';

export const version = command(
  {
    use: 'version',
    short: 'show which version of Helm this is',
    args: [0, 0],
    flags: {
      short: boolFlag('print just the version'),
      template: stringFlag('a Go template for the output, such as {{.Version}}'),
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
