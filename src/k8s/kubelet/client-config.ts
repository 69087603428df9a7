/**
 * Loads the kubelet's kubeconfig. If it is missing or has no valid certificate, the kubelet needs the
 * bootstrap kubeconfig. Upstream: pkg/kubelet/certificate/bootstrap/bootstrap.go.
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
  const own = load(files, kubeconfig);
  const defect = bootstrap === '' ? undefined : findDefect(own, process);
  if (defect === undefined) return typeof own === 'string' ? `invalid kubeconfig: ${own}` : own;
  if (files.read(kubeconfig) !== undefined) {
    const [line, describe] = defects[defect.kind];
    const error = goQuote(`${describe(kubeconfig)}: ${defect.detail}`);
    klog(
      process,
      'E',
      `bootstrap.go:${line}`,
      `"Unhandled Error" err=${error} logger="UnhandledError"`,
    );
  }
  const fallback = load(files, bootstrap);
  return typeof fallback === 'string'
    ? `unable to load bootstrap kubeconfig: ${fallback}`
    : { ...fallback, credential: undefined, needsBootstrap: true };
}

/** The source line and the text with which each defect of a kubeconfig is logged. */
const defects = {
  unreadable: [241, (path) => `unable to read existing bootstrap client config from ${path}`],
  tls: [
    256,
    (path) =>
      `unable to load TLS certificates from existing bootstrap client config read from ${path}`,
  ],
  expired: [
    266,
    (path) => `part of the existing bootstrap client certificate in ${path} is expired`,
  ],
} satisfies Record<string, [number, (path: string) => string]>;

interface Defect {
  readonly kind: keyof typeof defects;
  readonly detail: string;
}

const noCertificate: Defect = {
  kind: 'tls',
  detail: 'data does not contain any valid RSA or ECDSA certificates',
};

/** Returns why a result of `load` calls for a bootstrap, if it does. */
function findDefect(loaded: ClientConfig | string, { site }: Process): Defect | undefined {
  if (typeof loaded === 'string') {
    // A key that does not match also leads to a bootstrap here. A real kubelet loads the key later.
    const kind = loaded.startsWith('tls:') ? 'tls' : 'unreadable';
    return kind === 'tls' && loaded.includes('certificate input')
      ? noCertificate
      : { kind, detail: loaded };
  }
  if (loaded.credential?.type !== 'certificate') return noCertificate;
  const { notAfter } = validityOf(loaded.credential, site);
  if (site.clock <= notAfter) return undefined;
  return { kind: 'expired', detail: formatTime(notAfter).replace(/T(.*)Z/, ' $1 +0000 UTC') };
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
