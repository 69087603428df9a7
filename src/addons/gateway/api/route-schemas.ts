/** The schemas of the routes, by minor release of Gateway API. Upstream: apis/v1/httproute_types.go. */
import {
  type DefinitionSource,
  type Schema,
  checks,
  conditions,
  dnsName,
  gatewayGroup,
  group,
  hostname,
  integer,
  keyedBy,
  kind,
  list,
  name,
  namespace,
  object,
  openObject,
  port,
  text,
} from './schema.ts';

const rootPath = { type: 'PathPrefix', value: '/' };

const parentRef = (): Schema =>
  object('', {
    group: group({ default: gatewayGroup }),
    kind: kind({ default: 'Gateway' }),
    'name!': name('The name of the Gateway.'),
    namespace: namespace("The namespace of the Gateway. By default, the route's own."),
    port: port('Attaches only to the listeners with this port.'),
    sectionName: dnsName('Attaches only to the listener with this name.'),
  });

function distinctParents(): Schema {
  const same = (field: string) =>
    `(has(a.${field}) ? a.${field} : '') == (has(b.${field}) ? b.${field} : '')`;
  const parent = `a.name == b.name && a.kind == b.kind && ${same('__namespace__')}`;
  const when = 'when parentRefs includes 2 or more references to the same parent';
  return checks(
    [
      `!self.exists(a, self.exists(b, ${parent} && has(a.sectionName) != has(b.sectionName)))`,
      `sectionName must be specified ${when}`,
    ],
    [
      `self.all(a, self.exists_one(b, ${parent} && ${same('sectionName')}))`,
      `sectionName must be unique ${when}`,
    ],
  );
}

const pairs = (description: string, more?: Record<string, Schema>): Schema =>
  list(
    description,
    object('', {
      'name!': text('', { minLength: 1, pattern: "^[A-Za-z0-9!#$%&'*+\\-.^_\\x60|~]+$" }),
      ...more,
      'value!': text('', { maxLength: 4096, minLength: 1 }),
    }),
    { maxItems: 16, ...keyedBy('name') },
  );

function match(): Schema {
  const type = text('', { default: 'Exact', enum: ['Exact', 'RegularExpression'] });
  const pathRule = (rule: string, message: string) =>
    [
      `self.type == 'RegularExpression' || ${rule}`,
      `${message} when type one of ['Exact', 'PathPrefix']`,
    ] as const;
  return object('A request must meet every field of a match.', {
    headers: pairs('Headers that the request must have. Their names ignore case.', { type }),
    method: text('The HTTP method.', {
      enum: ['GET', 'HEAD', 'POST', 'PUT', 'DELETE', 'CONNECT', 'OPTIONS', 'TRACE', 'PATCH'],
    }),
    path: object(
      'The path of the request.',
      {
        type: text('PathPrefix compares whole segments: /api matches /api/v1, but not /apis.', {
          default: 'PathPrefix',
          enum: ['Exact', 'PathPrefix', 'RegularExpression'],
        }),
        value: text('The path, starting with a slash.', { default: '/', maxLength: 1024 }),
      },
      {
        default: rootPath,
        ...checks(
          pathRule(
            "self.value.startsWith('/')",
            "value must be an absolute path and start with '/'",
          ),
          ...['//', '/./', '/../', '#'].map((part) =>
            pathRule(`!self.value.contains('${part}')`, `must not contain '${part}'`),
          ),
        ),
      },
    ),
    queryParams: pairs('Query parameters that the request must have.', { type }),
  });
}

const headerModifier = (description: string): Schema =>
  object(description, {
    add: pairs('Headers to add. An existing value is kept as well.'),
    remove: list('The names of headers to remove.', text(''), { maxItems: 16 }),
    set: pairs('Headers to set. An existing value is replaced.'),
  });

const lowerFirst = (word: string): string =>
  word.replace(/^(URL|CORS|.)/, (start) => start.toLowerCase());

