/**
 * A process that boots a Webernetes cluster, starts Pods, and prints its figures as JSON.
 * Arguments: the URL of the bundled package, the number of nodes, and the number of Pods.
 */
import type { Deployment } from '../../api/types.gen.ts';
import { deployment } from './manifests.ts';
import { type PodFigures, cpuSeconds } from './process-figures.ts';

/** The parts of the package that are used here. The type check does not need it installed. */
interface Webernetes {
  readonly BaseImage: new () => object;
  readonly Cluster: new (options: { nodes: number }) => {
    registerImage(image: object): void;
    init(): Promise<void>;
    apply(objects: readonly object[]): Promise<unknown>;
    informer(resource: 'deployments', callback: (type: string, object: Deployment) => void): void;
  };
}

interface ProcessContext {
  listenHttp(port: number, handler: () => Promise<object>): void;
  waitUntilKilled(): Promise<number>;
}

const timeoutMs = 1_800_000;

const [bundle = '', nodes = '', pods = ''] = process.argv.slice(2);
const { BaseImage, Cluster } = (await import(bundle)) as Webernetes;

class Nginx extends BaseImage {
  static readonly imageName = 'nginx';
  static readonly imageVersion = '1.16.1';
  readonly defaultCommand = ['nginx'];

  exec(context: ProcessContext): Promise<number> {
    context.listenHttp(80, () => Promise.resolve({ statusCode: 200, body: 'hello\n' }));
    return context.waitUntilKilled();
  }
}

const cluster = new Cluster({ nodes: Number(nodes) });
cluster.registerImage(Nginx);
await cluster.init();

const start = cpuSeconds();
let readyPods = 0;
function finish(): void {
  const figures: PodFigures = { workCpuSeconds: cpuSeconds() - start, readyPods };
  process.stdout.write(`${JSON.stringify(figures)}\n`, () => process.exit());
}
cluster.informer('deployments', (_, { metadata, status }) => {
  if (metadata.name !== 'web' || readyPods === Number(pods)) return;
  readyPods = status?.readyReplicas ?? 0;
  if (readyPods === Number(pods)) finish();
});
setTimeout(finish, timeoutMs);
await cluster.apply([deployment('web', Number(pods))]);
