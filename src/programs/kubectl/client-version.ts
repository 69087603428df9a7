/** kubectl's own version, and its comparison with the server's. */
import type { Process } from '../../host/index.ts';
import { releaseOf } from '../../k8s/client/index.ts';
import type { JsonObject } from '../../lib/json.ts';
import { cmdError } from './errors.ts';
import { buildInfo } from '../../lib/kubernetes/builds.ts';

export const clientVersionOf = (process: Process) => buildInfo('kubectl', releaseOf(process));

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
