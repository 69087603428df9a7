import type { Help } from './types.ts';

export const pluginHelp = {
  name: 'plugin',
  short: 'Find the plugins that add commands to kubectl',
  details: [
    'A plugin is a program on your PATH whose name starts with kubectl-. For example, "kubectl hello" runs kubectl-hello. Krew (https://krew.sigs.k8s.io) installs published plugins.',
  ],
  examples: [
    ['See which plugins you have', 'kubectl plugin list'],
    ['Leave out their directories', 'kubectl plugin list --name-only'],
  ],
  usage: 'kubectl plugin [flags] [options]',
  flags: {},
  children: {
    list: {
      name: 'list',
      short: 'List the installed plugins',
      details: [
        'kubectl searches your PATH for files named kubectl-*. It warns about those that are not executable, or that another command hides.',
      ],
      examples: [
        ['See which plugins you have', 'kubectl plugin list'],
        ['Leave out their directories', 'kubectl plugin list --name-only'],
      ],
      usage: 'kubectl plugin list [flags] [options]',
      flags: {
        'name-only': {
          type: 'boolean',
          default: false,
          usage: 'Print file names without directories.',
        },
      },
    },
  },
} as const satisfies Help;
