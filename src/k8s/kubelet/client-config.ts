/**
 * Loads the kubelet's kubeconfig. If it is missing or has no valid certificate, the kubelet needs the
 * bootstrap kubeconfig. Upstream: pkg/kubelet/certificate/bootstrap/bootstrap.go (LoadClientConfig).
 */
import type { Files, Process } from '../../host/index.ts';
import { formatTime } from '../../kernel/calendar.ts';
import { goQuote } from '../../lib/go/text.ts';
import { validityOf } from '../../lib/x509/verify.ts';
import type { YamlError } from '../../lib/yaml/index.ts';
import { klog } from '../client/klog.ts';
import { type ClientConfig, clientConfig, parseKubeconfig } from '../client/kubeconfig.ts';

/** The values of `--kubeconfig` and `--bootstrap-kubeconfig`. */
export interface BootstrapPaths {
  readonly kubeconfig: string;
  readonly bootstrap: string;
}

/**
 * Returns the API client's configuration, an error message, or undefined in standalone mode.
 * `needsBootstrap` is set if the kubelet has only a bootstrap token.
 */
export function loadClientConfig(
  process: Process,
  { kubeconfig, bootstrap }: BootstrapPaths,
): (ClientConfig & { readonly needsBootstrap?: true }) | string | undefined {
  if (kubeconfig === '') return undefined;
  const { files } = process;
  const config = load(files, kubeconfig);
  if (bootstrap === '')
    return typeof config === 'string' ? `invalid kubeconfig: ${config}` : config;
  if (files.read(kubeconfig) !== undefined) {
    const problem = certificateProblem(process, kubeconfig, config);
    if (problem === undefined) return config;
    const error = `"Unhandled Error" err=${goQuote(problem[1])} logger="UnhandledError"`;
    klog(process, 'E', `bootstrap.go:${problem[0]}`, error);
  }
  const first = load(files, bootstrap);
  return typeof first === 'string'
    ? `unable to load bootstrap kubeconfig: ${first}`
    : { ...first, credential: undefined, needsBootstrap: true };
}

function load(files: Files, path: string): ClientConfig | string {
  const text = files.read(path);
  if (text === undefined) return `stat ${path}: no such file or directory`;
  try {
    const config = clientConfig(parseKubeconfig(text, (file) => files.read(file)));
    return (
      config?.problem ??
      config ??
      'invalid configuration: no configuration has been provided, try setting KUBERNETES_MASTER environment variable'
    );
  } catch (problem) {
    return `error loading config file ${goQuote(path)}: ${(problem as YamlError).message}`;
  }
}

/** Returns why an existing kubeconfig cannot be used, with the line of bootstrap.go that logs it. */
function certificateProblem(
  { site }: Process,
  path: string,
  config: ClientConfig | string,
): readonly [line: number, message: string] | undefined {
  if (typeof config === 'string' && !config.startsWith('tls:'))
    return [241, `unable to read existing bootstrap client config from ${path}: ${config}`];
  // Upstream loads the key later. Here, a key that does not match also leads to a bootstrap.
  if (typeof config === 'string' || config.credential?.type !== 'certificate') {
    const why =
      typeof config === 'string' && !config.includes('certificate input')
        ? config
        : 'data does not contain any valid RSA or ECDSA certificates';
    return [
      256,
      `unable to load TLS certificates from existing bootstrap client config read from ${path}: ${why}`,
    ];
  }
  const { notAfter } = validityOf(config.credential, site);
  if (site.clock <= notAfter) return undefined;
  const end = formatTime(notAfter).replace('T', ' ').replace('Z', ' +0000 UTC');
  return [266, `part of the existing bootstrap client certificate in ${path} is expired: ${end}`];
}
