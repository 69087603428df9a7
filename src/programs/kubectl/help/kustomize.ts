import type { Help } from './types.ts';

export const kustomizeHelp = {
  name: 'kustomize',
  short: 'Print the manifests that a kustomization builds',
  details: [
    'DIR is a directory with a kustomization.yaml, on this machine or in a Git repository. Nothing is sent to the cluster: "kubectl apply -k" does that.',
  ],
  examples: [
    ['Build the current directory', 'kubectl kustomize'],
    ['Build another one', 'kubectl kustomize overlay/'],
    [
      'Build a directory of a Git repository, at a tag',
      "kubectl kustomize 'https://git.example.com/team/shop.git//deploy?ref=v2'",
    ],
  ],
  usage: 'kubectl kustomize DIR [flags] [options]',
  flags: {
    'as-current-user': {
      type: 'boolean',
      default: false,
      usage: 'Run function containers with your user and group IDs.',
    },
    'enable-alpha-plugins': {
      type: 'boolean',
      default: false,
      usage: 'Allow the kustomization to run plugins.',
    },
    'enable-helm': {
      type: 'boolean',
      default: false,
      usage: 'Allow the field helmCharts, which renders charts.',
    },
    env: {
      short: 'e',
      type: 'array',
      default: [],
      usage: 'An environment variable for functions. Repeat it for more.',
    },
    'helm-api-versions': {
      type: 'list',
      default: [],
      usage: 'The values that charts see in .Capabilities.APIVersions.',
    },
    'helm-command': { type: 'string', default: 'helm', usage: 'The program that renders charts.' },
    'helm-debug': { type: 'boolean', default: false, usage: 'Run Helm with --debug.' },
    'helm-kube-version': {
      type: 'string',
      default: '',
      usage: 'The value that charts see in .Capabilities.KubeVersion.',
    },
    'load-restrictor': {
      type: 'string',
      default: 'LoadRestrictionsRootOnly',
      usage: "LoadRestrictionsNone allows files that are not below the kustomization's directory.",
    },
    mount: { type: 'list', default: [], usage: 'Storage to mount in function containers.' },
    network: {
      type: 'boolean',
      default: false,
      usage: 'Let functions use the network if they ask for it.',
    },
    'network-name': {
      type: 'string',
      default: 'bridge',
      usage: 'The Docker network of function containers.',
    },
    output: {
      short: 'o',
      type: 'string',
      default: '',
      usage: 'Write to this file or directory instead of printing.',
    },
  },
} as const satisfies Help;
