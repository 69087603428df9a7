/** Renders the `location` blocks for a path of an Ingress. Upstream: nginx.tmpl, "SERVER". */
import { parseSize } from '../../images/nginx/values.ts';
import { type ParsedIngress, defaultSettings } from './annotations.ts';
import { type ControllerConfig, listOf } from './config-map.ts';
import type { NginxLocation } from './routes.ts';

type Settings = ParsedIngress['settings'];

export interface LocationContext {
  readonly config: ControllerConfig;
  /** The location's index in its server, which makes the names of its helper locations unique. */
  readonly index: number;
  /** Whether the server has a regular expression, which makes all of its paths one. */
  readonly hasPatterns: boolean;
  /** Whether an Ingress for the host has a `tls` section. */
  readonly hasTls: boolean;
}

export const quote = (text: string): string => `"${text.replaceAll(/[\\"]/g, '\\$&')}"`;

export const block = (head: string, lines: readonly string[]): string[] => [
  `${head} {`,
  ...lines.map((line) => (line === '' ? '' : `    ${line}`)),
  '}',
];

export const when = (condition: boolean, ...lines: string[]): string[] => (condition ? lines : []);

export const passwordFileOf = ({ ingress: { metadata } }: ParsedIngress): string =>
  `/etc/ingress-controller/auth/${metadata.namespace}-${metadata.uid}.passwd`;

export function renderLocation(location: NginxLocation, context: LocationContext): string[] {
  const { path, isExact, owner, backend, serviceName, ingressPath } = location;
  const { config, hasPatterns } = context;
  const settings = owner?.settings ?? defaultSettings(config);
  const matcher = hasPatterns ? `~* ${quote(`^${path}`)}` : `${isExact ? '= ' : ''}${quote(path)}`;
  const isLogged =
    owner === undefined
      ? config['enable-access-log-for-default-backend'] === 'true'
      : settings['enable-access-log'] !== 'false';
  const isListed = (key: string) => listOf(config[key]).some((one) => path.startsWith(one));
  const redirectsToHttps =
    !isListed('no-tls-redirect-locations') &&
    (settings['force-ssl-redirect'] === 'true' ||
      (context.hasTls && settings['ssl-redirect'] === 'true'));
  const head = [
    `set $namespace "${owner?.ingress.metadata.namespace ?? ''}";`,
    `set $ingress_name "${owner?.ingress.metadata.name ?? ''}";`,
    `set $service_name "${serviceName}";`,
    `set $location_path ${quote(ingressPath)};`,
    `set $proxy_upstream_name "${backend.name}";`,
    `set $ssl_redirect "${redirectsToHttps}";`,
    ...['preserve-trailing-slash', 'use-port-in-redirects'].map(
      (name) => `set $${name.replaceAll('-', '_')} "${settings[name] ?? false}";`,
    ),
    'rewrite_by_lua_file /etc/nginx/lua/nginx/ngx_rewrite.lua;',
    ...when(!isLogged, 'access_log off;'),
  ];
  if (owner?.denied !== undefined) {
    const comment = `# Location denied. Reason: ${quote(owner.denied.reason)}`;
    return block(`location ${matcher}`, [...head, comment, 'return 503;']);
  }
  const authenticates = owner !== undefined && !isListed('no-auth-locations');
  const external = externalAuth(authenticates ? settings : {}, context.index);
  const errors = customErrors(location, settings, context);
  const appRoot = settings['app-root'] ?? '';
  return [
    ...when(
      appRoot.startsWith('/'),
      ...block('if ($uri = /)', [`return 302 $scheme://$http_host${appRoot};`]),
    ),
    ...external.locations,
    ...errors.locations,
    ...block(`location ${matcher}`, [
      ...head,
      ...addressRules(settings),
      ...cors(settings),
      ...external.directives,
      ...(authenticates ? basicAuth(owner) : []),
      ...when('satisfy' in settings, `satisfy ${settings['satisfy']};`),
      ...rateLimits(owner),
      ...errors.directives,
      ...redirect(settings),
      ...proxy(location, settings, config),
    ]),
  ];
}

function addressRules(settings: Settings): string[] {
  const allowed = listOf(settings['allowlist-source-range'] ?? settings['whitelist-source-range']);
  return [
    ...listOf(settings['denylist-source-range']).map((range) => `deny ${range};`),
    ...allowed.map((range) => `allow ${range};`),
    ...when(allowed.length > 0, 'deny all;'),
  ];
}

const basicAuth = (owner: ParsedIngress): string[] =>
  when(
    owner.settings['auth-type'] === 'basic',
    `auth_basic ${quote(owner.settings['auth-realm'] ?? '')};`,
    `auth_basic_user_file ${passwordFileOf(owner)};`,
    'proxy_set_header Authorization "";',
  );

