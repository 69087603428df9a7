/** A shop of twelve services, with the weaknesses of a typical public sample: one replica each, and no hooks or budgets. */

interface ShopService {
  readonly name: string;
  readonly calls?: readonly string[];
  readonly probe?: 'httpGet' | 'tcpSocket';
}

const port = 8080;
const redisPort = 6379;

const services: readonly ShopService[] = [
  {
    name: 'storefront',
    calls: ['catalogue', 'basket', 'prices', 'suggestions', 'orders', 'banners'],
    probe: 'httpGet',
  },
  { name: 'orders', calls: ['basket', 'payments', 'delivery', 'mail'], probe: 'httpGet' },
  { name: 'catalogue', calls: ['stock'], probe: 'httpGet' },
  { name: 'suggestions', calls: ['catalogue'], probe: 'tcpSocket' },
  { name: 'basket', calls: ['redis'], probe: 'tcpSocket' },
  { name: 'prices', probe: 'httpGet' },
  { name: 'payments', probe: 'tcpSocket' },
  { name: 'delivery', probe: 'httpGet' },
  { name: 'stock', probe: 'tcpSocket' },
  { name: 'banners' },
  { name: 'mail' },
];

const resources = {
  requests: { cpu: '100m', memory: '64Mi' },
  limits: { cpu: '300m', memory: '256Mi' },
};

function objectsOf(name: string, listensOn: number, podSpec: object): object[] {
  const labels = { app: name };
  return [
    {
      apiVersion: 'apps/v1',
      kind: 'Deployment',
      metadata: { name },
      spec: {
        selector: { matchLabels: labels },
        template: { metadata: { labels }, spec: podSpec },
      },
    },
    {
      apiVersion: 'v1',
      kind: 'Service',
      metadata: { name },
      spec: {
        type: name === 'storefront' ? 'LoadBalancer' : 'ClusterIP',
        selector: labels,
        ports: [{ port: listensOn }],
      },
    },
  ];
}

function containerOf({ name, calls = [], probe }: ShopService): object {
  const check = probe && { [probe]: { port, ...(probe === 'httpGet' && { path: '/healthz' }) } };
  return {
    name,
    image: `registry.example.com/shop/${name}:1.4.2`,
    ports: [{ containerPort: port }],
    env: calls.map((callee) => ({
      name: `${callee.toUpperCase()}_ADDR`,
      value: `${callee}:${callee === 'redis' ? redisPort : port}`,
    })),
    resources,
    ...(check && { readinessProbe: check, livenessProbe: check }),
  };
}

const redis = {
  containers: [
    {
      name: 'redis',
      image: 'redis:7-alpine',
      ports: [{ containerPort: redisPort }],
      readinessProbe: { tcpSocket: { port: redisPort }, periodSeconds: 5 },
      volumeMounts: [{ name: 'data', mountPath: '/data' }],
      resources,
    },
  ],
  volumes: [{ name: 'data', emptyDir: {} }],
};

export const shopServiceCount = services.length + 1;

/** Returns the manifest, as YAML documents in JSON's syntax. */
export const shopManifest = (): string =>
  [
    ...services.flatMap((each) => objectsOf(each.name, port, { containers: [containerOf(each)] })),
    ...objectsOf('redis', redisPort, redis),
  ]
    .map((object) => `---\n${JSON.stringify(object, null, 2)}\n`)
    .join('');
