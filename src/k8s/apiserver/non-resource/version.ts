/** Serves /version (k8s.io/component-base/version). */
import { buildInfo } from '../../../lib/kubernetes/builds.ts';
import type { ApiResponse } from '../../client/wire.ts';
import type { RequestContext } from '../request-context.ts';

export function version({ request, server }: RequestContext): ApiResponse | undefined {
  if (request.path !== '/version' && request.path !== '/version/') return undefined;
  const { major, minor, ...build } = buildInfo('kube-apiserver', server.release);
  return {
    status: 200,
    headers: { 'content-type': 'application/json' },
    body: {
      major,
      minor,
      emulationMajor: major,
      emulationMinor: minor,
      minCompatibilityMajor: major,
      minCompatibilityMinor: String(Number(minor) - 1),
      ...build,
    },
  };
}
