/** The Kubernetes Book: github.com/nigelpoulton/TheK8sBook. */
import type { ImageDescription, ImageFields } from '../described/description.ts';

const webApp = (heading: string): ImageFields => ({
  base: 'node:22-alpine',
  size: '60M',
  memory: '30Mi',
  startCpu: '200ms',
  requestCpu: '3ms',
  sigterm: 'unhandled',
  workingDir: '/src',
  command: ['node', './app.js'],
  ports: [8080],
  pages: [
    {
      path: '/',
      body: `<title>The Kubernetes Book</title>\n<h1>${heading}</h1>\n<p>Image tag: \${tag}</p>\n`,
    },
  ],
});

/** The namespace in the text is fixed in the image. */
const textApp = (namespace: string): ImageFields => ({
  base: 'distroless',
  size: '12M',
  sigterm: 'go',
  user: '65532:65532',
  command: ['/hello-app'],
  env: { PORT: '8080' },
  ports: ['${PORT:-8080}'],
  start: [{ log: '${logTime} Server listening on port ${PORT:-8080}' }],
  pages: [
    {
      log: '${logTime} Serving request: ${path}',
      body: `Hello from the ${namespace} Namespace!\nHostname: \${HOSTNAME}\n`,
    },
  ],
});

const first = webApp('The first version of the web app');
const second = webApp('The second version of the web app');
const shield = webApp('The Shield app');

export const kubernetesBook: readonly ImageDescription[] = [
  {
    image: 'nigelpoulton/k8sbook',
    tags: {
      '1.0': first,
      '2.0': second,
      latest: first,
      edge: second,
      'shield-01': shield,
      'shield-ingress': shield,
      'hydra-ingress': webApp('The Hydra app'),
      'text-dev': textApp('DEV'),
      'text-prod': textApp('PROD'),
      'wasm-0.1': { base: 'scratch', start: [{ notSimulated: 'a WebAssembly runtime', exit: 1 }] },
    },
  },
  { image: 'nigelpoulton/web-app', tags: { '1.0': first } },
];
