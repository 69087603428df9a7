/**
 * kube-controller-manager: one process, many control loops, each with its own queue and its own
 * brake (20 requests a second, 30 at once), all over one connection and one set of caches.
 * With --use-service-account-credentials each loop speaks as its own service account.
 * Upstream: cmd/kube-controller-manager.
 */
import { type Daemon, type Process, type Program, endOnSignal } from '../../host/index.ts';
import {
  ApiClient,
  clientFromFlags,
  commandFailed,
  type ControllerContext,
  discover,
  ControllerRunner,
  InformerFactory,
  isFlags,
  type KindName,
  klog,
  missingFileError,
  releaseOf,
  serveHealth,
  servesAll,
  parseStartupFlags,
  runWhenLeader,
} from '../client/index.ts';
import { controllerManagerFiles, controllerManagerFlags, tokenFiles } from './flags.ts';
import { loops, reconcilers } from './list.ts';
import { type LoopOptions, optionsFrom } from './options.ts';
import { useServiceAccount } from './service-account-client.ts';
import { type IsEnabled, selectionOf } from './selection.ts';

const qps = 20;
const burst = 30;
const usualHaste = { qps: 1, burst: 1 };
const healthPort = 10_257;

export const kubeControllerManager: Program = { name: 'kube-controller-manager', start };

function start(process: Process): Daemon {
  const flags = parseStartupFlags(process, controllerManagerFlags, true);
  if (!isFlags(flags)) return flags;
  const isEnabled = selectionOf(flags.get('controllers') ?? '*');
  if (typeof isEnabled === 'string') return commandFailed(process, isEnabled);
  const client = clientFromFlags(process, flags, {});
  if (!(client instanceof ApiClient)) return commandFailed(process, client.problem);
  const missing = missingFileError(process.files, flags, controllerManagerFiles);
  if (missing !== undefined) return commandFailed(process, missing);
  klog(process, 'I', 'controllermanager.go:184', `"Starting" version="${releaseOf(process)}"`);
  serveHealth(process, Number(flags.get('secure-port') ?? healthPort), flags.get('bind-address'));
  runWhenLeader(client, flags, 'kube-controller-manager', () =>
    discover(client, (served) => {
      const problem = missingFileError(process.files, flags, tokenFiles);
      if (problem === undefined) {
        return run(client, optionsFrom(process, flags, served), isEnabled);
      }
      const error = JSON.stringify(problem);
      klog(process, 'E', 'controllermanager.go:260', `"Error starting controllers" err=${error}`);
      process.end(1);
    }),
  );
  return { signal: endOnSignal(process) };
}

/** A loop whose kinds the server does not know is left out, as upstream does. */
function run(client: ApiClient, options: LoopOptions, isEnabled: IsEnabled): void {
  const informers = new InformerFactory(client.with({ qps: 200, burst: 200 }));
  const begin = (
    account: string,
    run: (context: ControllerContext) => void,
    haste = usualHaste,
  ) => {
    const own = client.with({ qps: qps * haste.qps, burst: burst * haste.burst });
    if (!options.hasOwnAccounts || account === '') run({ client: own, informers });
    else useServiceAccount(client, own, account, () => run({ client: own, informers }));
  };
  for (const [name, { account, make, isOnRequest = false }] of Object.entries(reconcilers)) {
    const controller = make(options);
    if (controller === undefined || !isEnabled(name, isOnRequest)) continue;
    const kinds = [...Object.keys(controller.watches), ...(controller.reads ?? [])] as KindName[];
    if (!servesAll(options.served, kinds)) continue;
    begin(account, (context) => new ControllerRunner(context, controller).start());
  }
  for (const [name, { account, loop, haste }] of Object.entries(loops)) {
    if (isEnabled(name)) begin(account, (context) => loop(context, options), haste);
  }
  informers.start();
}
