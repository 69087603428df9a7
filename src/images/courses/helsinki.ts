/** The images of the University of Helsinki's DevOps with Kubernetes (github.com/kubernetes-hy/material-example). */
import type { ImageDescription, ImageFields, Row } from '../described/description.ts';

const nodeApp: ImageFields = {
  base: 'node:alpine',
  workingDir: '/usr/src/app',
  command: ['npm', 'start'],
  size: '42M',
  memory: '35Mi',
  startCpu: '400ms',
  requestCpu: '1ms',
};

const nodeServer = (port: string): ImageFields => ({
  ...nodeApp,
  defaults: { PORT: port },
  ports: ['${PORT}'],
  start: [{ log: 'Started in port ${PORT}' }],
});

const part1Tags = { latest: {}, b7fc18de2376da80ff0cfc72cf581a9f94d10e64: {} };
const part3Tags = { latest: {}, e11a700350aede132b62d3b5fd63c05d6b976394: {} };
const printHash = 'echo "${uuid:0:6}"';

const hashGenerator: ImageDescription = {
  ...nodeApp,
  image: 'jakousa/dwk-app1',
  tags: part1Tags,
  loop: [{ run: printHash, log: '${result}', wait: '5s' }],
};

const hashResponse: ImageDescription = {
  ...nodeServer('3000'),
  image: 'jakousa/dwk-app2',
  tags: part1Tags,
  start: [{ run: printHash, set: { own: '${result}' }, log: 'Started with ${own}' }],
  pages: [{ run: printHash, log: 'Responding with ${result}', body: '${own}: ${result}' }],
};

const photo = 'Photo ${uuid} (downloads from picsum.photos are not simulated)';
const savePhoto = `mkdir -p files && echo "${photo}" > files/image.jpg`;

const imageFinder: ImageDescription = {
  ...nodeServer('3001'),
  image: 'jakousa/dwk-app3-image-finder',
  tags: part1Tags,
  start: [{ run: `test -f files/image.jpg || { ${savePhoto}; }`, log: 'Started' }],
  pages: [{ run: savePhoto, body: 'OK' }],
};

const imageResponse: ImageDescription = {
  ...nodeServer('3000'),
  image: 'jakousa/dwk-app3-image-response',
  tags: part1Tags,
  pages: [{ run: 'cat /usr/src/app/files/image.jpg', body: '${result}\n' }],
};

const imageSearch: ImageDescription = {
  ...nodeServer('3001'),
  image: 'jakousa/dwk-app4',
  tags: part1Tags,
  start: [
    {
      if: { API_KEY: '' },
      run: "grep -q '^API_KEY *=.' .env",
      onError: { log: 'Error: the environment variable API_KEY is not set', exit: 1 },
    },
    { log: 'Started' },
  ],
  pages: [
    {
      notSimulated: 'the photo search at pixabay.com',
      body: 'API_KEY is set, but not checked: the photo search at pixabay.com is not simulated.\n',
    },
  ],
};

const redisFiller: ImageDescription = {
  ...nodeApp,
  image: 'jakousa/dwk-app5',
  tags: { latest: {}, '54203329200143875187753026f4e93a1305ae26': {} },
  defaults: { REDIS_HOST: 'localhost' },
  loop: [
    {
      run: 'redis-cli -e -h "$REDIS_HOST" incr railroad',
      log: '${result} |---|',
      wait: '1s',
      onError: { log: '${result}', wait: '3s' },
    },
  ],
};

const seededImage: ImageDescription = {
  ...nodeServer('3000'),
  image: 'jakousa/dwk-app6',
  tags: part3Tags,
  start: [{ set: { photo }, log: 'Started in port ${PORT}' }],
  pages: [{ log: 'Received a request', body: '${photo}\n' }],
};

/** Each open calculation is a process of its own, so too many exceed a memory limit. */
const holdMemory: Row = { run: 'echo $((20 + 12 * (begun - ended)))', memory: '${result}Mi' };

const cpuShredder: ImageDescription = {
  ...nodeServer('3001'),
  image: 'jakousa/dwk-app7',
  tags: part3Tags,
  memory: '20Mi',
  loop: [
    { unless: { begun: '${ended}' }, set: { busy: 'yes' }, cpu: '2s' },
    { if: { busy: 'yes' }, count: 'ended', log: 'Closed' },
    { if: { busy: 'yes' }, ...holdMemory, set: { busy: '' } },
  ],
  pages: [
    { unless: { FIBOS: '', query_fibos: '' }, notSimulated: 'another amount of work (fibos)' },
    { count: 'begun', log: 'Received a request' },
    holdMemory,
    { run: 'echo $((begun - ended))', body: 'Concurrently: ${result}' },
  ],
};

const breaks: Row = { set: { state: 'broken' } };

const flakyUpdate: ImageDescription = {
  ...nodeApp,
  image: 'jakousa/dwk-app8',
  tags: {
    v1: { env: { VERSION: 'working' } },
    v2: { env: { VERSION: 'broken' } },
    v3: { env: { VERSION: 'random' } },
    v4: { env: { VERSION: 'delayed_broken' } },
    v5: { env: { VERSION: 'working' } },
  },
  ports: [3541],
  start: [{ log: 'Version ${VERSION} started in port 3541' }],
  pages: [
    { ...breaks, if: { VERSION: 'broken' } },
    // The course's text says 20 seconds, but the image takes 60.
    { ...breaks, if: { VERSION: 'delayed_broken', seconds: '>60' } },
    { ...breaks, path: '/healthz', if: { VERSION: 'random', random: '<10' } },
    { path: '/healthz', if: { state: 'broken' }, log: 'healthz: 500', status: 500 },
    { path: '/healthz', log: 'healthz: 200', body: 'OK' },
    {
      path: '/',
      if: { state: 'broken' },
      status: 500,
      body: 'app status: broken\nversion: ${VERSION}',
    },
    { path: '/', body: 'app status: working\nversion: ${VERSION}' },
  ],
};

export const helsinki: readonly ImageDescription[] = [
  hashGenerator,
  hashResponse,
  imageFinder,
  imageResponse,
  imageSearch,
  redisFiller,
  seededImage,
  cpuShredder,
  flakyUpdate,
];
