import * as flag from './flags.ts';
import type { Help } from './types.ts';

export const createHelp = {
  name: 'create',
  short: 'Create objects from a manifest or from flags',
  details: [
    'Unlike apply, this fails if the object exists.',
    'The subcommands build common objects without a manifest. Add --dry-run=client -o yaml to get a manifest that you can edit.',
  ],
  examples: [
    ['Create the objects of a file', 'kubectl create -f web.yaml'],
    ['Read the manifest from another command', 'sed s/web/shop/ web.yaml | kubectl create -f -'],
    ['Change the manifest in an editor first', 'kubectl create -f web.yaml --edit'],
  ],
  usage: 'kubectl create -f FILENAME [options]',
  flags: {
    ...flag.printFlags,
    ...flag.fileFlags,
    ...flag.createFlags,
    edit: { type: 'boolean', default: false, usage: 'Open each object in an editor first.' },
    raw: {
      type: 'string',
      default: '',
      usage: 'POST the file unchanged to this path of the API server.',
    },
    selector: flag.selector,
    'windows-line-endings': flag.windowsLineEndings,
  },
  children: {
    clusterrole: {
      name: 'clusterrole',
      short: 'Create a ClusterRole: permissions that belong to no namespace',
      details: [
        'A ClusterRoleBinding grants it in the whole cluster, and a RoleBinding in one namespace.',
      ],
      examples: [
        [
          'Allow reading nodes',
          'kubectl create clusterrole node-viewer --resource=nodes --verb=get,list,watch',
        ],
        [
          'Allow changing two named nodes',
          'kubectl create clusterrole node-editor --resource=nodes --verb=patch --resource-name=worker-1 --resource-name=worker-2',
        ],
        [
          'Name a type with its API group',
          'kubectl create clusterrole deployer --resource=deployments.apps --verb=create,update',
        ],
        [
          'Include a subresource',
          'kubectl create clusterrole log-viewer --resource=pods,pods/log --verb=get',
        ],
        [
          'Allow a path that is not a resource',
          'kubectl create clusterrole scraper --non-resource-url=/metrics --verb=get',
        ],
        [
          'Collect the rules of all ClusterRoles with a label',
          'kubectl create clusterrole support --aggregation-rule=example.com/support=true',
        ],
      ],
      usage:
        'kubectl create clusterrole NAME --verb=verb --resource=resource.group [--resource-name=resourcename] [--dry-run=server|client|none] [options]',
      flags: {
        ...flag.printFlags,
        ...flag.createFlags,
        'aggregation-rule': {
          type: 'string',
          default: '',
          usage: 'Take the rules from the ClusterRoles with these labels.',
        },
        'non-resource-url': {
          type: 'list',
          default: [],
          usage: 'A path to allow, such as /healthz. A * at the end matches any rest.',
        },
        resource: flag.resource,
        'resource-name': flag.resourceName,
        verb: flag.verb,
      },
    },
    clusterrolebinding: {
      name: 'clusterrolebinding',
      short: 'Grant a ClusterRole in the whole cluster',
      examples: [
        [
          'Let two users and a group read every namespace',
          'kubectl create clusterrolebinding viewers --clusterrole=view --user=ana --user=ben --group=support',
        ],
        [
          'Let the ServiceAccount robot of dev do so',
          'kubectl create clusterrolebinding robot-view --clusterrole=view --serviceaccount=dev:robot',
        ],
      ],
      usage:
        'kubectl create clusterrolebinding NAME --clusterrole=NAME [--user=username] [--group=groupname] [--serviceaccount=namespace:serviceaccountname] [--dry-run=server|client|none] [options]',
      flags: {
        ...flag.printFlags,
        ...flag.createFlags,
        clusterrole: flag.clusterrole,
        group: flag.group,
        serviceaccount: flag.serviceaccount,
        user: flag.user,
      },
    },
    configmap: {
      name: 'configmap',
      aliases: ['cm'],
      short: 'Create a ConfigMap from values or files',
      details: [
        'A ConfigMap holds settings as keys and values. Pods read them as environment variables or as files in a volume.',
      ],
      examples: [
        [
          'Give the values directly',
          'kubectl create configmap colors --from-literal=TEXT=black --from-literal=BACKGROUND=white',
        ],
        [
          'Store a file, with its name as the key',
          'kubectl create configmap page --from-file=index.html',
        ],
        ['Choose another key', 'kubectl create configmap home --from-file=home.html=index.html'],
        ['Store each file of a directory', 'kubectl create configmap files --from-file=manifests/'],
        [
          'Turn each KEY=value line of two files into a key',
          'kubectl create configmap variables --from-env-file=app.env --from-env-file=db.env',
        ],
      ],
      usage:
        'kubectl create configmap NAME [--from-file=[key=]source] [--from-literal=key1=value1] [--dry-run=server|client|none] [options]',
      flags: {
        ...flag.printFlags,
        ...flag.createFlags,
        'append-hash': flag.appendHash,
        'from-env-file': flag.fromEnvFile,
        'from-file': flag.fromFile,
        'from-literal': flag.fromLiteral,
      },
    },
    cronjob: {
      name: 'cronjob',
      aliases: ['cj'],
      short: 'Create a CronJob, which starts Jobs on a schedule',
      examples: [
        [
          'Run an image every night at 02:30',
          "kubectl create cronjob nightly --schedule='30 2 * * *' --image=busybox",
        ],
        [
          'Run a command every five minutes',
          "kubectl create cronjob greet --schedule='*/5 * * * *' --image=busybox -- echo hello",
        ],
      ],
      usage:
        "kubectl create cronjob NAME --image=image --schedule='0/5 * * * ?' -- [COMMAND] [args...] [flags] [options]",
      flags: {
        ...flag.printFlags,
        ...flag.createFlags,
        image: flag.image,
        restart: {
          type: 'string',
          default: '',
          usage: "The Pods' restartPolicy: OnFailure (the default) or Never.",
        },
        schedule: {
          type: 'string',
          default: '',
          usage:
            'When to run, as five fields in quotes: minute, hour, day of the month, month, day of the week.',
        },
      },
    },
    deployment: {
      name: 'deployment',
      aliases: ['deploy'],
      short: 'Create a Deployment, which keeps Pods running',
      details: ['The Pods get the label app=NAME, and each container is named after its image.'],
      examples: [
        ['Run one Pod', 'kubectl create deployment shop --image=nginx'],
        [
          'Run three, and declare their port',
          'kubectl create deployment front --image=nginx --replicas=3 --port=80',
        ],
        [
          "Replace the image's command",
          'kubectl create deployment idle --image=busybox -- sleep 3600',
        ],
        [
          'Put two containers into each Pod',
          'kubectl create deployment pair --image=nginx --image=redis',
        ],
        [
          'Write a manifest instead',
          'kubectl create deployment shop --image=nginx --dry-run=client -o yaml > shop.yaml',
        ],
      ],
      usage: 'kubectl create deployment NAME --image=image -- [COMMAND] [args...] [options]',
      flags: {
        ...flag.printFlags,
        ...flag.createFlags,
        image: {
          type: 'list',
          default: [],
          usage: "A container's image. Repeat it for more containers.",
        },
        port: {
          type: 'int',
          default: -1,
          usage: 'The containerPort to declare. This creates no Service.',
        },
        replicas: { short: 'r', type: 'int', default: 1, usage: 'How many Pods to run.' },
      },
    },
    ingress: {
      name: 'ingress',
      aliases: ['ing'],
      short: 'Create an Ingress, which routes HTTP requests to Services',
      details: ['The rules work only if an ingress controller runs in the cluster.'],
      examples: [
        [
          'Send every path of a host to port 80 of the Service web; * gives pathType Prefix',
          "kubectl create ingress shop --class=nginx --rule='shop.example.com/*=web:80'",
        ],
        [
          'Match one exact path, on any host',
          "kubectl create ingress health --class=nginx --rule='/health=web:80'",
        ],
        [
          'Split one host between two Services; a port can be a name',
          "kubectl create ingress paths --rule='shop.example.com/api*=api:http' --rule='shop.example.com/*=web:80'",
        ],
        [
          'Serve two hosts',
          "kubectl create ingress hosts --rule='shop.example.com/*=web:80' --rule='blog.example.com/*=blog:80'",
        ],
        [
          'Serve HTTPS with the certificate in the Secret shop-tls',
          "kubectl create ingress secure --rule='shop.example.com/*=web:80,tls=shop-tls'",
        ],
        [
          "Serve HTTPS with the controller's default certificate",
          "kubectl create ingress quick --rule='shop.example.com/*=web:80,tls'",
        ],
        [
          'Configure the controller with an annotation',
          "kubectl create ingress rewrite --class=nginx --rule='shop.example.com/old*=web:80' \\\n  --annotation=nginx.ingress.kubernetes.io/rewrite-target=/",
        ],
        [
          'Send all other requests to web',
          "kubectl create ingress fallback --rule='shop.example.com/api*=api:80' --default-backend=web:80",
        ],
      ],
      usage: 'kubectl create ingress NAME --rule=host/path=service:port[,tls[=secret]]  [options]',
      flags: {
        ...flag.printFlags,
        ...flag.createFlags,
        annotation: {
          type: 'list',
          default: [],
          usage: 'An annotation, as KEY=value. Repeat it for more.',
        },
        class: {
          type: 'string',
          default: '',
          usage: 'The IngressClass, which chooses the controller.',
        },
        'default-backend': {
          type: 'string',
          default: '',
          usage: 'Where requests go that match no rule, as SERVICE:PORT.',
        },
        rule: {
          type: 'array',
          default: [],
          usage:
            'A route, as HOST/PATH=SERVICE:PORT. A path that ends in * is a Prefix, and any other is Exact. Add ,tls or ,tls=SECRET for HTTPS.',
        },
      },
    },
    job: {
      name: 'job',
      short: 'Create a Job, which runs a Pod until it succeeds',
      examples: [
        ["Run an image's own command", 'kubectl create job once --image=busybox'],
        ['Run your command', 'kubectl create job greet --image=busybox -- echo hello'],
        ['Run a CronJob now', 'kubectl create job backup-now --from=cronjob/backup'],
      ],
      usage:
        'kubectl create job NAME --image=image [--from=cronjob/name] -- [COMMAND] [args...] [options]',
      flags: {
        ...flag.printFlags,
        ...flag.createFlags,
        from: {
          type: 'string',
          default: '',
          usage: 'Copy the Job template of a CronJob, given as cronjob/NAME.',
        },
        image: flag.image,
      },
    },
    namespace: {
      name: 'namespace',
      aliases: ['ns'],
      short: 'Create a namespace',
      examples: [
        [
          'Create the namespace shop; other commands choose it with -n shop',
          'kubectl create namespace shop',
        ],
      ],
      usage: 'kubectl create namespace NAME [--dry-run=server|client|none] [options]',
      flags: { ...flag.printFlags, ...flag.createFlags },
    },
    poddisruptionbudget: {
      name: 'poddisruptionbudget',
      aliases: ['pdb'],
      short: 'Create a PodDisruptionBudget, which limits evictions',
      details: [
        '"kubectl drain" waits while an eviction would break the budget. Give either --min-available or --max-unavailable.',
      ],
      examples: [
        [
          'Keep two Pods of web available',
          'kubectl create poddisruptionbudget web --selector=app=web --min-available=2',
        ],
        [
          'Let a quarter of the Pods be down at once',
          'kubectl create pdb api --selector=app=api --max-unavailable=25%',
        ],
      ],
      usage:
        'kubectl create poddisruptionbudget NAME --selector=SELECTOR --min-available=N [--dry-run=server|client|none] [options]',
      flags: {
        ...flag.printFlags,
        ...flag.createFlags,
        'max-unavailable': {
          type: 'string',
          default: '',
          usage: 'How many Pods may be down, such as 1 or 25%.',
        },
        'min-available': {
          type: 'string',
          default: '',
          usage: 'How many Pods must stay ready, such as 2 or 75%.',
        },
        selector: {
          type: 'string',
          default: '',
          usage: 'The labels of the Pods to protect, such as app=web.',
        },
      },
    },
    priorityclass: {
      name: 'priorityclass',
      aliases: ['pc'],
      short: 'Create a PriorityClass, which ranks Pods for the scheduler',
      details: [
        'A Pod chooses it with spec.priorityClassName. If no node has room, the scheduler may preempt Pods of lower priority.',
      ],
      examples: [
        [
          'Create a class for important Pods',
          "kubectl create priorityclass urgent --value=5000 --description='Payment services'",
        ],
        [
          'Set the priority of Pods that name no class',
          'kubectl create priorityclass normal --value=100 --global-default',
        ],
        [
          'Schedule these Pods first, but remove no others for them',
          'kubectl create priorityclass patient --value=3000 --preemption-policy=Never',
        ],
      ],
      usage:
        'kubectl create priorityclass NAME --value=VALUE --global-default=BOOL [--dry-run=server|client|none] [options]',
      flags: {
        ...flag.printFlags,
        ...flag.createFlags,
        description: {
          type: 'string',
          default: '',
          usage: 'A note for people who choose a class.',
        },
        'global-default': {
          type: 'boolean',
          default: false,
          usage: 'Use this class for new Pods that name none.',
        },
        'preemption-policy': {
          type: 'string',
          default: 'PreemptLowerPriority',
          usage: 'Whether a pending Pod may remove others: PreemptLowerPriority or Never.',
        },
        value: { type: 'int', default: 0, usage: 'The priority. A higher number wins.' },
      },
    },
    quota: {
      name: 'quota',
      aliases: ['resourcequota'],
      short: "Create a ResourceQuota, which limits a namespace's total use",
      examples: [
        [
          'Limit resources and numbers of objects in dev',
          'kubectl create quota team -n dev --hard=requests.cpu=2,limits.memory=4Gi,pods=10,services=5',
        ],
        [
          'Count only Pods without requests and limits',
          'kubectl create quota unsized -n dev --scopes=BestEffort --hard=pods=3',
        ],
      ],
      usage:
        'kubectl create quota NAME [--hard=key1=value1,key2=value2] [--scopes=Scope1,Scope2] [--dry-run=server|client|none] [options]',
      flags: {
        ...flag.printFlags,
        ...flag.createFlags,
        hard: {
          type: 'string',
          default: '',
          usage: 'The limits, as NAME=amount, joined with commas.',
        },
        scopes: {
          type: 'string',
          default: '',
          usage:
            'Count only Pods that are in all these scopes, such as BestEffort or NotTerminating.',
        },
      },
    },
    role: {
      name: 'role',
      short: 'Create a Role: permissions in one namespace',
      details: ['A Role has no effect until a RoleBinding grants it.'],
      examples: [
        ['Allow reading Pods', 'kubectl create role viewer --resource=pods --verb=get,list,watch'],
        [
          'Allow changing two named ConfigMaps',
          'kubectl create role tuner --resource=configmaps --verb=get,patch --resource-name=settings --resource-name=colors',
        ],
        [
          'Name a type with its API group',
          'kubectl create role deployer --resource=deployments.apps --verb=create --verb=update',
        ],
        [
          'Include a subresource',
          'kubectl create role log-viewer --resource=pods,pods/log --verb=get',
        ],
      ],
      usage:
        'kubectl create role NAME --verb=verb --resource=resource.group/subresource [--resource-name=resourcename] [--dry-run=server|client|none] [options]',
      flags: {
        ...flag.printFlags,
        ...flag.createFlags,
        resource: flag.resource,
        'resource-name': flag.resourceName,
        verb: flag.verb,
      },
    },
    rolebinding: {
      name: 'rolebinding',
      short: 'Grant a Role or a ClusterRole in one namespace',
      examples: [
        [
          'Give a Role to the ServiceAccount robot of dev',
          'kubectl create rolebinding robot-viewer -n dev --role=viewer --serviceaccount=dev:robot',
        ],
        [
          'Give a ClusterRole to two users and a group, in dev only',
          'kubectl create rolebinding editors -n dev --clusterrole=edit --user=ana --user=ben --group=developers',
        ],
      ],
      usage:
        'kubectl create rolebinding NAME --clusterrole=NAME|--role=NAME [--user=username] [--group=groupname] [--serviceaccount=namespace:serviceaccountname] [--dry-run=server|client|none] [options]',
      flags: {
        ...flag.printFlags,
        ...flag.createFlags,
        clusterrole: flag.clusterrole,
        group: flag.group,
        role: {
          type: 'string',
          default: '',
          usage: "The Role to grant. It must be in the binding's namespace.",
        },
        serviceaccount: flag.serviceaccount,
        user: flag.user,
      },
    },
    secret: {
      name: 'secret',
      short: 'Create a Secret',
      details: [
        'Choose the subcommand by what the Secret holds. Its values are encoded in base64, which does not hide them from anyone who may read the Secret.',
      ],
      usage: 'kubectl create secret (docker-registry | generic | tls) [options]',
      flags: {},
      children: {
        'docker-registry': {
          name: 'docker-registry',
          short: 'Create a Secret for pulling private images',
          details: [
            'Name the Secret in the imagePullSecrets of a Pod or of its ServiceAccount. The kubelet then logs in to the registry with it.',
          ],
          examples: [
            [
              'Give the login directly',
              'kubectl create secret docker-registry pull --docker-server=registry.example.com --docker-username=ana --docker-password=change-me',
            ],
            [
              'Use the login that "docker login" saved',
              'kubectl create secret docker-registry saved --from-file=$HOME/.docker/config.json',
            ],
          ],
          usage:
            'kubectl create secret docker-registry NAME --docker-username=user --docker-password=password --docker-email=email [--docker-server=string] [--from-file=[key=]source] [--dry-run=server|client|none] [options]',
          flags: {
            ...flag.printFlags,
            ...flag.createFlags,
            'append-hash': flag.appendHash,
            'docker-email': {
              type: 'string',
              default: '',
              usage: "The account's email address. Optional.",
            },
            'docker-password': {
              type: 'string',
              default: '',
              usage: "The account's password or access token.",
            },
            'docker-server': {
              type: 'string',
              default: 'https://index.docker.io/v1/',
              usage: 'The registry, as image names spell it.',
            },
            'docker-username': { type: 'string', default: '', usage: "The account's name." },
            'from-file': {
              type: 'list',
              default: [],
              usage:
                'A Docker config.json to store under the key .dockerconfigjson, or KEY=PATH to choose the key.',
            },
          },
        },
        generic: {
          name: 'generic',
          short: 'Create a Secret from values or files',
          details: [
            'Give the values as plain text: kubectl encodes them. Pods read them as environment variables or as files in a volume.',
          ],
          examples: [
            [
              'Give the values directly',
              'kubectl create secret generic login --from-literal=user=shop --from-literal=password=change-me',
            ],
            [
              'Store files under keys that you choose',
              'kubectl create secret generic identity --from-file=key=ana.key --from-file=certificate=ana.crt',
            ],
            [
              'Store each file of a directory',
              'kubectl create secret generic files --from-file=manifests/',
            ],
            [
              'Combine a file and a value',
              'kubectl create secret generic signing --from-file=ana.key --from-literal=owner=ana',
            ],
            [
              'Turn each KEY=value line of two files into a key',
              'kubectl create secret generic variables --from-env-file=app.env --from-env-file=db.env',
            ],
          ],
          usage:
            'kubectl create secret generic NAME [--type=string] [--from-file=[key=]source] [--from-literal=key1=value1] [--dry-run=server|client|none] [options]',
          flags: {
            ...flag.printFlags,
            ...flag.createFlags,
            'append-hash': flag.appendHash,
            'from-env-file': flag.fromEnvFile,
            'from-file': flag.fromFile,
            'from-literal': flag.fromLiteral,
            type: {
              type: 'string',
              default: '',
              usage: "The Secret's type, such as kubernetes.io/basic-auth. The default is Opaque.",
            },
          },
        },
        tls: {
          name: 'tls',
          short: 'Create a Secret from a certificate and its key',
          details: [
            'The files become the keys tls.crt and tls.key, which an Ingress or a Gateway uses for HTTPS.',
          ],
          examples: [
            [
              "Store a site's certificate",
              'kubectl create secret tls shop-tls --cert=shop.crt --key=shop.key',
            ],
          ],
          usage:
            'kubectl create secret tls NAME --cert=path/to/cert/file --key=path/to/key/file [--dry-run=server|client|none] [options]',
          flags: {
            ...flag.printFlags,
            ...flag.createFlags,
            'append-hash': flag.appendHash,
            cert: { type: 'string', default: '', usage: "The certificate's file, in PEM format." },
            key: {
              type: 'string',
              default: '',
              usage: 'The file of its private key, in PEM format.',
            },
          },
        },
      },
    },
    service: {
      name: 'service',
      aliases: ['svc'],
      short: 'Create a Service',
      details: [
        'The Service selects Pods with the label app=NAME. To take the selector from a workload, use "kubectl expose".',
      ],
      usage: 'kubectl create service [flags] [options]',
      flags: {},
      children: {
        clusterip: {
          name: 'clusterip',
          short: 'Create a Service with an address inside the cluster',
          examples: [
            [
              'Forward port 80 to port 8080 of the Pods labelled app=api',
              'kubectl create service clusterip api --tcp=80:8080',
            ],
            [
              "Create a headless Service, whose name resolves to the Pods' addresses",
              'kubectl create service clusterip db --clusterip=None',
            ],
          ],
          usage:
            'kubectl create service clusterip NAME [--tcp=<port>:<targetPort>] [--dry-run=server|client|none] [options]',
          flags: {
            ...flag.printFlags,
            ...flag.createFlags,
            clusterip: {
              type: 'string',
              default: '',
              usage:
                'A fixed address, or None for a headless Service. By default the API server chooses one.',
            },
            tcp: flag.tcp,
          },
        },
        externalname: {
          name: 'externalname',
          short: 'Create a Service that is an alias for a DNS name',
          details: [
            "The cluster's DNS answers with a CNAME record. The Service has no address, and forwards no traffic.",
          ],
          examples: [
            [
              'Let Pods reach an outside server as "mail"',
              'kubectl create service externalname mail --external-name=mail.example.com',
            ],
          ],
          usage:
            'kubectl create service externalname NAME --external-name external.name [--dry-run=server|client|none] [options]',
          flags: {
            ...flag.printFlags,
            ...flag.createFlags,
            'external-name': {
              type: 'string',
              default: '',
              usage: 'The DNS name that the alias points to.',
            },
            tcp: flag.tcp,
          },
        },
        loadbalancer: {
          name: 'loadbalancer',
          short: 'Create a Service with an external address',
          details: [
            'The address stays pending unless a cloud provider or an add-on such as MetalLB assigns one.',
          ],
          examples: [
            [
              'Publish port 8080 of the Pods labelled app=shop as port 80',
              'kubectl create service loadbalancer shop --tcp=80:8080',
            ],
          ],
          usage:
            'kubectl create service loadbalancer NAME [--tcp=port:targetPort] [--dry-run=server|client|none] [options]',
          flags: { ...flag.printFlags, ...flag.createFlags, tcp: flag.tcp },
        },
        nodeport: {
          name: 'nodeport',
          short: 'Create a Service with a port on every node',
          examples: [
            [
              'Reach port 8080 of the Pods labelled app=blog at port 30080 of any node',
              'kubectl create service nodeport blog --tcp=80:8080 --node-port=30080',
            ],
          ],
          usage:
            'kubectl create service nodeport NAME [--tcp=port:targetPort] [--dry-run=server|client|none] [options]',
          flags: {
            ...flag.printFlags,
            ...flag.createFlags,
            'node-port': {
              type: 'int',
              default: 0,
              usage:
                'The port on the nodes, normally from 30000 to 32767. With 0, the API server chooses one.',
            },
            tcp: flag.tcp,
          },
        },
      },
    },
    serviceaccount: {
      name: 'serviceaccount',
      aliases: ['sa'],
      short: 'Create a ServiceAccount, an identity for Pods',
      examples: [
        [
          'Create one; a Pod chooses it with spec.serviceAccountName',
          'kubectl create serviceaccount builder',
        ],
      ],
      usage: 'kubectl create serviceaccount NAME [--dry-run=server|client|none] [options]',
      flags: { ...flag.printFlags, ...flag.createFlags },
    },
    token: {
      name: 'token',
      short: 'Print a temporary token for a ServiceAccount',
      details: [
        'The cluster does not store the token. Use it with --token, or in the header "Authorization: Bearer".',
      ],
      examples: [
        ['Get a token for robot', 'kubectl create token robot'],
        ['Get one for robot of the namespace dev', 'kubectl create token robot -n dev'],
        ['Let it expire after two hours', 'kubectl create token robot --duration=2h'],
        [
          'Get one for another service than the API server',
          'kubectl create token robot --audience=vault',
        ],
        [
          'Make it valid only while the Secret db exists',
          'kubectl create token robot --bound-object-name=db --bound-object-kind=Secret',
        ],
        [
          "Also check that Secret's UID",
          'kubectl create token robot --bound-object-name=db --bound-object-kind=Secret \\\n  --bound-object-uid="$(kubectl get secret db -o jsonpath=\'{.metadata.uid}\')"',
        ],
      ],
      usage: 'kubectl create token SERVICE_ACCOUNT_NAME [options]',
      flags: {
        ...flag.printFlags,
        audience: {
          type: 'array',
          default: [],
          usage:
            'The service that should accept the token. Repeat it for more. The default is the API server.',
        },
        'bound-object-kind': {
          type: 'string',
          default: '',
          usage: 'The kind of --bound-object-name: Pod, Secret or Node.',
        },
        'bound-object-name': {
          type: 'string',
          default: '',
          usage: 'An object whose deletion makes the token invalid. Needs --bound-object-kind.',
        },
        'bound-object-uid': {
          type: 'string',
          default: '',
          usage: 'The UID that this object must have.',
        },
        duration: {
          type: 'duration',
          default: '0s',
          usage:
            'How long the token should be valid, at least 10m. The API server decides, and normally gives one hour.',
        },
      },
    },
  },
} as const satisfies Help;
