/** Finds the cluster that a command acts on, and sends requests to it. Follows pkg/minikube/mustload. */
import type { Node } from '../../api/types.gen.ts';
import {
  type ApiRequest,
  type ApiResponse,
  callApi,
  certificateCredential,
  type ClientOptions,
  clientConfig,
  isOk,
  parseKubeconfig,
  verifyOptionsFor,
} from '../../k8s/client/index.ts';
import type { Coroutine } from '../../kernel/index.ts';
import { configObject, withAbsolutePaths } from '../kubectl/kubeconfig-file.ts';
import { type MinikubeCall, MinikubeExitError } from './call.ts';
import { apiPort, nodeIp } from './constants.ts';
import { hasMachine, power } from './driver.ts';
import {
  exitWithTip,
  minikubeHome,
  profileFolder,
  readKubeconfig,
  requireProfile,
} from './profile.ts';

const clientOf = (call: MinikubeCall) => ({
  userAgent: `minikube/${call.build.version}`,
  timeoutMs: 5_000,
});

export class Cluster {
  /** The addresses of the nodes. Node ports are reached at the first. */
  nodeIps: readonly string[] = [nodeIp];
  private readonly call: MinikubeCall;
  private readonly options: ClientOptions;

  /** @param options by default, those of minikube's own cluster. */
  constructor(call: MinikubeCall, options = ownClientOptions(call)) {
    this.call = call;
    this.options = options;
  }

  send(request: ApiRequest): Coroutine<ApiResponse> {
    return callApi(this.call.process, this.options, request);
  }

  /** Returns the objects of a collection, or undefined if the request fails. */
  *list<T>(path: string, query: Record<string, string> = {}): Coroutine<readonly T[] | undefined> {
    const response = yield* this.send({ method: 'GET', path, query });
    return isOk(response) ? (response.body as { items: readonly T[] }).items : undefined;
  }

  *isHealthy(): Coroutine<boolean> {
    return isOk(yield* this.send({ method: 'GET', path: '/readyz' }));
  }
}

function ownClientOptions(call: MinikubeCall): ClientOptions {
  const read = (path: string) => call.process.files.read(path) ?? '';
  return {
    ...clientOf(call),
    server: { ip: nodeIp, port: apiPort },
    credential: certificateCredential(read(`${profileFolder(call)}/client.crt`)),
    trust: verifyOptionsFor(read(`${minikubeHome(call)}/ca.crt`), nodeIp),
  };
}

/** Says how to open the world that has minikube's machine. Returns the exception that ends the command. */
export function otherWorldError({ process }: MinikubeCall): MinikubeExitError {
  process.printError(
    'minikube: this world has no minikube machine. Open the world "minikube": choose it in the ' +
      'menu at the top of the page, or run kubarium with --world minikube.\n',
  );
  return new MinikubeExitError(1);
}

/** Returns the cluster of the current context, in a world that has no minikube machine. */
function* existingCluster(call: MinikubeCall): Coroutine<Cluster> {
  const { process } = call;
  const text = JSON.stringify(configObject(process, withAbsolutePaths(readKubeconfig(call))));
  const config = clientConfig(parseKubeconfig(text, (path) => process.files.read(path)));
  const cluster = config && new Cluster(call, { ...config, ...clientOf(call) });
  const nodes = cluster && (yield* cluster.list<Node>('/api/v1/nodes'));
  if (cluster === undefined || !nodes?.length) throw otherWorldError(call);
  cluster.nodeIps = nodes.flatMap(
    ({ status }) => status?.addresses?.find(({ type }) => type === 'InternalIP')?.address ?? [],
  );
  process.printError(
    "minikube: this world has no minikube machine, so this command uses kubectl's current cluster.\n",
  );
  return cluster;
}

/** Returns the cluster. Ends the command unless its machine is running. */
export function* runningCluster(call: MinikubeCall): Coroutine<Cluster> {
  if (!hasMachine(call)) return yield* existingCluster(call);
  requireProfile(call);
  if (yield* power(call, 'status')) return new Cluster(call);
  throw exitWithTip(call, 'The control-plane node minikube host is not running: state=Stopped', 83);
}

/** Returns the cluster. Ends the command unless its API server is running. */
export function* healthyCluster(call: MinikubeCall): Coroutine<Cluster> {
  const cluster = yield* runningCluster(call);
  if (yield* cluster.isHealthy()) return cluster;
  const problem = 'The control-plane node minikube apiserver is not running: (state=Stopped)';
  throw exitWithTip(call, problem, 103);
}