/** A feature's directives for a location, and the helper locations that they refer to. */
interface Feature {
  readonly directives: readonly string[];
  readonly locations: readonly string[];
}

function externalAuth(settings: Settings, index: number): Feature {
  const { 'auth-url': url, 'auth-signin': signIn, 'auth-method': method } = settings;
  if (url === undefined) return { directives: [], locations: [] };
  const parameter = settings['auth-signin-redirect-param'] ?? 'rd';
  const back = `${parameter}=$scheme://$http_host$escaped_request_uri`;
  const hasBack = signIn?.split(/[?&]/).some((pair) => pair.startsWith(`${parameter}=`));
  const target = hasBack ? signIn : `${signIn}${signIn?.includes('?') ? '&' : '?'}${back}`;
  return {
    directives: [
      `auth_request /_external-auth-${index};`,
      'auth_request_set $auth_cookie $upstream_http_set_cookie;',
      `add_header Set-Cookie $auth_cookie${settings['auth-always-set-cookie'] === 'true' ? ' always' : ''};`,
      ...listOf(settings['auth-response-headers']).flatMap((name, i) => [
        `auth_request_set $authHeader${i} $upstream_http_${name.toLowerCase().replaceAll('-', '_')};`,
        `proxy_set_header ${quote(name)} $authHeader${i};`,
      ]),
      ...when(signIn !== undefined, `error_page 401 = @signin_${index};`),
    ],
    locations: [
      ...block(`location = /_external-auth-${index}`, [
        'internal;',
        'client_max_body_size 0;',
        'proxy_pass_request_body off;',
        ...when(method !== undefined, `proxy_method ${method};`),
        `proxy_set_header Host ${quote(url.split(/[/:?]+/)[1] ?? '')};`,
        'proxy_set_header X-Request-ID $req_id;',
        'proxy_set_header X-Original-URL $scheme://$http_host$request_uri;',
        'proxy_set_header X-Original-Method $request_method;',
        'proxy_set_header X-Sent-From "nginx-ingress-controller";',
        'proxy_set_header X-Real-IP $remote_addr;',
        'proxy_set_header X-Forwarded-For $remote_addr;',
        `proxy_set_header X-Auth-Request-Redirect ${settings['auth-request-redirect'] ?? '$request_uri'};`,
        `set $target ${quote(url)};`,
        'proxy_pass $target;',
      ]),
      ...when(
        signIn !== undefined,
        ...block(`location @signin_${index}`, ['internal;', `return 302 ${quote(target ?? '')};`]),
      ),
    ],
  };
}

function customErrors(
  { errorBackend }: NginxLocation,
  settings: Settings,
  { config, index }: LocationContext,
): Feature {
  const codes = listOf(settings['custom-http-errors'] ?? config['custom-http-errors']);
  const intercepts = codes.length > 0 && settings['disable-proxy-intercept-errors'] !== 'true';
  return {
    directives: [
      ...when(intercepts, 'proxy_intercept_errors on;'),
      ...codes.map((code) => `error_page ${code} = @custom_${index}_${code};`),
    ],
    locations: codes.flatMap((code) =>
      block(`location @custom_${index}_${code}`, [
        'internal;',
        'proxy_set_header Host $http_host;',
        'proxy_set_header X-Original-URI $request_uri;',
        ...errorHeaders(code),
        `set $proxy_upstream_name "${errorBackend.name}";`,
        'rewrite (.*) / break;',
        'proxy_pass http://upstream_balancer;',
      ]),
    ),
  };
}

/** The headers that tell a default backend which request has failed. */
const errorHeaders = (code: string): string[] => [
  `proxy_set_header X-Code ${code};`,
  'proxy_set_header X-Format $http_accept;',
  'proxy_set_header X-Namespace $namespace;',
  'proxy_set_header X-Ingress-Name $ingress_name;',
  'proxy_set_header X-Service-Name $service_name;',
];

function cors(settings: Settings): string[] {
  if (settings['enable-cors'] !== 'true') return [];
  const origins = listOf(settings['cors-allow-origin'] ?? '*');
  // An origin without a scheme is skipped.
  const patterns = origins
    .filter((origin) => /^[a-z]+:\/\/|^null$/.test(origin))
    .map((origin) => origin.replaceAll('.', '\\.').replace('*', '[A-Za-z0-9-]+'));
  const headers = Object.entries({
    'Allow-Origin': '$http_origin',
    'Allow-Credentials': settings['cors-allow-credentials'] === 'false' ? undefined : 'true',
    'Allow-Methods': settings['cors-allow-methods'] ?? 'GET, PUT, POST, DELETE, PATCH, OPTIONS',
    'Allow-Headers':
      settings['cors-allow-headers'] ??
      'DNT,Keep-Alive,User-Agent,X-Requested-With,If-Modified-Since,Cache-Control,Content-Type,Range,Authorization',
    'Expose-Headers': settings['cors-expose-headers'],
    'Max-Age': settings['cors-max-age'] ?? '1728000',
  }).flatMap(([name, value]) =>
    when(value !== undefined, `more_set_headers ${quote(`Access-Control-${name}: ${value}`)};`),
  );
  const allow = 'set $cors true;';
  return [
    ...(origins.includes('*')
      ? ['set $http_origin *;', allow]
      : when(
          patterns.length > 0,
          ...block(`if ($http_origin ~* ${quote(`(${patterns.join('|')})$`)})`, [allow]),
        )),
    ...block('if ($request_method = OPTIONS)', ['set $cors ${cors}options;']),
    ...block('if ($cors = true)', headers),
    ...block('if ($cors = trueoptions)', [...headers, 'return 204;']),
  ];
}

