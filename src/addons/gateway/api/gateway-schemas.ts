/** The schemas of the kinds other than routes, by minor release. Upstream: apis/v1, apis/v1beta1. */
import {
  type DefinitionSource,
  type Schema,
  checks,
  conditions,
  dnsName,
  domainPattern,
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
  textMap,
} from './schema.ts';

const shared = { group: gatewayGroup, category: 'gateway-api', versions: ['v1', 'v1beta1'] };

const statusOf = (type: string): string => `.status.conditions[?(@.type=="${type}")].status`;

const waiting = (...types: readonly string[]): Schema => ({
  default: {
    conditions: types.map((type) => ({
      lastTransitionTime: '1970-01-01T00:00:00Z',
      message: 'Waiting for controller',
      reason: 'Pending',
      status: 'Unknown',
      type,
    })),
  },
});

const parametersRef = (more?: Record<string, Schema>): Schema =>
  object("An object with settings in the controller's own format.", {
    'group!': group(),
    'kind!': kind(),
    'name!': name('The name of the object.'),
    ...more,
  });

export const gatewayClassSource = (): DefinitionSource => ({
  ...shared,
  kind: 'GatewayClass',
  plural: 'gatewayclasses',
  shortName: 'gc',
  isGlobal: true,
  columns: { Controller: '.spec.controllerName', Accepted: statusOf('Accepted') },
  wideColumns: { Description: '.spec.description' },
  description: 'A GatewayClass names the controller that runs the Gateways of this class.',
  spec: object('The controller and its settings.', {
    'controllerName!': {
      ...name('A domain and a path, such as example.com/gateway-controller. It cannot change.'),
      pattern: `^${domainPattern}\\/[A-Za-z0-9\\/\\-._~%!$&'()*+,;=:]+$`,
      ...checks(['self == oldSelf', 'Value is immutable']),
    },
    description: text('A note for people.', { maxLength: 64 }),
    parametersRef: parametersRef({ namespace: namespace('The namespace of the object.') }),
  }),
  status: object(
    'Written by the controller.',
    { conditions: conditions('Accepted is True once the controller serves this class.') },
    waiting('Accepted'),
  ),
});

const routeKinds = (description: string): Schema =>
  list(description, object('', { group: group({ default: gatewayGroup }), 'kind!': kind() }), {
    maxItems: 8,
  });

const allowedRoutes = (): Schema =>
  object(
    "The routes that may attach to this listener. By default, those in the Gateway's namespace.",
    {
      kinds: routeKinds('The kinds of routes. By default, all that fit the protocol.'),
      namespaces: object(
        'The namespaces whose routes may attach.',
        {
          from: text("All: any. Same: the Gateway's own. Selector: those that match selector.", {
            default: 'Same',
            enum: ['All', 'Selector', 'Same'],
          }),
          selector: object('Selects namespaces by their labels, if from is Selector.', {
            matchExpressions: list(
              'Requirements with the operator In, NotIn, Exists or DoesNotExist.',
              object('', { 'key!': text(''), 'operator!': text(''), values: list('', text('')) }),
            ),
            matchLabels: textMap('Labels that a namespace must have.'),
          }),
        },
        { default: { from: 'Same' } },
      ),
    },
    { default: { namespaces: { from: 'Same' } } },
  );

const tls = (): Schema =>
  object(
    'The TLS settings of an HTTPS or TLS listener.',
    {
      certificateRefs: list(
        'The Secrets, of type kubernetes.io/tls, with the certificates and their keys.',
        object('', {
          group: group({ default: '' }),
          kind: kind({ default: 'Secret' }),
          'name!': name('The name of the Secret.'),
          namespace: namespace("The Gateway's by default. Another one needs a ReferenceGrant."),
        }),
        { maxItems: 64 },
      ),
      mode: text('Terminate decrypts at the Gateway. Passthrough leaves that to the backend.', {
        default: 'Terminate',
        enum: ['Terminate', 'Passthrough'],
      }),
      options: textMap('Settings that depend on the controller.'),
    },
    checks([
      "self.mode != 'Terminate' || size(self.certificateRefs) > 0 || size(self.options) > 0",
      'certificateRefs or options must be specified when mode is Terminate',
    ]),
  );

const listeners = (): Schema =>
  list(
    'The ports on which the Gateway accepts connections. Routes attach to listeners.',
    object('', {
      allowedRoutes: allowedRoutes(),
      hostname: hostname('The host name to accept, such as *.example.com. By default, all.'),
      'name!': dnsName('Unique within the Gateway. A route can name it in sectionName.'),
      'port!': port('The port number.'),
      'protocol!': name('HTTP, HTTPS, TLS, TCP or UDP.'),
      tls: tls(),
    }),
    {
      maxItems: 64,
      minItems: 1,
      ...keyedBy('name'),
      ...checks(
        [
          "!self.exists(l, has(l.tls) && l.protocol in ['HTTP', 'TCP', 'UDP'])",
          "tls must not be specified for protocols ['HTTP', 'TCP', 'UDP']",
        ],
        [
          "!self.exists(l, l.protocol == 'HTTPS' && has(l.tls) && l.tls.mode != 'Terminate')",
          'tls mode must be Terminate for protocol HTTPS',
        ],
        [
          "!self.exists(l, has(l.hostname) && l.protocol in ['TCP', 'UDP'])",
          "hostname must not be specified for protocols ['TCP', 'UDP']",
        ],
        [
          'self.all(a, self.exists_one(b, a.name == b.name))',
          'Listener name must be unique within the Gateway',
        ],
        [
          'self.all(a, self.exists_one(b, a.port == b.port && a.protocol == b.protocol && ' +
            "(has(a.hostname) ? a.hostname : '') == (has(b.hostname) ? b.hostname : '')))",
          'Combination of port, protocol and hostname must be unique for each listener',
        ],
      ),
    },
  );

