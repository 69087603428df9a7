/** Requests to an OCI registry, and the stored logins. Errors have the wording of oras-go. */
import type { HttpResponse } from '../../../host/net/http.ts';
import { isLocalRegistry } from '../../../host/runtime/distribution/client.ts';
import { credentialsIn, domainOfServer } from '../../../host/runtime/distribution/credentials.ts';
import { hubHost } from '../../../host/runtime/distribution/hub.ts';
import {
  listIn,
  objectIn,
  textIn,
  tryJson,
} from '../../../host/runtime/distribution/json-fields.ts';
import type { Coroutine } from '../../../kernel/index.ts';
import { homeOf } from '../../kubectl/kubeconfig.ts';
import type { HelmContext } from '../context.ts';
import { HelmError, notSimulatedError } from '../errors.ts';
import { type DownloadOptions, type RequestOptions, sendRequest } from '../repo/download.ts';
import { registriesNote } from '../repo/notes.ts';
import { type DownloadFlags, repositoryOf } from '../repo/repositories.ts';

export class RegistryClient {
  /** Whether the registry is in the local network, and not on the internet. */
  readonly isLocal: boolean;
  private readonly helm: HelmContext;
  private readonly root: string;
  private readonly options: DownloadOptions;

  /** Without `--username`, it uses the login that Helm or Docker has stored. */
  constructor(helm: HelmContext, host: string, flags: DownloadFlags) {
    const { process, settings } = helm;
    const [stored] = [settings.REGISTRY_CONFIG, `${homeOf(process)}/.docker/config.json`].flatMap(
      (path) =>
        credentialsIn(process.files.read(helm.absolute(path)) ?? '', domainOfServer(host)) ?? [],
    );
    this.helm = helm;
    this.isLocal = isLocalRegistry(process.machine, host);
    this.root = `${flags['plain-http'] ? 'http' : 'https'}://${host === 'docker.io' ? hubHost : host}/v2/`;
    this.options = { ...repositoryOf('', '', flags), ...(flags.username === '' && stored) };
  }

  /** Sends a request to a path below `/v2/`. Throws unless it succeeds or has the status `tolerated`. */
  *request(
    path: string,
    request: RequestOptions = {},
    tolerated?: number,
  ): Coroutine<HttpResponse> {
    const url = this.root + path;
    const response = yield* sendRequest(this.helm, url, { ...this.options, ...request });
    const { status, reason, body } = response;
    if (status < 300 || status === tolerated) return response;
    const prefix = `${request.method ?? 'GET'} "${url}"`;
    if (status === 401 && !this.options.username)
      throw new HelmError(`${prefix}: basic credential not found`);
    const { code, message } = objectIn(listIn(objectIn(tryJson(body))['errors'])[0]);
    const detail = code
      ? `${textIn(code).toLowerCase().replaceAll('_', ' ')}: ${textIn(message)}`
      : reason;
    throw new HelmError(
      `${prefix}: response status code ${status}: ${detail}${this.isLocal ? '' : registriesNote(url)}`,
    );
  }

  /** Refuses an action, such as `a push`, unless the registry is in the local network. */
  requireLocal(action: string): void {
    if (this.isLocal) return;
    throw new HelmError(
      `${notSimulatedError(`${action} to a registry on the internet`).message}. Its charts need no login.\n` +
        'To run your own, use: docker run -d -p 5000:5000 registry:3. Then name localhost:5000, with --plain-http',
    );
  }
}
