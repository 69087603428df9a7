import * as flag from './flags.ts';
import type { Help } from './types.ts';

export const getHelp = {
  name: 'get',
  short: 'List objects, or print them in full',
  details: [
    'You see one namespace, unless you add -A. The table has only the main fields: -o yaml prints all, and -o jsonpath or -o custom-columns those that you choose.',
    '"kubectl api-resources" lists the types and their short names.',
  ],
  examples: [
    ['List the Pods', 'kubectl get pods'],
    ['Add their addresses and nodes', 'kubectl get pods -o wide'],
    ['Look in the namespace dev', 'kubectl get pods -n dev'],
    ['Look in every namespace', 'kubectl get pods -A'],
    ['Choose by label, and show all labels', 'kubectl get pods -l app=web --show-labels'],
    ['Sort by a field', 'kubectl get pods --sort-by=.metadata.creationTimestamp'],
    ['Show one object', 'kubectl get deployment web'],
    ['List several types', 'kubectl get deployments,services'],
    ['Show named objects of several types', 'kubectl get deployment/web pod/app'],
    ['Print a whole object', 'kubectl get pod app -o yaml'],
    [
      'Print it as KYAML: YAML with braces and quoted strings',
      'kubectl get pod app -o kyaml',
      { since: 'kyamlOutput' },
    ],
    ['Print JSON, in a chosen API version and group', 'kubectl get cronjobs.v1.batch -o json'],
    ['Print one field', "kubectl get pod app -o jsonpath='{.status.podIP}'"],
    ['Do the same with a Go template', "kubectl get pod app -o go-template='{{.status.podIP}}'"],
    [
      'Make your own table',
      "kubectl get pods -o custom-columns='POD:.metadata.name,IMAGES:.spec.containers[*].image'",
    ],
    ['Show the objects of a manifest', 'kubectl get -f web.yaml'],
    ['Show those of a kustomization', 'kubectl get -k overlay/'],
    ['Read a subresource', 'kubectl get deployment web --subresource=scale'],
  ],
  usage:
    'kubectl get [(-o|--output=)json|yaml|kyaml|name|go-template|go-template-file|template|templatefile|jsonpath|jsonpath-as-json|jsonpath-file|custom-columns|custom-columns-file|wide] (TYPE[.VERSION][.GROUP] [NAME | -l label] | TYPE[.VERSION][.GROUP]/NAME ...) [flags] [options]',
  before: {
    kyamlOutput: {
      usage:
        'kubectl get [(-o|--output=)json|yaml|name|go-template|go-template-file|template|templatefile|jsonpath|jsonpath-as-json|jsonpath-file|custom-columns|custom-columns-file|wide] (TYPE[.VERSION][.GROUP] [NAME | -l label] | TYPE[.VERSION][.GROUP]/NAME ...) [flags] [options]',
    },
  },
  flags: {
    ...flag.printFlags,
    ...flag.fileFlags,
    'all-namespaces': flag.allNamespaces,
    'chunk-size': flag.chunkSize,
    'field-selector': flag.fieldSelector,
    'ignore-not-found': {
      type: 'boolean',
      default: false,
      usage: 'Print nothing and succeed if a named object does not exist.',
    },
    'label-columns': {
      short: 'L',
      type: 'list',
      default: [],
      usage: 'Add a column for each of these label keys, such as -L app,tier.',
    },
    'no-headers': flag.noHeaders,
    output: {
      ...flag.output,
      formats: [...flag.output.formats, 'custom-columns', 'custom-columns-file', 'wide'],
    },
    'output-watch-events': {
      type: 'boolean',
      default: false,
      usage: 'While watching, show whether each object was ADDED, MODIFIED or DELETED.',
    },
    raw: {
      type: 'string',
      default: '',
      usage: 'GET this path from the API server, such as /readyz, and print the response.',
    },
    selector: flag.selector,
    'server-print': {
      type: 'boolean',
      default: true,
      usage: "Let the API server choose the table's columns.",
    },
    'show-kind': { type: 'boolean', default: false, usage: 'Print each name as TYPE/NAME.' },
    'show-labels': { type: 'boolean', default: false, usage: 'Add a column with all labels.' },
    'sort-by': {
      type: 'string',
      default: '',
      usage: 'The field to sort by, as a JSONPath such as .metadata.name.',
    },
    subresource: flag.subresource,
    watch: {
      short: 'w',
      type: 'boolean',
      default: false,
      usage: 'Keep running, and print each change. Ctrl+C stops it.',
    },
    'watch-only': {
      type: 'boolean',
      default: false,
      usage: 'Like --watch, but without the first list.',
    },
  },
} as const satisfies Help;
