/** The parts that the descriptions of .NET applications share. */
import type { ImageFields, Row } from '../described/description.ts';

export const dotnetApp = (assembly: string): ImageFields => ({
  base: 'alpine:3.15',
  workingDir: '/app',
  entrypoint: ['dotnet', assembly],
  size: '47M',
  memory: '28Mi',
  startCpu: '400ms',
  requestCpu: '2ms',
});

/** The start rows that set `address`, for `ports`. */
export const listenRows: readonly Row[] = [
  { set: { address: '80' } },
  {
    if: { ASPNETCORE_URLS: '?*' },
    run: `echo "$ASPNETCORE_URLS" | sed -E 's#;.*##; s#^http://[+*]?##; s#/$##'`,
    set: { address: '${result}' },
  },
  {
    if: { ASPNETCORE_URLS: '*;*|https*' },
    notSimulated: 'HTTPS or a second URL in ASPNETCORE_URLS',
  },
];

export const listeningLog: Row = {
  log: 'info: Microsoft.Hosting.Lifetime[14]\n      Now listening on: ${ASPNETCORE_URLS:-http://[::]:80}',
};

export const dotnetServer = (assembly: string): ImageFields => ({
  ...dotnetApp(assembly),
  ports: ['${address:-80}'],
  start: [...listenRows, listeningLog],
});

/** The pattern for a boolean setting that is on. */
export const enabled = 'true|True|TRUE';

/**
 * Returns a function that makes the row which reads a setting such as `Database:Provider` into a variable.
 * @param files JSON files, of which the last takes precedence. They may be missing.
 * @param winner the source that takes precedence if both have the setting.
 */
export const settingReader =
  (files: string, winner: 'files' | 'environment') =>
  (variable: string, key: string, fallback = ''): Row => {
    const sources = [
      `env["${key.replaceAll(':', '__')}"]`,
      `.[]["${key.replaceAll(':', '"]["')}"]`,
    ];
    if (winner === 'environment') sources.reverse();
    return {
      run: `cat ${files} 2>/dev/null | jq -rs '["", ${sources.join(', ')}] - [null] | last'`,
      set: { [variable]: fallback === '' ? '${result}' : `\${result:-${fallback}}` },
    };
  };

/** Returns a command that prints the settings of each JSON file and of the environment. */
export const listSettings = (files: string): string =>
  `for f in ${files}; do [ -f $f ] && echo "# $f" && ` +
  `jq -r '(paths(type != "object") as $p | "\\($p | join(":")) = \\(getpath($p))"), ""' $f; done; ` +
  `echo '# Environment variables'; tr '\\0' '\\n' < /proc/$PPID/environ | sort | sed -E ':a; s/^([^=]*)__/\\1:/; ta; s/=/ = /'`;

export const settingsFile = (settings: object): string => `${JSON.stringify(settings, null, 2)}\n`;
