import * as flag from './flags.ts';
import type { Help } from './types.ts';

export const patchHelp = {
  name: 'patch',
  short: 'Change some fields of an object',
  details: [
    'Write the patch in JSON or YAML. By default it is a strategic merge patch: a part of the manifest, in which lists such as containers merge by name.',
    '--type=merge replaces whole lists. --type=json takes a list of operations. Custom resources accept only these two.',
  ],
  examples: [
    ['Set one field', 'kubectl patch service web -p \'{"spec":{"type":"NodePort"}}\''],
    ['Write the patch in YAML', "kubectl patch cronjob backup -p 'spec: {suspend: true}'"],
    [
      'Find the object by its manifest',
      'kubectl patch -f web.yaml -p \'{"spec":{"minReadySeconds":5}}\'',
    ],
    [
      'Change one container, chosen by its name',
      'kubectl patch pod app -p \'{"spec":{"containers":[{"name":"nginx","image":"nginx:alpine"}]}}\'',
    ],
    [
      'Change an item of a list, chosen by its position',
      'kubectl patch service web --type=json -p \'[{"op":"replace","path":"/spec/ports/0/port","value":8080}]\'',
    ],
    [
      'Remove a field',
      'kubectl patch configmap settings --type=merge -p \'{"data":{"MODE":null}}\'',
    ],
    [
      'Patch a subresource',
      'kubectl patch deployment web --type=merge -p \'{"spec":{"replicas":4}}\' --subresource=scale',
    ],
  ],
  usage: 'kubectl patch (-f FILENAME | TYPE NAME) [-p PATCH|--patch-file FILE] [options]',
  flags: {
    ...flag.printFlags,
    ...flag.fileFlags,
    'dry-run': flag.dryRun,
    'field-manager': { ...flag.fieldManager, default: 'kubectl-patch' },
    local: flag.local,
    patch: { short: 'p', type: 'string', default: '', usage: 'The patch, in quotes.' },
    'patch-file': { type: 'string', default: '', usage: 'Read the patch from this file.' },
    subresource: flag.subresource,
    type: {
      type: 'string',
      default: 'strategic',
      usage: 'How to read the patch: strategic, merge or json.',
    },
  },
} as const satisfies Help;
