/** The whole interface of the package `kubarium`. Its manual is docs/library.md. */
/// <reference lib="esnext.disposable" />

/** Boots a simulated cluster. The same world, seed and calls give the same results. */
export function createCluster(options?: ClusterOptions): Promise<Cluster>;

export interface ClusterOptions {
  /** As `--world`, such as `ha@1.36`. Defaults to `three-nodes`. No version means the newest. */
  world?: string | undefined;
  /** As `--seed`: a whole number from 0. Defaults to 1. */
  seed?: number | undefined;
}

/** Calls take effect one after another, in the order in which they were made. */
export interface Cluster {
  /** Runs a script in a new bash, in the laptop's home folder. A failing command does not reject. */
  run(command: string, options?: RunOptions): Promise<RunResult>;
  /** Writes a file and its folders. A relative path starts at the home folder. */
  write(path: string, content: string | Uint8Array, options?: FileOptions): Promise<void>;
  /** Returns a file's text. Rejects if there is no such file. */
  read(path: string, options?: FileOptions): Promise<string>;
  /** Returns the simulated time, in ms since 1970. */
  now(): Promise<number>;
  /** Lets simulated time pass, as fast as possible. */
  advance(ms: number): Promise<void>;
  /** Breaks or repairs something. Rejects if the target does not exist. */
  fault(fault: Fault): Promise<void>;
  /** Returns a copy of a stored object. The kind is named as for kubectl: `Pod`, `pods` or `po`. */
  get<T = KubernetesObject>(
    kind: string,
    name: string,
    options?: GetOptions,
  ): Promise<T | undefined>;
  /** Returns copies of the stored objects of a kind, sorted by namespace and name. */
  list<T = KubernetesObject>(kind: string, options?: ListOptions): Promise<T[]>;
  /** Returns the JSON of a session for the page and `kubarium replay`, and writes it to `file` if given. */
  save(file?: string): Promise<string>;
  /** Serves the API on 127.0.0.1. Until the server closes, simulated time follows real time. */
  serve(options?: ServeOptions): Promise<Server>;
  /** Waits for the earlier calls, stops serving and frees the cluster. All other calls then reject. */
  close(): Promise<void>;
  [Symbol.asyncDispose](): Promise<void>;
}

export interface RunOptions {
  /** The whole standard input. Defaults to none. */
  stdin?: string | undefined;
  /** The simulated ms after which the command is stopped, with code 124. Defaults to ten minutes. */
  timeoutMs?: number | undefined;
}

export interface RunResult {
  stdout: string;
  stderr: string;
  code: number;
}

export interface FileOptions {
  /** A machine such as `worker-1`. Defaults to `laptop`. */
  machine?: string | undefined;
}

export interface GetOptions {
  /** Defaults to `default`. */
  namespace?: string | undefined;
  /** One of the clusters of a world that has several. Defaults to the first. */
  cluster?: string | undefined;
}

export interface ListOptions extends GetOptions {
  allNamespaces?: boolean | undefined;
}

export interface KubernetesObject {
  apiVersion: string;
  kind: string;
  metadata: {
    name: string;
    namespace?: string;
    uid: string;
    resourceVersion: string;
    creationTimestamp: string;
    deletionTimestamp?: string;
    labels?: Record<string, string>;
    annotations?: Record<string, string>;
    [field: string]: unknown;
  };
  /** The fields that depend on the kind. To check them, name a type: `get<MyWidget>(…)`. */
  // oxlint-disable-next-line typescript/no-explicit-any
  [field: string]: any;
}

export type Fault =
  | { do: 'power-off' | 'power-on' | 'cut-cable' | 'mend-cable' | 'mend-disk'; machine: string }
  | { do: 'partition' | 'reunite'; machine: string; other: string }
  | { do: 'slow-disk'; machine: string; fsyncMs: number }
  | { do: 'stop-unit' | 'start-unit'; machine: string; unit: string }
  | { do: 'kill-process'; machine: string; pid: number }
  | ({ do: 'kill-pause'; pod: string } & GetOptions)
  | ({ do: 'kill-container'; pod: string; container: string } & GetOptions);

export interface ServeOptions {
  /** Defaults to a free port. */
  port?: number | undefined;
  /** Serves plain HTTP, with the administrator's token at the end of `url`. */
  http?: boolean | undefined;
  /** Simulated ms per real ms. Defaults to 1. At 0, time passes only for calls and requests. */
  speed?: number | undefined;
}

export interface Server {
  /** The API's address, such as `https://127.0.0.1:40123`. */
  readonly url: string;
  /** The path of a temporary kubeconfig for the administrator, with a context for each cluster. */
  readonly kubeconfig: string;
  /** Disconnects all clients, and deletes the kubeconfig. The cluster stays open. */
  close(): Promise<void>;
}
