import * as flag from './flags.ts';
import type { Help } from './types.ts';

export const setHelp = {
  name: 'set',
  short: 'Change an image, a variable or another common setting',
  details: [
    "Each subcommand changes existing objects without an editor. A change to a Deployment's Pod template starts a rollout.",
  ],
  usage: 'kubectl set SUBCOMMAND [options]',
  flags: {},
  children: {
    env: {
      name: 'env',
      short: 'Change or list the environment variables of containers',
      details: [
        'NAME=value sets a variable, and NAME- removes it. This works on workloads with a Pod template, such as Deployments and CronJobs. The variables of an existing Pod can only be listed.',
      ],
      examples: [
        ['Set a variable', 'kubectl set env deployment/web COLOR=blue'],
        ['List the variables', 'kubectl set env deployment/web --list'],
        ['List those of every Pod', 'kubectl set env pods --list --all'],
        [
          'See the result without changing anything',
          'kubectl set env deployment/web COLOR=red --dry-run=client -o yaml',
        ],
        ['Set a variable in every Deployment', 'kubectl set env deployments --all STAGE=test'],
        [
          'Add a variable for each key of a ConfigMap',
          'kubectl set env deployment/web --from=configmap/settings',
        ],
        [
          'Take one key of a Secret, as DB_PASSWORD',
          'kubectl set env deployment/web --from=secret/db --keys=password --prefix=DB_',
        ],
        ['Remove a variable from one container', 'kubectl set env deployment/web -c nginx COLOR-'],
        ['Find the workload by its manifest', 'kubectl set env -f web.yaml STAGE-'],
        [
          'Read NAME=value lines from standard input',
          'cat app.env | kubectl set env deployment/web -e -',
        ],
      ],
      usage: 'kubectl set env RESOURCE/NAME KEY_1=VAL_1 ... KEY_N=VAL_N [options]',
      flags: {
        ...flag.printFlags,
        ...flag.fileFlags,
        all: flag.all,
        containers: flag.containers,
        'dry-run': flag.dryRun,
        env: {
          short: 'e',
          type: 'array',
          default: [],
          usage: 'A variable, as NAME=value, or - to read such lines from standard input.',
        },
        'field-manager': { ...flag.fieldManager, default: 'kubectl-set' },
        from: {
          type: 'string',
          default: '',
          usage: 'Refer to the keys of configmap/NAME or secret/NAME.',
        },
        keys: { type: 'list', default: [], usage: 'With --from, use only these keys.' },
        list: { type: 'boolean', default: false, usage: 'Print the variables as NAME=value.' },
        local: flag.local,
        overwrite: {
          type: 'boolean',
          default: true,
          usage: 'With false, fail if a variable already has another value.',
        },
        prefix: { type: 'string', default: '', usage: "Text to put before each variable's name." },
        resolve: {
          type: 'boolean',
          default: false,
          usage: 'With --list, fetch the values that come from ConfigMaps and Secrets.',
        },
        selector: flag.selector,
      },
    },
    image: {
      name: 'image',
      short: 'Change the images of containers',
      details: [
        'Write CONTAINER=IMAGE, with the container\'s name on the left. "kubectl get deployments -o wide" shows those names. This works on Pods, and on workloads with a Pod template.',
      ],
      examples: [
        [
          'Update the container nginx; add more pairs for more containers',
          'kubectl set image deployment/web nginx=nginx:1.28',
        ],
        [
          'Update it in all workloads of two types',
          'kubectl set image deployments,daemonsets --all nginx=nginx:1.28',
        ],
        [
          'Update every container, whatever its name',
          "kubectl set image daemonset/agent '*=nginx:alpine'",
        ],
        [
          'Print a changed manifest, without the cluster',
          'kubectl set image --local -f web.yaml nginx=nginx:alpine -o yaml',
        ],
      ],
      usage:
        'kubectl set image (-f FILENAME | TYPE NAME) CONTAINER_NAME_1=CONTAINER_IMAGE_1 ... CONTAINER_NAME_N=CONTAINER_IMAGE_N [options]',
      flags: {
        ...flag.printFlags,
        ...flag.fileFlags,
        all: flag.all,
        'dry-run': flag.dryRun,
        'field-manager': { ...flag.fieldManager, default: 'kubectl-set' },
        local: flag.local,
        selector: flag.selector,
      },
    },
    resources: {
      name: 'resources',
      short: 'Change the requests and limits of containers',
      details: [
        "The scheduler reserves a container's requests on a node. Above its limits, the container is slowed down (CPU) or killed (memory). A limit without a request also counts as the request.",
        'This works on workloads with a Pod template.',
      ],
      examples: [
        [
          'Set both for every container',
          'kubectl set resources deployment/web --requests=cpu=50m,memory=64Mi --limits=cpu=500m,memory=128Mi',
        ],
        [
          'Change one limit of one container',
          'kubectl set resources deployment/web -c nginx --limits=memory=256Mi',
        ],
        [
          'Reserve nothing, and limit nothing',
          'kubectl set resources deployment/web --requests=memory=0,cpu=0 --limits=memory=0,cpu=0',
        ],
        [
          'Print a changed manifest, without the cluster',
          'kubectl set resources --local -f web.yaml --requests=cpu=50m -o yaml',
        ],
      ],
      usage:
        'kubectl set resources (-f FILENAME | TYPE NAME)  ([--limits=LIMITS & --requests=REQUESTS] [options]',
      flags: {
        ...flag.printFlags,
        ...flag.fileFlags,
        all: flag.all,
        containers: flag.containers,
        'dry-run': flag.dryRun,
        'field-manager': { ...flag.fieldManager, default: 'kubectl-set' },
        limits: {
          type: 'string',
          default: '',
          usage: 'The most that a container may use, such as cpu=500m,memory=128Mi.',
        },
        local: flag.local,
        requests: {
          type: 'string',
          default: '',
          usage: 'The amounts to reserve for a container, such as cpu=50m,memory=64Mi.',
        },
        selector: flag.selector,
      },
    },
    selector: {
      name: 'selector',
      short: 'Change which Pods a Service selects',
      details: [
        'The labels that you give replace the whole selector. This works only on Services.',
      ],
      examples: [
        [
          'Send the traffic to the green version',
          'kubectl set selector service web app=web,version=green',
        ],
        [
          'Create a Service with a selector of your own',
          'kubectl create service clusterip front --tcp=80 --dry-run=client -o yaml |\n  kubectl set selector -f - --local tier=front -o yaml | kubectl apply -f -',
        ],
      ],
      usage:
        'kubectl set selector (-f FILENAME | TYPE NAME) EXPRESSIONS [--resource-version=version] [options]',
      flags: {
        ...flag.printFlags,
        all: flag.all,
        'dry-run': flag.dryRun,
        'field-manager': { ...flag.fieldManager, default: 'kubectl-set' },
        filename: flag.filename,
        local: flag.local,
        recursive: { ...flag.recursive, default: true },
        'resource-version': flag.resourceVersion,
      },
    },
    serviceaccount: {
      name: 'serviceaccount',
      aliases: ['sa'],
      short: "Change the ServiceAccount of a workload's Pods",
      details: [
        "This sets serviceAccountName in the Pod template. The ServiceAccount must be in the workload's namespace.",
      ],
      examples: [
        ['Run the Pods of web as robot', 'kubectl set serviceaccount deployment web robot'],
        [
          'Print a changed manifest, without the cluster',
          'kubectl set sa --local -f web.yaml robot -o yaml',
        ],
      ],
      usage: 'kubectl set serviceaccount (-f FILENAME | TYPE NAME) SERVICE_ACCOUNT [options]',
      flags: {
        ...flag.printFlags,
        ...flag.fileFlags,
        all: flag.all,
        'dry-run': flag.dryRun,
        'field-manager': { ...flag.fieldManager, default: 'kubectl-set' },
        local: flag.local,
      },
    },
    subject: {
      name: 'subject',
      short: 'Add users, groups or ServiceAccounts to a binding',
      details: ['This works on RoleBindings and ClusterRoleBindings. Their present subjects stay.'],
      examples: [
        [
          'Add two users and a group',
          'kubectl set subject rolebinding readers --user=ana --user=ben --group=support',
        ],
        [
          'Add the ServiceAccount robot of dev',
          'kubectl set subject clusterrolebinding readers --serviceaccount=dev:robot',
        ],
        [
          'Print a changed manifest, without the cluster',
          'kubectl set subject --local -f rbac.yaml --user=ben -o yaml',
        ],
      ],
      usage:
        'kubectl set subject (-f FILENAME | TYPE NAME) [--user=username] [--group=groupname] [--serviceaccount=namespace:serviceaccountname] [--dry-run=server|client|none] [options]',
      flags: {
        ...flag.printFlags,
        ...flag.fileFlags,
        all: flag.all,
        'dry-run': flag.dryRun,
        'field-manager': { ...flag.fieldManager, default: 'kubectl-set' },
        group: flag.group,
        local: flag.local,
        selector: flag.selector,
        serviceaccount: flag.serviceaccount,
        user: flag.user,
      },
    },
  },
} as const satisfies Help;
