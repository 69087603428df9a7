/** The log lines that kube-apiserver writes at startup. */
import type { Process } from '../../host/index.ts';
import { klog } from '../client/klog.ts';
import { releaseOf } from '../client/release.ts';
import { chainOf } from './admission/index.ts';
import type { ServerOptions } from './options.ts';

/** Logs the lines before it connects to etcd. */
export function logStart(process: Process, options: ServerOptions): void {
  const info = (place: string, text: string) => klog(process, 'I', place, text);
  const loaded = (kind: string, step: 'admit' | 'validate') => {
    const names = chainOf(options, releaseOf(process)).flatMap((plugin) =>
      plugin[step] ? plugin.name : [],
    );
    return `Loaded ${names.length} ${kind} admission controller(s) successfully in the following order: ${names.join()}.`;
  };
  info('options.go:249', `external host was not specified, using ${options.advertiseAddress}`);
  info('server.go:147', `Version: ${releaseOf(process)}`);
  info('server.go:149', '"Golang settings" GOGC="" GOMAXPROCS="" GOTRACEBACK=""');
  info('plugins.go:157', loaded('mutating', 'admit'));
  info('plugins.go:160', loaded('validating', 'validate'));
  info('instance.go:233', 'Using reconciler: lease');
}

/** Logs the lines after its port is open. */
export function logServing(
  process: Process,
  { kinds, bindAddress, securePort }: ServerOptions,
): void {
  for (const name of new Set(kinds.map(({ group, version }) => `${group} ${version}`))) {
    klog(process, 'I', 'handler.go:288', `Adding GroupVersion ${name} to ResourceManager`);
  }
  klog(
    process,
    'I',
    'secure_serving.go:211',
    `Serving securely on ${bindAddress ?? '[::]'}:${securePort}`,
  );
}
