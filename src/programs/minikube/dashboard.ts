/** `minikube dashboard`: enables the add-on, and runs a proxy to it. Follows cmd/minikube/cmd/dashboard.go. */
import { select, sleep } from '../../host/index.ts';
import { isOk } from '../../k8s/client/index.ts';
import type { Coroutine } from '../../kernel/index.ts';
import { Collector } from '../../shell/streams/streams.ts';
import { browserOf } from '../browser/browser.ts';
import { ensureAddon } from './addons.ts';
import type { MinikubeCall } from './call.ts';
import { type Cluster, healthyCluster } from './cluster.ts';
import { profileName } from './constants.ts';
import { startChild } from './driver.ts';
import { readProfile } from './profile.ts';

const services = '/api/v1/namespaces/kubernetes-dashboard/services';
const proxyPath = `${services}/http:kubernetes-dashboard:/proxy/`;
const waitMs = 10 * 60_000;

export function* openDashboard(call: MinikubeCall): Coroutine<number> {
  const { process } = call;
  const port = call.value('port') ?? '0';
  if (!/^\d+$/.test(port) || Number(port) > 65_535)
    throw call.exit('HOST_KUBECTL_PROXY', 'Invalid port');
  const cluster = yield* healthyCluster(call);
  if (readProfile(call)?.['dashboard'] !== true) {
    call.warn('Enabling dashboard ...', 'enabling');
    yield* ensureAddon(call, 'dashboard');
  }
  call.warn('Verifying dashboard health ...', 'verifying');
  if (!(yield* waitUntilOk(cluster, `${services}/kubernetes-dashboard`)))
    throw call.exit('SVC_CHECK_TIMEOUT', 'dashboard service is not running');
  call.warn('Launching proxy ...', 'launch');
  const output = new Collector();
  const args = ['kubectl', '--context', profileName, 'proxy', '--port', port];
  const proxy = startChild(call, args, { stdout: output, stderr: output });
  yield* sleep(1_000);
  const address = /serve on (\S+)/.exec(output.text)?.[1];
  if (proxy === undefined || address === undefined)
    throw call.exit('HOST_KUBECTL_PROXY', `kubectl proxy: ${output.text.trim()}`);
  const url = `http://${address}${proxyPath}`;
  call.warn('Verifying proxy health ...', 'verifying');
  if (!(yield* waitUntilOk(cluster, proxyPath)))
    throw call.exit('SVC_URL_TIMEOUT', `${url} is not accessible`);
  if (call.isSet('url')) process.print(`${url}\n`);
  else {
    call.say('celebrate', `Opening ${url} in your default browser...`);
    browserOf(process.machine).visit({ url, isFromProgram: true });
  }
  yield* select([proxy.exit]);
  return 0;
}

function* waitUntilOk(cluster: Cluster, path: string): Coroutine<boolean> {
  for (let waited = 0; waited < waitMs; waited += 2_000) {
    if (isOk(yield* cluster.send({ method: 'GET', path }))) return true;
    yield* sleep(2_000);
  }
  return false;
}
