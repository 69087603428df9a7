import * as flag from './flags.ts';
import type { Help } from './types.ts';

const setFlags = {
  'allowlist-entry': {
    type: 'array',
    default: [],
    since: 'kubercCommand',
    usage: 'With --policy=Allowlist, a plugin that may run, as command=NAME. Repeat it for more.',
  },
  appendarg: {
    type: 'array',
    default: [],
    usage: 'A word that the alias puts after your arguments. Repeat it for more.',
  },
  command: {
    type: 'string',
    default: '',
    usage: "The kubectl command, without arguments: get, or 'rollout status'.",
  },
  kuberc: flag.globalFlags.kuberc,
  name: { type: 'string', default: '', usage: 'The word that you will type to run the alias.' },
  option: {
    type: 'array',
    default: [],
    usage: "A flag's long name and its value, such as output=wide. Repeat it for more.",
  },
  overwrite: { type: 'boolean', default: false, usage: 'Replace the entry if the file has it.' },
  policy: {
    type: 'string',
    default: '',
    since: 'kubercCommand',
    usage: 'Which credential plugins a kubeconfig may run: AllowAll, DenyAll or Allowlist.',
  },
  prependarg: {
    type: 'array',
    default: [],
    usage: 'A word that the alias puts before your arguments. Repeat it for more.',
  },
  section: {
    type: 'string',
    default: '',
    usage: 'What to set: defaults, aliases or credentialplugin. Required.',
    before: { kubercCommand: { usage: 'What to set: defaults or aliases. Required.' } },
  },
} as const;

const setHelpAt = (path: string) =>
  ({
    name: 'set',
    short: 'Store default flags or an alias',
    details: ['A flag that you type overrides the stored value.'],
    examples: [
      [
        'Always ask before deleting',
        `${path} --section=defaults --command=delete --option=interactive=true`,
      ],
      [
        'Change that entry',
        `${path} --section=defaults --command=delete --option=wait=false --overwrite`,
      ],
      [
        'Set a default for a subcommand',
        `${path} --section=defaults --command='top pod' --option=sort-by=cpu`,
      ],
      [
        'Let "kubectl pods" mean "kubectl get pods"',
        `${path} --section=aliases --name=pods --command=get --prependarg=pods`,
      ],
      [
        'Let "kubectl vars POD" mean "kubectl exec POD -- env"',
        `${path} --section=aliases --name=vars --command=exec --appendarg=-- --appendarg=env`,
      ],
      [
        'Allow only one credential plugin',
        `${path} --section=credentialplugin --allowlist-entry=command=cloud-login --policy=Allowlist`,
        { since: 'kubercCommand' },
      ],
    ],
    usage: `${path} --section (defaults|aliases) --command COMMAND [options]`,
    flags: setFlags,
  }) as const satisfies Help;

/** Declares `kuberc`, whose path depends on the release. */
const kubercHelpAt = (path: string) =>
  ({
    name: 'kuberc',
    short: 'Show and change your aliases and default flags',
    details: ['These preferences are in ~/.kube/kuberc, and apply to every cluster.'],
    examples: [
      [
        'Let "kubectl get" always show labels',
        `${path} set --section=defaults --command=get --option=show-labels=true`,
      ],
      [
        'Let "kubectl ls" mean "kubectl get"',
        `${path} set --section=aliases --name=ls --command=get`,
      ],
      ['See what is stored', `${path} view`],
    ],
    usage: `${path} SUBCOMMAND [options]`,
    flags: {},
    children: {
      set: setHelpAt(`${path} set`),
      view: {
        name: 'view',
        short: 'Print the kuberc file',
        examples: [
          ['See what is stored', `${path} view`],
          ['Print it as JSON', `${path} view -o json`],
          ['Read another file', `${path} view --kuberc=team.kuberc`],
        ],
        usage: `${path} view [options]`,
        flags: {
          ...flag.printFlags,
          kuberc: flag.globalFlags.kuberc,
          output: { ...flag.output, default: 'yaml' },
        },
      },
    },
  }) as const satisfies Help;

export const kubercHelp = {
  ...kubercHelpAt('kubectl kuberc'),
  since: 'kubercCommand',
} as const satisfies Help;

export const alphaHelp = {
  name: 'alpha',
  since: 'alphaKubercCommand',
  until: 'kubercCommand',
  short: 'Try new commands that may still change',
  usage: 'kubectl alpha [options]',
  flags: {},
  children: { kuberc: kubercHelpAt('kubectl alpha kuberc') },
} as const satisfies Help;
