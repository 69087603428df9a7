/** The parts of containerd's configuration that the runtime acts on. */
import type { JsonObject } from '../../../lib/json.ts';
import type { GivenSetting } from '../../../lib/settings.ts';

/** An entry of `containerd.runtimes`, which a RuntimeClass names as its handler. */
export interface RuntimeHandler {
  /** `io.containerd.runc.v2`. */
  readonly type: string;
  /** The OCI runtime that runc's shim calls. */
  readonly binary: string;
  /** Why its options cannot be decoded. containerd notices this only when it creates a sandbox. */
  readonly optionsProblem?: string | undefined;
}

/** Where images are pulled from, instead of the registries that their names give. */
export interface RegistryConfig {
  /** The directories with a hosts.toml for each registry, separated by colons. */
  readonly configPath: string;
  /** The endpoints of the deprecated `mirrors` table, by registry or `*`. */
  readonly mirrors: ReadonlyMap<string, readonly string[]>;
}

export interface ContainerdConfig {
  /** Whether the CRI plugin, which kubelets use, is loaded. Docker's package disables it. */
  readonly hasCri: boolean;
  /** The plugins that failed to load, with their errors. */
  readonly pluginErrors: ReadonlyMap<string, string>;
  readonly runtimes: ReadonlyMap<string, RuntimeHandler>;
  readonly defaultRuntime: string;
  /** The image of each Pod's pause container. */
  readonly sandboxImage: string;
  readonly hasSystemdCgroup: boolean;
  readonly registry: RegistryConfig;
  /** The log records about the files, such as unknown keys, without their time. */
  readonly warnings: readonly string[];
  readonly given: readonly GivenSetting[];
  /** Returns all settings, with the defaults. */
  readonly dump: () => JsonObject;
}
