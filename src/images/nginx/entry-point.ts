/** The steps and log output of the official image's entry point. */
import type { Process } from '../../host/index.ts';
import { reportEnvironment } from '../environment.ts';
import { entryPointScripts, entryPointVariables } from './settings.ts';
import { compilePattern } from './values.ts';

const site = '/etc/nginx/conf.d/default.conf';

/** The site that the image comes with. */
export const packagedSite = `server {
    listen       80;
    server_name  localhost;

    location / {
        root   /usr/share/nginx/html;
        index  index.html index.htm;
    }

    error_page   500 502 503 504  /50x.html;
    location = /50x.html {
        root   /usr/share/nginx/html;
    }
}
`;
const withIpv6 = packagedSite.replace('80;\n', '80;\n    listen  [::]:80;\n');

/**
 * Enables IPv6 in the default site, if it is writable and unmodified, and applies templates.
 * Returns the log.
 */
export function entrypointLines(process: Process): string {
  reportEnvironment(process, entryPointVariables, entryPointScripts);
  const lines = [
    '/docker-entrypoint.sh: /docker-entrypoint.d/ is not empty, will attempt to perform configuration',
    '/docker-entrypoint.sh: Looking for shell scripts in /docker-entrypoint.d/',
    '/docker-entrypoint.sh: Launching /docker-entrypoint.d/10-listen-on-ipv6-by-default.sh',
    ...ipv6Lines(process).map((line) => `10-listen-on-ipv6-by-default.sh: info: ${line}`),
    '/docker-entrypoint.sh: Sourcing /docker-entrypoint.d/15-local-resolvers.envsh',
    '/docker-entrypoint.sh: Launching /docker-entrypoint.d/20-envsubst-on-templates.sh',
    ...templateLines(process).map((line) => `20-envsubst-on-templates.sh: ${line}`),
    '/docker-entrypoint.sh: Launching /docker-entrypoint.d/30-tune-worker-processes.sh',
    ...tuneWorkers(process).map((line) => `30-tune-worker-processes.sh: ${line}`),
    '/docker-entrypoint.sh: Configuration complete; ready for start up',
  ];
  return process.env['NGINX_ENTRYPOINT_QUIET_LOGS'] ? '' : `${lines.join('\n')}\n`;
}

/** Sets one worker for each CPU that the container may use, if a variable asks for that. */
function tuneWorkers({ env, files, machine }: Process): readonly string[] {
  if (!env['NGINX_ENTRYPOINT_WORKER_PROCESSES_AUTOTUNE']) return [];
  const [quota, period] = (files.read('/sys/fs/cgroup/cpu.max') ?? '').split(' ').map(Number);
  const count = Math.min(
    machine.description.cpus,
    Math.ceil(Number(quota) / Number(period)) || Infinity,
  );
  const path = '/etc/nginx/nginx.conf';
  const text = (files.read(path) ?? '').replaceAll(
    /^worker_processes.*/gm,
    `# Commented out by 30-tune-worker-processes.sh\n#$&\nworker_processes ${count};`,
  );
  const error = files.write(path, text);
  return error === undefined ? [] : [`error: can not modify ${path} (read-only file system?)`];
}

function ipv6Lines({ files }: Process): readonly string[] {
  const text = files.read(site);
  if (text === undefined) return [`${site} is not a file or does not exist`];
  if (files.write(site, text) !== undefined)
    return [`can not modify ${site} (read-only file system?)`];
  const asked = `Getting the checksum of ${site}`;
  if (text !== packagedSite) return [asked, `${site} differs from the packaged version`];
  files.write(site, withIpv6);
  return [asked, `Enabled listen on IPv6 in ${site}`];
}

/** Returns the variables that templates may use. */
function templateVariables({ files, env }: Process): ReadonlyMap<string, string> {
  const all = Object.entries(env);
  if (env['NGINX_ENTRYPOINT_LOCAL_RESOLVERS']) {
    const servers = (files.read('/etc/resolv.conf') ?? '').matchAll(/^nameserver\s+(\S+)/gm);
    all.push(['NGINX_LOCAL_RESOLVERS', [...servers].map(([, ip]) => ip).join(' ')]);
  }
  try {
    const filter = compilePattern(env['NGINX_ENVSUBST_FILTER'] ?? '');
    return new Map(all.filter(([name]) => filter.test(name)));
  } catch (problem) {
    if (problem instanceof SyntaxError) return new Map();
    throw problem;
  }
}

/** Renders templates into configuration files. */
function templateLines(process: Process): readonly string[] {
  const { files, env } = process;
  const suffix = env['NGINX_ENVSUBST_TEMPLATE_SUFFIX'] || '.template';
  const from = env['NGINX_ENVSUBST_TEMPLATE_DIR'] ?? '/etc/nginx/templates';
  const to = env['NGINX_ENVSUBST_OUTPUT_DIR'] ?? '/etc/nginx/conf.d';
  const lines: string[] = [];
  for (const name of (files.list(from) ?? []).filter((one) => one.endsWith(suffix))) {
    const variables = templateVariables(process);
    const path = `${to}/${name.slice(0, -suffix.length)}`;
    const text = (files.read(`${from}/${name}`) ?? '').replaceAll(
      /\$(?:\{(\w+)\}|(\w+))/g,
      (all, braced?: string, plain = '') => variables.get(braced ?? plain) ?? all,
    );
    if (files.write(path, text) !== undefined)
      return [`ERROR: ${from} exists, but ${to} is not writable`];
    lines.push(`Running envsubst on ${from}/${name} to ${path}`);
  }
  return lines;
}

const script = (text: string): string => `#!/bin/sh\nset -e\n\n${text}\n`;

/**
 * The entry point's scripts, as files in the image. They are never run: the code above does their
 * work.
 */
export const entrypointFiles: Readonly<Record<string, string>> = {
  '/docker-entrypoint.sh': script(
    'for f in /docker-entrypoint.d/*.sh; do\n    [ -x "$f" ] && "$f"\ndone\nexec "$@"',
  ),
  '/docker-entrypoint.d/10-listen-on-ipv6-by-default.sh': script(
    `grep -q 'listen .*::' ${site} || sed -i 's/listen .*80;/&\\n    listen  [::]:80;/' ${site}`,
  ),
  '/docker-entrypoint.d/15-local-resolvers.envsh': script(
    'NGINX_LOCAL_RESOLVERS=$(awk \'$1 == "nameserver" { print $2 }\' /etc/resolv.conf)\nexport NGINX_LOCAL_RESOLVERS',
  ),
  '/docker-entrypoint.d/20-envsubst-on-templates.sh': script(
    'for t in /etc/nginx/templates/*.template; do\n    [ -f "$t" ] || continue\n' +
      '    envsubst < "$t" > "/etc/nginx/conf.d/$(basename "$t" .template)"\ndone',
  ),
  '/docker-entrypoint.d/30-tune-worker-processes.sh': script(
    '[ -n "$NGINX_ENTRYPOINT_WORKER_PROCESSES_AUTOTUNE" ] || exit 0',
  ),
};
