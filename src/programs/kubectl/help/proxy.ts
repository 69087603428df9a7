import type { Help } from './types.ts';

export const proxyHelp = {
  name: 'proxy',
  short: 'Serve the Kubernetes API on a local port, without a login',
  details: [
    'kubectl accepts plain HTTP, adds your credentials, and passes each request to the API server. Anyone who reaches the port has your permissions.',
  ],
  examples: [
    ['Start the proxy; then try: curl localhost:8001/api/v1/nodes', 'kubectl proxy'],
    ['Choose the port', 'kubectl proxy --port=9000'],
    ['Let kubectl choose a free port', 'kubectl proxy -p 0'],
    ['Move the API to localhost:8001/cluster/', 'kubectl proxy --api-prefix=/cluster/'],
    [
      'Serve only the core API, and a directory under /files/',
      'kubectl proxy --api-prefix=/api/ --www=manifests --www-prefix=/files/',
    ],
  ],
  usage:
    'kubectl proxy [--port=PORT] [--www=static-dir] [--www-prefix=prefix] [--api-prefix=prefix] [options]',
  flags: {
    'accept-hosts': {
      type: 'string',
      default: '^localhost$,^127\\.0\\.0\\.1$,^\\[::1\\]$',
      usage: 'Allow only Host headers that match one of these regular expressions.',
    },
    'accept-paths': {
      type: 'string',
      default: '^.*',
      usage: 'Allow only paths that match one of these regular expressions.',
    },
    address: { type: 'string', default: '127.0.0.1', usage: 'The local address to listen on.' },
    'api-prefix': {
      type: 'string',
      default: '/',
      usage: 'The local path under which the API appears.',
    },
    'append-server-path': {
      type: 'boolean',
      default: false,
      usage: "If the server's URL in the kubeconfig has a path, add it to each request.",
    },
    'disable-filter': {
      type: 'boolean',
      default: false,
      usage:
        'Ignore the --accept and --reject flags. A web page that you visit could then use the proxy.',
    },
    keepalive: {
      type: 'duration',
      default: '0s',
      usage: 'The time between TCP keep-alive probes. 0 sends none.',
    },
    port: {
      short: 'p',
      type: 'int',
      default: 8001,
      usage: 'The local port. 0 chooses a free one.',
    },
    'reject-methods': {
      type: 'string',
      default: '^$',
      usage: 'Refuse methods that match one of these regular expressions, such as DELETE.',
    },
    'reject-paths': {
      type: 'string',
      default: '^/api/.*/pods/.*/exec,^/api/.*/pods/.*/attach',
      usage:
        'Refuse paths that match one of these regular expressions. This overrides --accept-paths.',
    },
    'unix-socket': {
      short: 'u',
      type: 'string',
      default: '',
      usage: 'Listen on this socket file instead of a port.',
    },
    www: { short: 'w', type: 'string', default: '', usage: 'A directory of files to serve too.' },
    'www-prefix': {
      short: 'P',
      type: 'string',
      default: '/static/',
      usage: 'The local path under which those files appear.',
    },
  },
} as const satisfies Help;
