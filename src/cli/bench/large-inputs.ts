/** Measures everyday commands on an input of the usual size, and on one ten times as large. */
import { performance } from 'node:perf_hooks';
import { pathToFileURL } from 'node:url';
import { type Measurement, measurement, median, repeat, withBaselineRows } from './measure.ts';
import type { BenchOptions } from './options.ts';

/** The part of the library that this file uses. */
interface Library {
  createCluster(): Promise<{
    write(path: string, text: string): Promise<void>;
    run(command: string, options: object): Promise<{ code: number; stderr: string }>;
    close(): Promise<void>;
  }>;
}

const usual = { services: 15, records: 1_000 };

/** They run in this order, in one cluster. */
const commands: Readonly<Record<string, string>> = {
  'kubectl apply': 'kubectl apply -f shop.yaml',
  'kubectl apply, unchanged': 'kubectl apply -f shop.yaml',
  'kubectl apply --server-side': 'kubectl apply --server-side -f shop.yaml',
  'kubectl get -o yaml': 'kubectl get deployments,services -o yaml',
  'kubectl delete': 'kubectl delete -f shop.yaml',
  'helm template': 'helm template shop ./shop',
  'helm install': 'helm install shop ./shop',
  'helm upgrade': 'helm upgrade shop ./shop --set tag=1.28',
  'jq group_by': `jq 'group_by(.team) | map({team: .[0].team, cpu: map(.cpu) | add})' records.json`,
  'jq, + of lists': `jq 'reduce .[] as $each ([]; . + [$each.name])' records.json`,
  'jq, + of objects': `jq 'reduce .[] as $each ({}; . + {($each.name): $each.cpu})' records.json`,
  'jq, add of objects': `jq 'map({(.name): .cpu}) | add' records.json`,
  'jq, = in reduce': `jq 'reduce .[] as $each ({}; .[$each.name] = $each.cpu)' records.json`,
  'jq |=': `jq '.[].cpu |= . * 2' records.json`,
  'jq del': `jq 'del(.[] | select(.cpu > 20))' records.json`,
};

/** The Deployments have no Pods, whose start would hide the time of the command. */
const serviceManifest = (name: string, tag: string): string => `---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: ${name}
spec:
  replicas: 0
  selector:
    matchLabels: {app: "${name}"}
  template:
    metadata:
      labels: {app: "${name}"}
    spec:
      containers:
        - name: web
          image: nginx:${tag}
---
apiVersion: v1
kind: Service
metadata:
  name: ${name}
spec:
  selector: {app: "${name}"}
  ports:
    - port: 80
`;

function filesOf(factor: number): Readonly<Record<string, string>> {
  const names = Array.from({ length: usual.services * factor }, (_, index) => `part-${index}`);
  const records = Array.from({ length: usual.records * factor }, (_, index) => ({
    name: `pod-${index}`,
    team: `team-${index % 13}`,
    cpu: (index * 7) % 101,
  }));
  const template = serviceManifest('{{ . }}', '{{ $.Values.tag }}');
  return {
    'shop.yaml': names.map((name) => serviceManifest(name, '1.27')).join(''),
    'shop/Chart.yaml': 'apiVersion: v2\nname: shop\nversion: 1.0.0\n',
    'shop/values.yaml': JSON.stringify({ tag: '1.27', names }),
    'shop/templates/all.yaml': `{{ range .Values.names }}\n${template}{{ end }}\n`,
    'records.json': JSON.stringify(records),
  };
}

/** Returns each command's real seconds, or NaN if it fails. */
async function timeCommands(library: Library, factor: number): Promise<readonly number[]> {
  const cluster = await library.createCluster();
  for (const [path, text] of Object.entries(filesOf(factor))) await cluster.write(path, text);
  const seconds: number[] = [];
  for (const command of Object.values(commands)) {
    const start = performance.now();
    const { code } = await cluster.run(`${command} > output`, { timeoutMs: 600_000 });
    seconds.push(code === 0 ? (performance.now() - start) / 1_000 : NaN);
  }
  await cluster.close();
  return seconds;
}

async function measureCheckout(root: string, runs: number): Promise<readonly Measurement[]> {
  const address = pathToFileURL(`${root}/bin/library.js`).href;
  const library = (await import(/* @vite-ignore */ address)) as Library;
  const samples = await repeat(runs, async () => ({
    'usual size': await timeCommands(library, 1),
    'ten times': await timeCommands(library, 10),
  }));
  return Object.keys(commands).flatMap((name, index) =>
    (['usual size', 'ten times'] as const).map((size) =>
      measurement(`${name}, ${size}`, median(samples.map((each) => each[size][index] ?? NaN)), 's'),
    ),
  );
}

export const measureLargeInputs = async ({
  baseline,
  runs,
}: BenchOptions): Promise<readonly Measurement[]> =>
  withBaselineRows(
    await measureCheckout('.', runs),
    baseline === undefined ? [] : await measureCheckout(baseline, runs),
  );
