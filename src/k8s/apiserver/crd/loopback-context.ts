/** Requests that the server's own controllers make, like upstream's loopback client. */
import { type Coroutine, CoroutineRunner, blocked } from '../../../kernel/index.ts';
import type { Reason } from '../../client/reason.ts';
import type { RequestContext, Server, StreamPort, ServerRequest } from '../request-context.ts';
import type { Resource } from '../resource.ts';
import { loopbackStages } from '../write-stages.ts';

const noStream: StreamPort = {
  respond: () => undefined,
  begin: () => undefined,
  event: () => undefined,
  data: () => undefined,
  end: () => undefined,
  endAfter: () => undefined,
  ended: undefined,
  received: undefined,
};

export const plainDeletion = {
  isDryRun: false,
  gracePeriodSeconds: undefined,
  policy: undefined,
  preconditions: {},
} as const;

/** @param because the reason, for the trace. */
export function loopbackContext(
  server: Server,
  resource: Resource,
  place: { readonly namespace?: string; readonly name: string },
  because: Reason,
  subresource = '',
): RequestContext {
  const { group, version, plural } = resource.kind;
  return {
    server,
    id: 0,
    stream: noStream,
    stages: loopbackStages(),
    progress: undefined,
    warnings: [],
    notes: [],
    reverts: [],
    request: {
      method: 'PUT',
      path: '',
      headers: { 'user-agent': `kube-apiserver/${server.release}` },
      because,
    },
    route: {
      verb: 'update',
      resource,
      group,
      version,
      plural,
      namespace: place.namespace ?? '',
      name: place.name,
      subresource,
      rest: '',
    },
    user: { name: 'system:apiserver', groups: ['system:masters'] },
  };
}

/** Creates a runner for the server's own work, which waits only for etcd. */
export const ownRunner = ({ etcd }: Server, work: Coroutine, done: () => void): CoroutineRunner =>
  new CoroutineRunner(
    work,
    (raw, runner) => {
      const request = raw as ServerRequest;
      if (request.op !== 'etcd') return undefined;
      etcd.request(request.ask, (answer, revision) => runner.resume({ answer, revision }));
      return blocked;
    },
    done,
  );
