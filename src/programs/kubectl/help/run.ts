import * as flag from './flags.ts';

export const runHelp = {
  name: 'run',
  short: 'Run a particular image on the cluster',
  long: 'Create and run a particular image in a pod.',
  examples: `  # Start a nginx pod
  kubectl run nginx --image=nginx
  
  # Start a hazelcast pod and let the container expose port 5701
  kubectl run hazelcast --image=hazelcast/hazelcast --port=5701
  
  # Start a hazelcast pod and set environment variables "DNS_DOMAIN=cluster" and "POD_NAMESPACE=default" in the container
  kubectl run hazelcast --image=hazelcast/hazelcast --env="DNS_DOMAIN=cluster" --env="POD_NAMESPACE=default"
  
  # Start a hazelcast pod and set labels "app=hazelcast" and "env=prod" in the container
  kubectl run hazelcast --image=hazelcast/hazelcast --labels="app=hazelcast,env=prod"
  
  # Dry run; print the corresponding API objects without creating them
  kubectl run nginx --image=nginx --dry-run=client
  
  # Start a nginx pod, but overload the spec with a partial set of values parsed from JSON
  kubectl run nginx --image=nginx --overrides='{ "apiVersion": "v1", "spec": { ... } }'
  
  # Start a busybox pod and keep it in the foreground, don't restart it if it exits
  kubectl run -i -t busybox --image=busybox --restart=Never
  
  # Start the nginx pod using the default command, but use custom arguments (arg1 .. argN) for that command
  kubectl run nginx --image=nginx -- <arg1> <arg2> ... <argN>
  
  # Start the nginx pod using a different command and custom arguments
  kubectl run nginx --image=nginx --command -- <cmd> <arg1> ... <argN>`,
  usage: 'kubectl run NAME --image=image [--env="key=value"] [--port=port] [--dry-run=server|client] [--overrides=inline-json] [--command] -- [COMMAND] [args...] [options]',
  flags: {
    'allow-missing-template-keys': flag.allowMissingTemplateKeys,
    'annotations': { type: 'array', default: [], usage: 'Annotations to apply to the pod.' },
    'attach': { type: 'boolean', default: false, usage: 'If true, wait for the Pod to start running, and then attach to the Pod as if \'kubectl attach ...\' were called.  Default false, unless \'-i/--stdin\' is set, in which case the default is true. With \'--restart=Never\' the exit code of the container process is returned.' },
    'cascade': flag.cascade,
    'command': { type: 'boolean', default: false, usage: 'If true and extra arguments are present, use them as the \'command\' field in the container, rather than the \'args\' field which is the default.' },
    'dry-run': flag.dryRun,
    'env': flag.env,
    'expose': { type: 'boolean', default: false, usage: 'If true, create a ClusterIP service associated with the pod.  Requires `--port`.' },
    'field-manager': { type: 'string', default: 'kubectl-run', usage: 'Name of the manager used to track field ownership.' },
    'filename': { short: 'f', type: 'list', default: [], usage: 'to use to replace the resource.' },
    'force': flag.force,
    'grace-period': flag.gracePeriod,
    'image': { type: 'string', default: '', usage: 'The image for the container to run.' },
    'image-pull-policy': { type: 'string', default: '', usage: 'The image pull policy for the container.  If left empty, this value will not be specified by the client and defaulted by the server.' },
    'kustomize': flag.kustomize2,
    'labels': { short: 'l', type: 'string', default: '', usage: 'Comma separated labels to apply to the pod. Will override previous values.' },
    'leave-stdin-open': { type: 'boolean', default: false, usage: 'If the pod is started in interactive mode or with stdin, leave stdin open after the first attach completes. By default, stdin will be closed after the first attach completes.' },
    'output': flag.output,
    'override-type': flag.overrideType,
    'overrides': flag.overrides,
    'pod-running-timeout': flag.podRunningTimeout,
    'port': { type: 'string', default: '', usage: 'The port that this container exposes.' },
    'privileged': { type: 'boolean', default: false, usage: 'If true, run the container in privileged mode.' },
    'quiet': { short: 'q', type: 'boolean', default: false, usage: 'If true, suppress prompt messages.' },
    'recursive': flag.recursive,
    'restart': { type: 'string', default: 'Always', usage: 'The restart policy for this Pod.  Legal values [Always, OnFailure, Never].' },
    'rm': { type: 'boolean', default: false, usage: 'If true, delete the pod after it exits.  Only valid when attaching to the container, e.g. with \'--attach\' or with \'-i/--stdin\'.' },
    'save-config': flag.saveConfig,
    'show-managed-fields': flag.showManagedFields,
    'stdin': { short: 'i', type: 'boolean', default: false, usage: 'Keep stdin open on the container in the pod, even if nothing is attached.' },
    'template': flag.template,
    'timeout': flag.timeout,
    'tty': { short: 't', type: 'boolean', default: false, usage: 'Allocate a TTY for the container in the pod.' },
    'wait': flag.wait,
  },
} as const;
