import * as flag from './flags.ts';
import type { Help } from './types.ts';

export const configHelp = {
  name: 'config',
  short: 'Show and change the kubeconfig',
  details: [
    'A kubeconfig lists clusters, users and contexts. A context combines a cluster, a user and a namespace, and kubectl uses the current one.',
    'kubectl reads the file from --kubeconfig, or else the files in $KUBECONFIG, or else ~/.kube/config.',
    '$KUBECONFIG can name several files, joined with colons, which kubectl merges. A change goes to the file that has the entry, and a new entry to the first existing file.',
  ],
  usage: 'kubectl config SUBCOMMAND [options]',
  flags: {},
  children: {
    'current-context': {
      name: 'current-context',
      short: 'Print the name of the context in use',
      examples: [['Check where your commands go', 'kubectl config current-context']],
      usage: 'kubectl config current-context [flags] [options]',
      flags: {},
    },
    'delete-cluster': {
      name: 'delete-cluster',
      short: 'Remove a cluster entry',
      details: ['The cluster itself keeps running.'],
      examples: [['Remove the entry staging', 'kubectl config delete-cluster staging']],
      usage: 'kubectl config delete-cluster NAME [options]',
      flags: {},
    },
    'delete-context': {
      name: 'delete-context',
      short: 'Remove a context',
      details: ['Its cluster and user entries stay.'],
      examples: [['Remove the context staging', 'kubectl config delete-context staging']],
      usage: 'kubectl config delete-context NAME [options]',
      flags: {},
    },
    'delete-user': {
      name: 'delete-user',
      short: 'Remove a user entry',
      details: ['The credentials stay valid for anyone who has a copy.'],
      examples: [['Remove the entry ana', 'kubectl config delete-user ana']],
      usage: 'kubectl config delete-user NAME [options]',
      flags: {},
    },
    'get-clusters': {
      name: 'get-clusters',
      short: 'List the cluster entries',
      examples: [['Print their names', 'kubectl config get-clusters']],
      usage: 'kubectl config get-clusters [flags] [options]',
      flags: {},
    },
    'get-contexts': {
      name: 'get-contexts',
      short: 'List the contexts',
      details: ['A * marks the current one.'],
      examples: [
        ['Show all, with their clusters, users and namespaces', 'kubectl config get-contexts'],
        ['Show one', 'kubectl config get-contexts staging'],
        ['Print only the names', 'kubectl config get-contexts -o name'],
      ],
      usage: 'kubectl config get-contexts [(-o|--output=)name)] [options]',
      flags: { 'no-headers': flag.noHeaders, output: { ...flag.output, formats: ['name'] } },
    },
    'get-users': {
      name: 'get-users',
      short: 'List the user entries',
      examples: [['Print their names', 'kubectl config get-users']],
      usage: 'kubectl config get-users [flags] [options]',
      flags: {},
    },
    'rename-context': {
      name: 'rename-context',
      short: 'Give a context a new name',
      details: ['The current context stays current under its new name.'],
      examples: [['Rename staging to test', 'kubectl config rename-context staging test']],
      usage: 'kubectl config rename-context CONTEXT_NAME NEW_NAME [options]',
      flags: {},
    },
    set: {
      name: 'set',
      short: 'Change one field by its path',
      details: [
        "A path joins the list, the entry's name and the field with dots. Fields that end in -data take base64, unless you add --set-raw-bytes.",
      ],
      examples: [
        [
          "Change a cluster's URL",
          'kubectl config set clusters.staging.server https://staging.example.com:6443',
        ],
        [
          'Point a context at another cluster',
          'kubectl config set contexts.staging.cluster kubernetes',
        ],
        [
          'Store a CA certificate, encoded by you',
          'kubectl config set clusters.staging.certificate-authority-data "$(base64 -w0 ca.crt)"',
        ],
        [
          'Store a key, and let kubectl encode it',
          'kubectl config set --set-raw-bytes -- users.ana.client-key-data "$(cat ana.key)"',
        ],
      ],
      usage: 'kubectl config set PROPERTY_NAME PROPERTY_VALUE [options]',
      flags: {
        'set-raw-bytes': {
          type: 'boolean',
          default: false,
          usage: 'The value for a -data field is plain text, not base64.',
        },
      },
    },
    'set-cluster': {
      name: 'set-cluster',
      short: 'Add or change a cluster entry',
      details: ['Fields that you do not give keep their values.'],
      examples: [
        [
          'Add a cluster by its URL',
          'kubectl config set-cluster staging --server=https://staging.example.com:6443',
        ],
        [
          'Copy its CA certificate into the kubeconfig',
          'kubectl config set-cluster staging --certificate-authority=ca.crt --embed-certs',
        ],
        [
          "Expect another name in the server's certificate",
          'kubectl config set-cluster staging --tls-server-name=kubernetes',
        ],
        [
          'Stop verifying that certificate, which is unsafe',
          'kubectl config set-cluster staging --insecure-skip-tls-verify',
        ],
        [
          'Connect through a proxy',
          'kubectl config set-cluster staging --proxy-url=http://proxy.example.com:3128',
        ],
      ],
      usage:
        'kubectl config set-cluster NAME [--server=server] [--certificate-authority=path/to/certificate/authority] [--insecure-skip-tls-verify=true] [--tls-server-name=example.com] [options]',
      flags: {
        'certificate-authority': flag.globalFlags['certificate-authority'],
        'embed-certs': flag.embedCerts,
        'insecure-skip-tls-verify': flag.globalFlags['insecure-skip-tls-verify'],
        'proxy-url': {
          type: 'string',
          default: '',
          usage: 'The proxy through which kubectl reaches this cluster.',
        },
        server: { type: 'string', default: '', usage: flag.globalFlags.server.usage },
        'tls-server-name': flag.globalFlags['tls-server-name'],
      },
    },
    'set-context': {
      name: 'set-context',
      short: 'Add or change a context',
      details: [
        'Fields that you do not give keep their values. To switch to the context, use "kubectl config use-context".',
      ],
      examples: [
        [
          'Combine a cluster and a user',
          'kubectl config set-context staging --cluster=staging --user=ana',
        ],
        ['Make dev your default namespace', 'kubectl config set-context --current --namespace=dev'],
      ],
      usage:
        'kubectl config set-context [NAME | --current] [--cluster=cluster_nickname] [--user=user_nickname] [--namespace=namespace] [options]',
      flags: {
        cluster: { type: 'string', default: '', usage: 'The cluster entry to connect to.' },
        current: {
          type: 'boolean',
          default: false,
          usage: 'Change the context in use, instead of naming one.',
        },
        namespace: {
          type: 'string',
          default: '',
          short: 'n',
          shortSince: 'setContextShorthand',
          usage: 'The namespace for commands that name none.',
        },
        user: { type: 'string', default: '', usage: 'The user entry whose credentials to send.' },
      },
    },
    'set-credentials': {
      name: 'set-credentials',
      short: 'Add or change a user entry',
      details: [
        'The entry holds a client certificate with its key, a token, a name with a password, or a plugin that fetches credentials. It cannot have both a token and a password.',
        'Fields that you do not give keep their values. Nothing is created in the cluster.',
      ],
      examples: [
        [
          'Refer to a certificate and its key',
          'kubectl config set-credentials ana --client-certificate=ana.crt --client-key=ana.key',
        ],
        [
          'Copy both into the kubeconfig',
          'kubectl config set-credentials ana --client-certificate=ana.crt --client-key=ana.key --embed-certs',
        ],
        [
          "Use a ServiceAccount's token",
          'kubectl config set-credentials robot --token="$(kubectl create token robot)"',
        ],
        [
          'Use a name and a password',
          'kubectl config set-credentials ben --username=ben --password=change-me',
        ],
        [
          'Use an authentication provider, with one setting',
          'kubectl config set-credentials sso --auth-provider=oidc --auth-provider-arg=client-id=shop',
        ],
        [
          'Remove that setting',
          'kubectl config set-credentials sso --auth-provider=oidc --auth-provider-arg=client-id-',
        ],
        [
          'Get credentials from a plugin that asks no questions',
          'kubectl config set-credentials cloud --exec-command=cloud-login --exec-interactive-mode=Never \\\n  --exec-api-version=client.authentication.k8s.io/v1',
        ],
        [
          'Give the plugin arguments and an environment variable',
          'kubectl config set-credentials cloud --exec-arg=token --exec-arg=staging --exec-env=REGION=north',
        ],
        ['Remove that variable', 'kubectl config set-credentials cloud --exec-env=REGION-'],
      ],
      usage:
        'kubectl config set-credentials NAME [--client-certificate=path/to/certfile] [--client-key=path/to/keyfile] [--token=bearer_token] [--username=basic_user] [--password=basic_password] [--auth-provider=provider_name] [--auth-provider-arg=key=value] [--exec-command=exec_command] [--exec-api-version=exec_api_version] [--exec-arg=arg] [--exec-env=key=value] [options]',
      flags: {
        'auth-provider': {
          type: 'string',
          default: '',
          usage: 'The name of an authentication provider, such as oidc.',
        },
        'auth-provider-arg': {
          type: 'list',
          default: [],
          usage: 'A setting of the provider, as KEY=value. KEY- removes it.',
        },
        'client-certificate': flag.globalFlags['client-certificate'],
        'client-key': flag.globalFlags['client-key'],
        'embed-certs': flag.embedCerts,
        'exec-api-version': {
          type: 'string',
          default: '',
          usage: 'The apiVersion of the ExecCredential that the plugin prints.',
        },
        'exec-arg': {
          type: 'array',
          default: [],
          usage:
            'An argument of the plugin. Repeat it for more. They replace the earlier arguments.',
        },
        'exec-command': {
          type: 'string',
          default: '',
          usage: 'The credential plugin: a program that prints credentials.',
        },
        'exec-env': {
          type: 'array',
          default: [],
          usage: 'An environment variable of the plugin, as NAME=value. NAME- removes it.',
        },
        'exec-interactive-mode': {
          type: 'string',
          default: '',
          usage: 'Whether the plugin reads from your terminal: Never, IfAvailable or Always.',
        },
        'exec-provide-cluster-info': {
          type: 'boolean',
          default: false,
          usage: "Pass the cluster's URL and CA to the plugin.",
        },
        password: flag.globalFlags.password,
        token: flag.globalFlags.token,
        username: flag.globalFlags.username,
      },
    },
    unset: {
      name: 'unset',
      short: 'Remove one field by its path',
      details: ["A path joins the list, the entry's name and the field with dots."],
      examples: [
        [
          'Let a context use the namespace default again',
          'kubectl config unset contexts.staging.namespace',
        ],
        ['Leave no context selected', 'kubectl config unset current-context'],
      ],
      usage: 'kubectl config unset PROPERTY_NAME [options]',
      flags: {},
    },
    'use-context': {
      name: 'use-context',
      aliases: ['use'],
      short: 'Switch to another context',
      details: [
        'The choice is stored in the kubeconfig, so it affects every terminal that reads that file.',
      ],
      examples: [['Send the next commands to staging', 'kubectl config use-context staging']],
      usage: 'kubectl config use-context CONTEXT_NAME [options]',
      flags: {},
    },
    view: {
      name: 'view',
      short: 'Print the kubeconfig',
      details: ['Certificates, keys and tokens are hidden unless you add --raw.'],
      examples: [
        ['Show all entries', 'kubectl config view'],
        ['Include the credentials', 'kubectl config view --raw'],
        [
          'Print a complete file for the current context only',
          'kubectl config view --minify --flatten',
        ],
        [
          'Read one field of one entry',
          'kubectl config view -o jsonpath=\'{.clusters[?(@.name=="staging")].cluster.server}\'',
        ],
      ],
      usage: 'kubectl config view [flags] [options]',
      flags: {
        ...flag.printFlags,
        flatten: {
          type: 'boolean',
          default: false,
          usage:
            'Replace the paths of certificates and keys with their contents, so that the result works on another machine.',
        },
        merge: { type: 'boolean', default: true, usage: 'Combine all files of $KUBECONFIG.' },
        minify: {
          type: 'boolean',
          default: false,
          usage: 'Keep only the current context, with its cluster and user.',
        },
        output: { ...flag.output, default: 'yaml' },
        raw: { type: 'boolean', default: false, usage: 'Show certificates, keys and tokens.' },
      },
    },
  },
} as const satisfies Help;
