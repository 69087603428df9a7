/** `version`, `info` and `system prune`. */
import type { DockerCommand } from './command.ts';
import { runTemplate } from './format.ts';
import { versionLine } from './versions.ts';

const version: DockerCommand = {
  names: ['version'],
  usage: '',
  summary: 'Show the version information',
  argumentCount: [0, 0],
  run: ({ process, flavor }) => process.print(`${runTemplate(flavor, versionLine(flavor), {})}\n`),
};

export const systemCommands: readonly DockerCommand[] = [version];
