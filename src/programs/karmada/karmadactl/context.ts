/** karmadactl's connections. They are kubectl's, so kubeconfig files and contexts work alike. */
import type { Process } from '../../../host/index.ts';
import { collectionPath, objectPath, type Resource } from '../../../k8s/client/index.ts';
import type { Coroutine } from '../../../kernel/index.ts';
import { type FlagTable, parseFlags } from '../../../lib/flags/flags.ts';
import type { JsonObject } from '../../../lib/json.ts';
import type { GlobalFlags } from '../../kubectl/command.ts';
import { Context, type RequestOptions } from '../../kubectl/context.ts';
import { isNotFound, ServerError } from '../../kubectl/errors.ts';
import { globalFlags } from '../../kubectl/help/flags.ts';
import type { ClientSettings } from '../../kubectl/kubeconfig.ts';
import { karmadaVersion } from '../api.ts';

export class ClusterClient extends Context {
  private readonly given: ClientSettings | undefined;

  /** @param settings the address and credentials, if they do not come from a kubeconfig. */
  constructor(process: Process, flags: Partial<GlobalFlags>, settings?: ClientSettings) {
    const defaults = parseFlags([], globalFlags, '').flags as unknown as GlobalFlags;
    super(process, { ...defaults, 'request-timeout': '32s', ...flags });
    this.given = settings;
  }

  override get settings(): ClientSettings {
    return this.given ?? super.settings;
  }

  override rawRequest(options: RequestOptions) {
    const headers = { 'user-agent': `karmadactl/${karmadaVersion}`, ...options.headers };
    return super.rawRequest({ ...options, headers });
  }

  /** Returns an object, or undefined if it does not exist. */
  *find<T>(resource: Resource, key: string): Coroutine<T | undefined> {
    try {
      return (yield* this.request({ path: objectPath(resource, key) })) as T;
    } catch (error) {
      if (isNotFound(error)) return undefined;
      throw error;
    }
  }

  *list<T>(resource: Resource, namespace?: string): Coroutine<readonly T[]> {
    return (yield* this.request({ path: collectionPath(resource, namespace) }))['items'] as T[];
  }

  /** Creates an object. Returns false if it exists already. */
  *ensure(resource: Resource, body: JsonObject): Coroutine<boolean> {
    const { namespace } = body['metadata'] as { readonly namespace?: string };
    try {
      yield* this.request({ method: 'POST', path: collectionPath(resource, namespace), body });
      return true;
    } catch (error) {
      if (error instanceof ServerError && error.status.reason === 'AlreadyExists') return false;
      throw error;
    }
  }

  *patch(resource: Resource, key: string, body: object): Coroutine {
    const contentType = 'application/merge-patch+json';
    const path = objectPath(resource, key);
    yield* this.request({ method: 'PATCH', path, contentType, body: body as JsonObject });
  }

  /** Deletes an object if it exists. */
  *remove(resource: Resource, key: string): Coroutine {
    try {
      yield* this.request({ method: 'DELETE', path: objectPath(resource, key) });
    } catch (error) {
      if (!isNotFound(error)) throw error;
    }
  }
}

/** A command line, and the connection to the Karmada API server that it selects. */
export interface Invocation {
  readonly process: Process;
  readonly karmada: ClusterClient;
  readonly args: readonly string[];
  readonly flags: Readonly<Record<string, unknown>>;
}

export interface Command {
  readonly summary: string;
  readonly usage: string;
  readonly flags: FlagTable;
  /** The real command's other flags, separated by spaces. */
  readonly notSimulated?: string;
  run(invocation: Invocation): Coroutine | undefined;
}

export const textFlag = (usage: string, byDefault = '') =>
  ({ type: 'string', default: byDefault, usage }) as const;

export const booleanFlag = (usage: string) => ({ type: 'boolean', default: false, usage }) as const;

export const listFlag = (usage: string) => ({ type: 'list', default: [], usage }) as const;

export const dryRunFlag = booleanFlag('Change nothing.');
