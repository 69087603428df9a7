import * as flag from './flags.ts';
import type { Help } from './types.ts';

export const waitHelp = {
  name: 'wait',
  short: 'Wait until objects reach a state',
  details: [
    'The command succeeds when every chosen object is in the state that --for describes, and fails after --timeout. Use it in scripts instead of sleep.',
  ],
  examples: [
    ['Wait for a Pod to be ready', 'kubectl wait pod/app --for=condition=Ready'],
    [
      'Wait for a condition to be false',
      'kubectl wait node/worker-1 --for=condition=DiskPressure=false',
    ],
    [
      'Wait for a field to have a value',
      "kubectl wait deployment/web --for=jsonpath='{.status.readyReplicas}'=2",
    ],
    [
      'Choose the field from a list',
      'kubectl wait pod/app --for=jsonpath=\'{.status.containerStatuses[?(@.name=="nginx")].ready}\'=true',
    ],
    ['Wait for a field to exist', "kubectl wait pod/app --for=jsonpath='{.status.podIP}'"],
    ['Wait for an object to be created', 'kubectl wait configmap/settings --for=create'],
    [
      'Wait for a Job to be created and to finish',
      'kubectl wait job/report --for=create --for=condition=Complete',
      { since: 'waitForSeveral' },
    ],
    [
      'Wait up to two minutes for Pods to be gone',
      'kubectl wait pods -l app=old --for=delete --timeout=2m',
    ],
  ],
  usage:
    "kubectl wait ([-f FILENAME] | resource.group/resource.name | resource.group [(-l label | --all)]) [--for=create|--for=delete|--for condition=available|--for=jsonpath='{}'[=value]] [options]",
  flags: {
    ...flag.printFlags,
    all: flag.all,
    'all-namespaces': flag.allNamespaces,
    'field-selector': flag.fieldSelector,
    filename: flag.filename,
    for: {
      type: 'array',
      default: [],
      before: {
        waitForSeveral: {
          type: 'string',
          default: '',
          usage: "The state: create, delete, condition=NAME[=VALUE] or jsonpath='{PATH}'[=VALUE].",
        },
      },
      usage:
        "The state: create, delete, condition=NAME[=VALUE] or jsonpath='{PATH}'[=VALUE]. Repeat it to wait for all of several.",
    },
    local: flag.local,
    recursive: { ...flag.recursive, default: true },
    selector: flag.selector,
    timeout: {
      type: 'duration',
      default: '30s',
      usage: 'Fail after this time. 0 checks only once, and a negative time means one week.',
    },
  },
} as const satisfies Help;
