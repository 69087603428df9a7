/** `kubectl version`. Follows kubectl pkg/cmd/version/version.go. */
import type { JsonObject } from '../../../lib/json.ts';
import { clientVersionOf } from '../client-version.ts';
import { command } from '../command.ts';
import { cmdError } from '../errors.ts';
import { versionHelp } from '../help/version.ts';
import { yamlText } from '../../../lib/yaml/print.ts';
import { componentsOf, minorNumberOf, minorOf } from '../../../lib/kubernetes/releases.ts';
import type { Context } from '../context.ts';

export const version = command(versionHelp, function* (context, { args }, flags) {
  if (args.length > 0) throw cmdError(`extra arguments: [${args.join(' ')}]`);
  if (!['', 'json', 'yaml'].includes(flags.output)) {
    throw cmdError("--output must be 'yaml' or 'json'");
  }
  const client = clientVersionOf(context.process);
  const { kustomize } = componentsOf(context.release);
  const isStructured = flags.output !== '';
  const printVersions = (server: JsonObject | undefined) => {
    if (!isStructured) {
      context.print(`Client Version: ${client.gitVersion}\nKustomize Version: ${kustomize}\n`);
      if (server !== undefined) context.print(`Server Version: ${String(server['gitVersion'])}\n`);
      return;
    }
    const all = {
      clientVersion: client,
      kustomizeVersion: kustomize,
      ...(server === undefined ? {} : { serverVersion: server }),
    };
    context.print(
      flags.output === 'json' ? `${JSON.stringify(all, null, 2)}\n` : `${yamlText(all)}\n`,
    );
  };
  if (flags.client) return printVersions(undefined);
  let server: JsonObject | undefined;
  try {
    server = yield* context.request({ path: '/version', query: { timeout: '32s' } });
  } catch (error) {
    printVersions(undefined);
    throw error;
  }
  printVersions(server);
  warnOfSkew(context, server);
});

function warnOfSkew(context: Context, server: JsonObject): void {
  const skew = Number.parseInt(String(server['minor']), 10) - minorNumberOf(context.release);
  if (Number.isNaN(skew) || Math.abs(skew) <= 1) return;
  const text =
    `version difference between client (${minorOf(context.release)}) and server ` +
    `(${String(server['major'])}.${String(server['minor'])}) exceeds the supported minor version skew of +/-1`;
  const isWarning = context.has('skewIsWarning');
  if (isWarning && context.flags['warnings-as-errors']) throw cmdError(text);
  context.printError(`${isWarning ? 'Warning' : 'WARNING'}: ${text}\n`);
}
