/** The small servers of tutorials and books. */
import type { ImageDescription, ImageFields, PageRow } from '../described/description.ts';

const answering = (body: string, ...first: readonly PageRow[]): ImageFields => ({
  pages: [...first, { body }],
});

const second = '[v2] Hello, Kubernetes!';

/** guangzhengli/k8s-tutorials has one tag for each chapter. */
const hellok8s: ImageDescription = {
  image: 'guangzhengli/hellok8s',
  base: 'distroless',
  entrypoint: ['/main'],
  ports: [3000],
  size: '11M',
  sigterm: 'go',
  tags: {
    v1: answering('[v1] Hello, Kubernetes!'),
    v2: answering(second),
    liveness: answering(
      second,
      { path: '/healthz', if: { seconds: '>15' }, status: 500, body: 'error: ${seconds}' },
      { path: '/healthz', body: 'ok' },
    ),
    bad: answering(second, { path: '/healthz', status: 500 }),
    v3: answering('[v3] Hello, Kubernetes!, From host: ${HOSTNAME}'),
    v4: answering(
      '[v4] Hello, Kubernetes! From host: ${HOSTNAME}, Get Database Connect URL: ${DB_URL}',
    ),
    v5: answering(
      '[v5] Hello, Kubernetes! From host: ${HOSTNAME}, Get Database Connect Password: ${DB_PASSWORD}',
    ),
    v6: answering(
      '[v6] Hello, Helm! Message from helm values: ${MESSAGE}, From namespace: ${NAMESPACE}, From host: ${HOSTNAME}, ' +
        'Get Database Connect URL: ${DB_URL}, Database Connect Password: ${DB_PASSWORD}',
    ),
  },
};

/** Any script's name starts the server, because stored sessions may rely on that. */
const nodeJs: ImageFields = {
  base: 'buildpack-deps',
  program: ['node'],
  flags: { 1: 'script' },
  ports: [8080],
  startCpu: '100ms',
  requestCpu: '1.5ms',
  sigterm: 'unhandled',
};

/** The application of "Kubernetes in Action", first edition. */
const kubia: ImageFields = {
  ...nodeJs,
  entrypoint: ['node', 'app.js'],
  size: '250M',
  memory: '20M',
  start: [{ log: 'Kubia server starting...' }],
};

const kubiaPages = (...rows: readonly PageRow[]): ImageFields => ({
  pages: [
    { count: 'visits', log: 'Received request from ::ffff:${client}' },
    ...rows.map((row) => ({ ...row, headers: { 'Content-Type': '' } })),
  ],
});

const hit: PageRow = { body: "You've hit ${HOSTNAME}\n" };
const version: PageRow = { body: 'This is ${tag} running in pod ${HOSTNAME}\n' };

export const sampleImages: readonly ImageDescription[] = [
  hellok8s,
  {
    image: 'luksa/kubia',
    ...kubia,
    tags: {
      latest: kubiaPages(hit),
      v1: kubiaPages(version),
      v2: kubiaPages(version),
      v4: kubiaPages(version),
      // The broken version, whose rollout a readiness probe should stop.
      v3: kubiaPages(
        { if: { visits: '<5' }, ...version },
        { status: 500, body: 'Some internal error has occurred! This is pod ${HOSTNAME}\n' },
      ),
    },
  },
  {
    image: 'luksa/kubia-unhealthy',
    ...kubia,
    tags: {
      latest: kubiaPages(
        { if: { visits: '<6' }, ...hit },
        { status: 500, body: "I'm not well. Please restart me!" },
      ),
    },
  },
  {
    image: 'gcr.io/google-samples/hello-go-gke',
    base: 'distroless',
    entrypoint: ['/usr/src/app/hello'],
    ports: [80],
    size: '4900k',
    sigterm: 'go',
    tags: { '1.0': answering('{"message":"Hello"}\n') },
  },
  {
    image: 'gcr.io/google-samples/node-hello',
    ...nodeJs,
    entrypoint: ['node', 'server.js'],
    size: '230M',
    tags: { '1.0': answering('Hello Kubernetes!') },
  },
  {
    image: 'dgkanatsios/simpleapp',
    ...nodeJs,
    base: 'alpine',
    command: ['node', 'server.js'],
    size: '28M',
    memory: '25M',
    // The real image runs `npm start`, which passes signals on to Node.js.
    sigterm: 'exit',
    tags: { latest: answering('Hello world from ${HOSTNAME} and version 2.0\n') },
  },
];
