/** The start that the Dashboard, its scraper and Headlamp share: flags, the API client and the log. */
import type { Process } from '../../host/index.ts';
import { reportNotSimulated } from '../../host/notes/not-simulated.ts';
import { parseCommandLine } from '../../k8s/client/command-line.ts';
import { inClusterConfig } from '../../k8s/client/in-cluster.ts';
import { ApiClient } from '../../k8s/client/index.ts';
import { formatTime } from '../../kernel/calendar.ts';
import type { SettingsDeclaration } from '../../lib/settings.ts';

/** Writes a line as Go's `log` package does. */
export function log(process: Process, text: string): void {
  const time = formatTime(process.site.clock).replaceAll('-', '/').replaceAll(/[TZ]/g, ' ');
  process.print(`${time}${text}\n`);
}

/** Returns the flags and a client for the Pod's ServiceAccount. Otherwise prints the error. */
export function startClient(
  process: Process,
  declaration: SettingsDeclaration,
  userAgent: string,
): { readonly client: ApiClient; readonly flags: ReadonlyMap<string, string> } | undefined {
  // Go's `flag` package, which Headlamp uses, also takes long names after one dash.
  const args = process.args.map((word) => word.replace(/^-(?=[a-z]{2})/, '--'));
  const flags = parseCommandLine(args, declaration);
  if (typeof flags === 'string') return void process.printError(`${flags}\n`);
  reportNotSimulated(process, declaration, flags);
  const config = inClusterConfig(process);
  if (typeof config === 'string')
    return void log(process, `Could not init in cluster config: ${config}`);
  const { server, credential } = config;
  return { client: new ApiClient(process, { server, credential, userAgent }), flags };
}