/** Returns the zones of `limit-rps` and `limit-rpm`. */
export const rateLimitsOf = (owner: ParsedIngress | undefined) =>
  ['s', 'm'].flatMap((unit) => {
    const limit = Number(owner?.settings[`limit-rp${unit}`] ?? 0);
    if (owner === undefined || limit <= 0) return [];
    const { namespace, name, uid } = owner.ingress.metadata;
    const burst = limit * Number(owner.settings['limit-burst-multiplier'] ?? 5);
    return { zone: `${namespace}_${name}_${uid}_rp${unit}`, rate: `${limit}r/${unit}`, burst };
  });

function rateLimits(owner: ParsedIngress | undefined): string[] {
  const exempt = listOf(owner?.settings['limit-allowlist'] ?? owner?.settings['limit-whitelist']);
  return [
    ...when(exempt.length > 0, `set $limit_allowlist ${exempt.join(',')};`),
    ...rateLimitsOf(owner).map(
      ({ zone, burst }) => `limit_req zone=${zone} burst=${burst} nodelay;`,
    ),
  ];
}

function redirect(settings: Settings): string[] {
  const isTemporal = 'temporal-redirect' in settings;
  const name = isTemporal ? 'temporal-redirect' : 'permanent-redirect';
  const url = settings[name];
  if (url === undefined || (isTemporal && !url.startsWith('http'))) return [];
  const code = Number(settings[`${name}-code`]);
  const isValid = code >= 300 && code <= (isTemporal ? 307 : 308);
  return [`return ${isValid ? code : isTemporal ? 302 : 301} ${quote(url)};`];
}

function proxy({ path, backend }: NginxLocation, settings: Settings, config: ControllerConfig) {
  const { 'rewrite-target': target = path, 'proxy-body-size': size = '' } = settings;
  const { 'proxy-redirect-from': from = '', 'proxy-redirect-to': to } = settings;
  const isFull = ['use-forwarded-headers', 'compute-full-forwarded-for'].every(
    (key) => config[key] === 'true',
  );
  const protocol = backend.name === 'upstream-default-backend' ? '' : settings['backend-protocol'];
  const scheme = { HTTPS: 'https', AUTO_HTTP: '$scheme' }[protocol?.toUpperCase() ?? ''] ?? 'http';
  const prefix = settings['x-forwarded-prefix'];
  return [
    ...when(parseSize(size) !== undefined, `client_max_body_size ${size};`),
    `proxy_set_header Host ${quote(settings['upstream-vhost'] ?? '$best_http_host')};`,
    'proxy_set_header Connection "";',
    'proxy_set_header X-Request-ID $req_id;',
    'proxy_set_header X-Real-IP $remote_addr;',
    `proxy_set_header X-Forwarded-For ${isFull ? '$full_x_forwarded_for' : '$remote_addr'};`,
    'proxy_set_header X-Forwarded-Host $best_http_host;',
    'proxy_set_header X-Forwarded-Port $pass_port;',
    'proxy_set_header X-Forwarded-Proto $pass_access_scheme;',
    'proxy_set_header X-Forwarded-Scheme $pass_access_scheme;',
    'proxy_set_header X-Scheme $pass_access_scheme;',
    'proxy_set_header X-Original-Forwarded-For $http_x_forwarded_for;',
    ...when(backend.name.startsWith('custom-default-backend-'), ...errorHeaders('503')),
    `proxy_connect_timeout ${settings['proxy-connect-timeout']}s;`,
    `proxy_read_timeout ${settings['proxy-read-timeout']}s;`,
    `proxy_next_upstream_tries ${settings['proxy-next-upstream-tries']};`,
    `proxy_redirect ${/^(default|off)$/.test(from) ? from : to === 'off' ? to : `${from} ${to}`};`,
    ...when(
      target !== path,
      `rewrite ${quote(`(?i)${path}`)} ${quote(target)} break;`,
      ...when(prefix !== undefined, `proxy_set_header X-Forwarded-Prefix ${quote(prefix ?? '')};`),
    ),
    `proxy_pass ${scheme}://upstream_balancer;`,
  ];
}
