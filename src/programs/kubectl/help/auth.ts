import * as flag from './flags.ts';
import type { Help } from './types.ts';

export const authHelp = {
  name: 'auth',
  short: 'Check who you are and what you may do',
  usage: 'kubectl auth [flags] [options]',
  flags: {},
  children: {
    'can-i': {
      name: 'can-i',
      short: 'Ask whether a request would be allowed',
      details: [
        'Give a verb, such as get, list, create or delete, and then a resource type, TYPE/NAME, or a path that starts with /. The answer is yes (exit code 0) or no (exit code 1).',
        'Add --as to ask for another user or a ServiceAccount.',
      ],
      examples: [
        [
          'May I create Deployments in this namespace?',
          'kubectl auth can-i create deployments.apps',
        ],
        ['May I list Secrets in every namespace?', 'kubectl auth can-i list secrets -A'],
        ['May the user ana delete Pods in dev?', 'kubectl auth can-i delete pods -n dev --as=ana'],
        [
          'May the ServiceAccount robot of dev read ConfigMaps there?',
          'kubectl auth can-i get configmaps -n dev --as=system:serviceaccount:dev:robot',
        ],
        ['May I change this one object?', 'kubectl auth can-i patch deployments/web'],
        [
          'May I read logs, which are a subresource?',
          'kubectl auth can-i get pods --subresource=log',
        ],
        ['May I request a path that is not a resource?', 'kubectl auth can-i get /healthz'],
        [
          'May I approve certificate requests?',
          'kubectl auth can-i approve signers.certificates.k8s.io',
        ],
        ['May I do everything?', "kubectl auth can-i '*' '*'"],
        ['Show all my permissions in dev', 'kubectl auth can-i --list -n dev'],
      ],
      usage: 'kubectl auth can-i VERB [TYPE | TYPE/NAME | NONRESOURCEURL] [options]',
      flags: {
        'all-namespaces': flag.allNamespaces,
        list: {
          type: 'boolean',
          default: false,
          usage: 'Print a table of everything that is allowed.',
        },
        'no-headers': flag.noHeaders,
        quiet: {
          short: 'q',
          type: 'boolean',
          default: false,
          usage: 'Answer with the exit code only.',
        },
        subresource: {
          type: 'string',
          default: '',
          usage: 'Ask about a subresource, such as log, exec or scale.',
        },
      },
    },
    reconcile: {
      name: 'reconcile',
      short: 'Add the RBAC rules and subjects of a manifest to the cluster',
      details: [
        'Missing roles, bindings and their namespaces are created. Unlike apply, this keeps the other rules and subjects that they already have, unless you use the --remove-extra flags.',
        'Each Role and RoleBinding needs metadata.namespace in the manifest.',
      ],
      examples: [['Grant at least what a file describes', 'kubectl auth reconcile -f rbac.yaml']],
      usage: 'kubectl auth reconcile -f FILENAME [options]',
      flags: {
        ...flag.printFlags,
        ...flag.fileFlags,
        'dry-run': flag.dryRun,
        'remove-extra-permissions': {
          type: 'boolean',
          default: false,
          usage: "Remove a role's rules that the manifest does not have.",
        },
        'remove-extra-subjects': {
          type: 'boolean',
          default: false,
          usage: "Remove a binding's subjects that the manifest does not have.",
        },
      },
    },
    whoami: {
      name: 'whoami',
      short: 'Show your user name and groups',
      details: [
        'The API server reads them from your credentials. RBAC bindings must use these names, which may differ from those in your kubeconfig.',
      ],
      examples: [
        ['Find out who the cluster thinks you are', 'kubectl auth whoami'],
        ['Print the whole answer', 'kubectl auth whoami -o yaml'],
      ],
      usage: 'kubectl auth whoami [options]',
      flags: { ...flag.printFlags },
    },
  },
} as const satisfies Help;
