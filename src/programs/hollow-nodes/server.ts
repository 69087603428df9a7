/** The kubelet's port, for all hollow nodes. It explains why it can serve no request. */
import { badRequest } from '../../api/status.ts';
import { explainHollowNode } from '../../host/fleet/fleet.ts';
import type { Connection } from '../../host/index.ts';
import type { ClientMessage } from '../../k8s/client/index.ts';
import { rejectPlainHttp } from '../../k8s/client/tls-port.ts';
import type { HollowContext } from './context.ts';
import { kubeletPort } from './node-object.ts';

/** The reason for a refusal, by the first part of the kubelet's path. */
const lacks: ReadonlyMap<string, string> = new Map([
  ['containerLogs', 'there are no logs'],
  ['exec', 'no command can run in them'],
  ['attach', 'there is nothing to attach to'],
  ['portForward', 'there is no port to forward to'],
]);

export function serveKubeletPort({ process, fleet, pods }: HollowContext): void {
  const explain = (path: string): string => {
    const [, what = '', namespace, name] = path.split('/');
    const node = pods.store.get(`${namespace}/${name}`)?.spec.nodeName;
    const lack = lacks.get(what);
    return node === undefined || lack === undefined
      ? explainHollowNode(fleet, 'This', 'it has no kubelet and no metrics')
      : explainHollowNode(fleet, node, `its Pods run no containers, so ${lack}`);
  };
  const received = (payload: unknown, connection: Connection): void => {
    const message = payload as ClientMessage;
    if (rejectPlainHttp(payload, connection) || message.type !== 'request') return;
    const response = { status: 400, body: badRequest(explain(message.request.path)) };
    connection.send({ type: 'response', id: message.id, response }, '400');
  };
  process.net.listen(process, kubeletPort, () => ({ received }));
}
