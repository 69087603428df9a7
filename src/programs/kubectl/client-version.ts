/** kubectl's own version, and its comparison with the server's. */
import type { Process } from '../../host/index.ts';
import { buildInfoOf } from '../../k8s/client/index.ts';
import type { JsonObject } from '../../lib/json.ts';
import { cmdError } from './errors.ts';

const newest = {
  major: '1',
  minor: '33',
  gitVersion: 'v1.33.1',
  gitCommit: '8adc0f041b8e7ad1d30e29cc59c6ae7a15e19828',
  gitTreeState: 'clean',
  buildDate: '2025-05-15T08:27:33Z',
  goVersion: 'go1.24.2',
  compiler: 'gc',
  platform: 'linux/amd64',
};

export const clientVersionOf = (process: Process) => buildInfoOf(process, newest);

/** Formats a version as Go's `%#v` does. */
function goSyntaxOf(info: JsonObject): string {
  const names =
    'major minor emulationMajor emulationMinor minCompatibilityMajor minCompatibilityMinor ' +
    'gitVersion gitCommit gitTreeState buildDate goVersion compiler platform';
  const fields = names
    .split(' ')
    .map(
      (name) =>
        `${name.charAt(0).toUpperCase()}${name.slice(1)}:${JSON.stringify(info[name] ?? '')}`,
    );
  return `version.Info{${fields.join(', ')}}`;
}

/** Throws unless the server has exactly the client's version (`--match-server-version`). */
export function checkSameVersion(process: Process, server: JsonObject): void {
  const client = clientVersionOf(process);
  if (client.gitVersion === server['gitVersion']) return;
  throw cmdError(
    `server version (&${goSyntaxOf(server)}) differs from client version (${goSyntaxOf(client)})`,
  );
}