const addresses = (description: string): Schema =>
  list(
    description,
    object('', {
      type: text('IPAddress or Hostname.', { default: 'IPAddress' }),
      value: text('The address.', { maxLength: 253 }),
    }),
    { maxItems: 16 },
  );

export const gatewaySource = (minor: number): DefinitionSource => ({
  ...shared,
  kind: 'Gateway',
  plural: 'gateways',
  shortName: 'gtw',
  columns: {
    Class: '.spec.gatewayClassName',
    Address: '.status.addresses[*].value',
    Programmed: statusOf('Programmed'),
  },
  description: 'A Gateway asks a controller for a proxy or load balancer with these listeners.',
  spec: object('The class and the listeners.', {
    addresses: addresses('The addresses to ask for. By default, the controller chooses.'),
    'gatewayClassName!': name('The name of the GatewayClass.'),
    infrastructure: object('Settings for the objects that the controller creates.', {
      annotations: textMap('Annotations to add to them.'),
      labels: textMap('Labels to add to them.'),
      parametersRef: parametersRef(),
    }),
    'listeners!': listeners(),
    ...(minor >= 5 && {
      allowedListeners: openObject('The namespaces whose ListenerSets may attach.'),
      tls: openObject('Client certificates: those to accept, and the one to show to backends.'),
    }),
  }),
  status: object(
    'Written by the controller.',
    {
      addresses: addresses('The addresses that the Gateway has.'),
      conditions: conditions('Accepted: it is valid. Programmed: its configuration has been sent.'),
      listeners: list(
        'The status of each listener.',
        object('', {
          'attachedRoutes!': integer('The number of routes that have attached.'),
          'conditions!': conditions('Accepted, Programmed, ResolvedRefs and Conflicted.'),
          'name!': text('The name of the listener.'),
          'supportedKinds!': routeKinds('The kinds of routes that can attach.'),
        }),
        keyedBy('name'),
      ),
    },
    waiting('Accepted', 'Programmed'),
  ),
});

export const referenceGrantSource = (minor: number): DefinitionSource => ({
  ...shared,
  kind: 'ReferenceGrant',
  plural: 'referencegrants',
  shortName: 'refgrant',
  versions: minor >= 5 ? ['v1beta1', 'v1'] : ['v1beta1'],
  description:
    'A ReferenceGrant lets routes or Gateways of other namespaces refer to Services or Secrets. ' +
    'Create it in the namespace of the Service or Secret.',
  spec: object('Each entry in from may refer to each entry in to.', {
    'from!': list(
      'The objects that may refer to this namespace.',
      object('', {
        'group!': group(),
        'kind!': kind(),
        'namespace!': namespace('The namespace of the routes or Gateways.'),
      }),
      { maxItems: 16, minItems: 1 },
    ),
    'to!': list(
      'The objects in this namespace that they may refer to.',
      object('', {
        'group!': group(),
        'kind!': kind(),
        name: name('One object. By default, all of the kind.'),
      }),
      { maxItems: 16, minItems: 1 },
    ),
  }),
});

export const backendTlsPolicySource = (): DefinitionSource => ({
  ...shared,
  kind: 'BackendTLSPolicy',
  plural: 'backendtlspolicies',
  shortName: 'btlspolicy',
  versions: ['v1'],
  description: 'A BackendTLSPolicy makes Gateways use TLS when they connect to a Service.',
  spec: object('Kubarium does not simulate this.', {
    options: textMap('Settings that depend on the controller.'),
    'targetRefs!': list('The Services.', openObject('')),
    'validation!': openObject("The host name and the authority of the backend's certificate."),
  }),
  status: openObject('Written by the controllers.'),
});

export const listenerSetSource = (): DefinitionSource => ({
  ...shared,
  kind: 'ListenerSet',
  plural: 'listenersets',
  shortName: 'lset',
  versions: ['v1'],
  columns: { Accepted: statusOf('Accepted'), Programmed: statusOf('Programmed') },
  description: 'A ListenerSet adds listeners to a Gateway that allows it.',
  spec: object('Kubarium does not simulate this.', {
    'listeners!': listeners(),
    'parentRef!': openObject('The Gateway.'),
  }),
  status: { ...openObject('Written by the controller.'), ...waiting('Accepted', 'Programmed') },
});
