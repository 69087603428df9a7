/**
 * kube-scheduler: gives every Pod a node. One Pod at a time is decided on; bindings go on beside.
 * What it has decided counts at once (assumed), though the API server has yet to hear of it.
 * Simplified: one profile, no extenders, no waiting on permit.
 * Upstream: cmd/kube-scheduler, pkg/scheduler (scheduler.go, schedule_one.go, eventhandlers.go).
 */
import { type Daemon, type Process, type Program, endOnSignal } from '../../host/index.ts';
import {
  ApiClient,
  clientFromFlags,
  commandFailed,
  isFlags,
  klog,
  missingFile,
  releaseOf,
  serveHealth,
  startFlags,
  runWhenLeader,
} from '../client/index.ts';
import { schedulerFiles, schedulerFlags } from './flags.ts';
import { Scheduler } from './scheduler.ts';

const healthPort = 10_259;

export const kubeScheduler: Program = { name: 'kube-scheduler', start };

function start(process: Process): Daemon {
  const flags = startFlags(process, schedulerFlags, true);
  if (!isFlags(flags)) return flags;
  const client = clientFromFlags(process, flags, { qps: 50, burst: 100 });
  if (!(client instanceof ApiClient)) return commandFailed(process, client.problem);
  const missing = missingFile(process.files, flags, schedulerFiles);
  if (missing !== undefined) return commandFailed(process, missing);
  klog(
    process,
    'I',
    'server.go:171',
    `"Starting Kubernetes Scheduler" version="${releaseOf(process)}"`,
  );
  serveHealth(process, Number(flags.get('secure-port') ?? healthPort), flags.get('bind-address'));
  // Caches fill before the election, so that a new leader can begin at once.
  const scheduler = new Scheduler(client);
  const election = client.with({ qps: 50, burst: 100 });
  runWhenLeader(election, flags, 'kube-scheduler', () => scheduler.lead());
  return { signal: endOnSignal(process) };
}