function pathModifier(): Schema {
  const types = ['ReplaceFullPath', 'ReplacePrefixMatch'];
  return object(
    'The new path.',
    {
      replaceFullPath: text('Replaces the whole path.', { maxLength: 1024 }),
      replacePrefixMatch: text('Replaces the prefix that matched.', { maxLength: 1024 }),
      'type!': text('Says which of the other two fields is set.', { enum: types }),
    },
    checks(
      ...types.flatMap((type) => {
        const field = lowerFirst(type);
        return [
          [
            `self.type != '${type}' || has(self.${field})`,
            `${field} must be specified when type is set to '${type}'`,
          ],
          [
            `self.type == '${type}' || !has(self.${field})`,
            `type must be '${type}' when ${field} is set`,
          ],
        ] as const;
      }),
    ),
  );
}

function filters(minor: number): Schema {
  const single = [
    'RequestHeaderModifier',
    'ResponseHeaderModifier',
    'RequestRedirect',
    'URLRewrite',
  ];
  const types = [
    ...single.toSpliced(2, 0, 'RequestMirror'),
    'ExtensionRef',
    ...(minor >= 5 ? ['CORS'] : []),
  ];
  const fields = {
    ...(minor >= 5 && { cors: openObject('Allows requests from the pages of other origins.') }),
    extensionRef: object("A filter in the controller's own format.", {
      'group!': group(),
      'kind!': kind(),
      'name!': name(''),
    }),
    requestHeaderModifier: headerModifier('Changes the headers that the backend receives.'),
    requestMirror: openObject('Sends a copy of the request to another backendRef.'),
    requestRedirect: object('Answers with a redirect. Fields that are not set stay as they were.', {
      hostname: dnsName('The new host name.'),
      path: pathModifier(),
      port: port("By default, the port of the scheme, or without a scheme the listener's."),
      scheme: text('', { enum: ['http', 'https'] }),
      statusCode: {
        type: 'integer',
        default: 302,
        enum: [301, 302, ...(minor >= 5 ? [303, 307, 308] : [])],
      },
    }),
    responseHeaderModifier: headerModifier('Changes the headers that the client receives.'),
    'type!': text('Says which of the other fields is set.', { enum: types }),
    urlRewrite: object('Changes the host name or the path that the backend receives.', {
      hostname: dnsName('The new Host header.'),
      path: pathModifier(),
    }),
  };
  const fitsType = types.flatMap((type) => {
    const field = lowerFirst(type);
    return [
      [
        `self.type == '${type}' || !has(self.${field})`,
        `filter.${field} must be nil if the filter.type is not ${type}`,
      ],
      [
        `self.type != '${type}' || has(self.${field})`,
        `filter.${field} must be specified for ${type} filter.type`,
      ],
    ] as const;
  });
  return list('Changes to a request or its response.', object('', fields, checks(...fitsType)), {
    maxItems: 16,
    ...checks(
      [
        "self.all(f, f.type != 'RequestRedirect') || self.all(f, f.type != 'URLRewrite')",
        'May specify either httpRouteFilterRequestRedirect or httpRouteFilterRequestRewrite, but not both',
      ],
      ...single.map(
        (type) =>
          [
            `size(self.filter(f, f.type == '${type}')) < 2`,
            `${type} filter cannot be repeated`,
          ] as const,
      ),
    ),
  });
}

const backendRefs = (): Schema =>
  list(
    'The Services that receive the requests. Requests for an invalid one get the status 500.',
    object(
      '',
      {
        filters: list('Filters for this backend alone.', openObject(''), { maxItems: 16 }),
        group: group({ default: '' }),
        kind: kind({ default: 'Service' }),
        'name!': name('The name of the Service.'),
        namespace: namespace("The route's own by default. Another one needs a ReferenceGrant."),
        port: port("The Service's port, not its targetPort. Required for a Service."),
        weight: integer("This backend's share of the requests is its weight divided by the sum.", {
          default: 1,
          maximum: 1_000_000,
          minimum: 0,
        }),
      },
      checks([
        "self.group != '' || self.kind != 'Service' || has(self.port)",
        'Must have port for Service reference',
      ]),
    ),
    { maxItems: 16 },
  );

function httpRule(minor: number): Schema {
  const duration = (description: string) =>
    text(description, { pattern: '^([0-9]{1,5}(h|m|s|ms)){1,4}$' });
  const needsOnePrefix = (type: string) =>
    [
      `!has(self.filters) || !self.filters.exists(f, has(f.${lowerFirst(type)}) && ` +
        `has(f.${lowerFirst(type)}.path) && has(f.${lowerFirst(type)}.path.replacePrefixMatch)) || ` +
        "size(self.matches) == 1 && self.matches[0].path.type == 'PathPrefix'",
      `When using ${type} filter with path.replacePrefixMatch, exactly one PathPrefix match must be specified`,
    ] as const;
  return object(
    '',
    {
      backendRefs: backendRefs(),
      filters: filters(minor),
      matches: list(
        'The rule applies if any one of these matches. If several rules apply, an exact path wins, ' +
          'then the longest prefix, a method, the most headers, the most query parameters, ' +
          'the oldest route, and the first rule.',
        match(),
        { default: [{ path: rootPath }], maxItems: 64 },
      ),
      ...(minor >= 4 && { name: dnsName('A name for the rule, unique within the route.') }),
      timeouts: object('Time limits, such as 10s. Not every controller supports them.', {
        backendRequest: duration('For one request to a backend.'),
        request: duration("For the client's whole request."),
      }),
    },
    checks(
      [
        '!has(self.backendRefs) || size(self.backendRefs) == 0 || !has(self.filters) || ' +
          '!self.filters.exists(f, has(f.requestRedirect))',
        'RequestRedirect filter must not be used together with backendRefs',
      ],
      needsOnePrefix('RequestRedirect'),
      needsOnePrefix('URLRewrite'),
    ),
  );
}

const routeSource = (protocol: string, rules: Schema) => ({
  group: gatewayGroup,
  category: 'gateway-api',
  kind: `${protocol.toUpperCase()}Route`,
  plural: `${protocol.toLowerCase()}routes`,
  columns: { Hostnames: '.spec.hostnames' },
  description: `This route attaches to Gateways, and sends their ${protocol} requests to Services.`,
  spec: object('The Gateways, host names and rules.', {
    ...(!['TCP', 'UDP'].includes(protocol) && {
      hostnames: list(
        "The host names to match. At least one must fit the listener's hostname. By default, all.",
        hostname(''),
        { maxItems: 16 },
      ),
    }),
    parentRefs: list('The Gateways to attach to. A listener must allow the route.', parentRef(), {
      maxItems: 32,
      ...distinctParents(),
    }),
    rules,
  }),
  status: object('Written by the controllers. Missing if no controller has found a parent.', {
    'parents!': list(
      'The status for each Gateway.',
      object('', {
        conditions: conditions('Accepted: it has attached. ResolvedRefs: its backends are valid.'),
        'controllerName!': text('The controller that wrote this entry.'),
        'parentRef!': parentRef(),
      }),
    ),
  }),
});

export const httpRouteSource = (minor: number): DefinitionSource => ({
  ...routeSource(
    'HTTP',
    list('Each rule has matches, filters and backends. Other requests get 404.', httpRule(minor), {
      default: [{ matches: [{ path: rootPath }] }],
      maxItems: 16,
    }),
  ),
  versions: ['v1', 'v1beta1'],
});

export const grpcRouteSource = (): DefinitionSource => ({
  ...routeSource('gRPC', list('Kubarium does not simulate gRPC.', openObject(''))),
  versions: ['v1'],
});

export const streamRouteSource = (protocol: 'TCP' | 'TLS' | 'UDP'): DefinitionSource => ({
  ...routeSource(
    protocol,
    list(
      'Kubarium does not simulate this route.',
      object('', { 'backendRefs!': backendRefs(), name: dnsName('') }),
    ),
  ),
  columns: {},
  versions: ['v1'],
});
