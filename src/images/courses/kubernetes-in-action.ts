/** Kubernetes in Action, second edition: github.com/luksa/kubernetes-in-action-2nd-edition. */
import type {
  Effects,
  ImageDescription,
  ImageFields,
  PageRow,
  Row,
} from '../described/description.ts';

const json = { 'Content-Type': 'application/json' };
const logRequest: Row = { log: 'Received request for ${url} from ::ffff:${client}' };
const redirectBrowser: PageRow = {
  path: '/',
  if: { header_accept: 'text/html*' },
  status: 302,
  headers: { Location: 'html' },
};
const shutDown: readonly Row[] = [{ log: 'Received SIGTERM. Server shutting down...' }];
const noInput = 'In Kubarium, standard input does not set the status message.';

const startLog = (...lines: readonly string[]): readonly Row[] => [
  {
    log: [
      'Kiada ${version} starting...',
      'Local hostname is ${HOSTNAME}',
      ...lines,
      'Listening on port ${listenPort}',
    ].join('\n'),
  },
];

/** Up to 0.3, Kiada shows its host name. The book replaces its page with `kubectl cp`. */
const hostKiada = (version: string, ...lines: readonly string[]): ImageFields => ({
  defaults: { version },
  files: {
    'html/index.html':
      '<title>Kiada</title>\n<h1>Kiada {{version}}</h1>\n<p>Host: {{hostname}}. Client IP: {{clientIP}}</p>\n',
  },
  start: startLog(...lines),
  pages: [
    logRequest,
    redirectBrowser,
    {
      path: '/|/text',
      body: 'Kiada version ${version}. Request processed by "${HOSTNAME}". Client IP: ::ffff:${client}\n',
    },
    {
      path: '/html',
      run: 'sed "s/{{version}}/$version/g; s/{{hostname}}/$HOSTNAME/g; s/{{clientIP}}/::ffff:$client/g" html/index.html',
      headers: { 'Content-Type': 'text/html' },
      body: '${result}\n',
    },
  ],
});

const requestInfo =
  'Request processed by Kiada ${version} running in pod "${POD_NAME}" on node "${NODE_NAME}".\n' +
  'Pod hostname: ${HOSTNAME}; Pod IP: ${POD_IP}; Node IP: ${NODE_IP}; Client IP: ::ffff:${client}\n' +
  '${INITIAL_STATUS_MESSAGE}\n';

/** From 0.4 on, Kiada has settings, and shows its Pod and node. */
const podKiada = (version: string, text: string, rows: readonly PageRow[]): ImageFields => ({
  command: ['--listen-port', '8080'],
  flags: { '--listen-port': 'listenPort' },
  defaults: {
    version,
    POD_NAME: 'unknown-pod',
    NODE_NAME: 'unknown-node',
    POD_IP: '0.0.0.0',
    NODE_IP: '0.0.0.0',
  },
  start: startLog(
    'Pod name is ${POD_NAME}',
    'Local IP is ${POD_IP}',
    'Running on node ${NODE_NAME}',
    'Node IP is ${NODE_IP}',
    'Status message is ${INITIAL_STATUS_MESSAGE}',
    noInput,
  ),
  pages: [
    logRequest,
    ...rows,
    { path: '/|/text', body: text },
    {
      path: '/html',
      body: `<title>Kiada</title>\n<h1>Kiada ${version}</h1>\n<pre style="white-space: pre-wrap">${text}</pre>\n`,
    },
  ],
  stop: shutDown,
});

/** Gets a part of the home page. After a failure, the page shows the error in its place. */
const getPart = (as: string, call: string): PageRow => ({
  path: '/|/text|/html',
  call,
  as,
  onError: {},
});

/** From 0.5 on, Kiada calls the Quote and Quiz services. */
const suiteKiada = (
  version: string,
  {
    prefix = '/proxy',
    rows = [],
    footer = '',
  }: { prefix?: string; rows?: readonly PageRow[]; footer?: string } = {},
): ImageFields => ({
  ...podKiada(
    version,
    `==== QUOTE\n\${quote}\n\n==== QUIZ\n\${quiz}\n\n==== REQUEST INFO\n${requestInfo}${footer}`,
    [
      ...rows,
      redirectBrowser,
      { path: '/healthz/ready', body: 'Ready' },
      { path: `${prefix}/quote*`, proxy: '${QUOTE_URL}' },
      { path: `${prefix}/quiz*`, run: 'echo "${url#*/quiz}"' },
      { path: `${prefix}/quiz*`, proxy: '${QUIZ_URL}${result}' },
      getPart('quote', '${QUOTE_URL}'),
      getPart('quiz', '${QUIZ_URL}/questions/random'),
      {
        if: { quiz: '{*' },
        run: `echo "$quiz" | jq -r '.text, "- " + .answers[]'`,
        as: 'quiz',
        onError: {},
      },
    ],
  ),
  env: { POD_NAME: 'unknown', POD_IP: 'unknown', NODE_NAME: 'unknown', NODE_IP: 'unknown' },
});

const kiada: ImageDescription = {
  image: 'luksa/kiada',
  // The book runs bash, curl and ps in it.
  base: 'node:22',
  tools: ['curl', 'ps'],
  size: '55M',
  memory: '14Mi',
  startCpu: '80ms',
  requestCpu: '1ms',
  sigterm: 'unhandled',
  entrypoint: ['node', 'app.js'],
  defaults: { listenPort: '8080', FAIL_AFTER_SECONDS: '30' },
  ports: ['${listenPort}'],
  tags: {
    '0.1': hostKiada('0.1'),
    '0.1-slim': { ...hostKiada('0.1'), base: 'node:22-alpine', tools: [] },
    '0.2': hostKiada('0.2', noInput),
    '0.3': { ...hostKiada('0.3', noInput), stop: shutDown },
    '0.4': {
      ...podKiada('0.4', requestInfo, [redirectBrowser]),
      env: { INITIAL_STATUS_MESSAGE: 'The image sets this default status message' },
    },
    '0.5': suiteKiada('0.5'),
    '0.5.1': suiteKiada('0.5.1', {
      prefix: '',
      rows: [{ log: 'Host: ${header_host}. Kubarium does not log the other headers.' }],
    }),
    '0.6': suiteKiada('0.6'),
    '0.7': suiteKiada('0.7'),
    '0.8': suiteKiada('0.8', {
      rows: [
        {
          if: { seconds: '>${FAIL_AFTER_SECONDS}' },
          log: 'Failing on purpose, with status 500.',
          status: 500,
          body: 'Version 0.8 fails on purpose ${FAIL_AFTER_SECONDS} seconds after it starts.\n',
        },
      ],
    }),
    '0.9': suiteKiada('0.9', {
      rows: [getPart('nodeInfo', '${NODE_AGENT_URL}')],
      footer: 'Node info: ${nodeInfo}\n',
    }),
  },
};

const envoyConfiguration = `admin:
  access_log_path: /tmp/envoy.admin.log
  address: { socket_address: { address: 0.0.0.0, port_value: 9901 } }
static_resources:
  listeners:
  - address: { socket_address: { address: 0.0.0.0, port_value: 8443 } }
    filter_chains:
    - transport_socket:
        name: envoy.transport_sockets.tls
        typed_config:
          "@type": type.googleapis.com/envoy.extensions.transport_sockets.tls.v3.DownstreamTlsContext
          common_tls_context:
            tls_certificates:
            - certificate_chain: { filename: /etc/certs/example-com.crt }
              private_key: { filename: /etc/certs/example-com.key }
      filters:
      - name: envoy.filters.network.http_connection_manager
        typed_config:
          "@type": type.googleapis.com/envoy.extensions.filters.network.http_connection_manager.v3.HttpConnectionManager
          stat_prefix: https
          route_config:
            virtual_hosts:
            - name: all
              domains: ["*"]
              routes:
              - { match: { prefix: / }, route: { cluster: app } }
          http_filters:
          - name: envoy.filters.http.router
            typed_config:
              "@type": type.googleapis.com/envoy.extensions.filters.http.router.v3.Router
  clusters:
  - name: app
    load_assignment:
      cluster_name: app
      endpoints:
      - lb_endpoints:
        - endpoint:
            address: { socket_address: { address: 127.0.0.1, port_value: 8080 } }
`;

const sslProxy: ImageDescription = {
  image: 'luksa/kiada-ssl-proxy',
  base: 'envoyproxy/envoy:v1.31-latest',
  tags: { '0.1': {} },
  files: {
    '/etc/envoy/envoy.yaml': envoyConfiguration,
    '/etc/certs/example-com.crt': 'Kubarium does not have this certificate.\n',
    '/etc/certs/example-com.key': 'Kubarium does not have this key.\n',
  },
};

const shellScript: Omit<ImageDescription, 'image'> = {
  base: 'busybox',
  tags: { '0.1': {} },
  memory: '500Ki',
  sigterm: 'unhandled',
  entrypoint: ['/docker_entrypoint.sh'],
};

const initDemo: ImageDescription = {
  ...shellScript,
  image: 'luksa/init-demo',
  flags: { 1: 'steps' },
  defaults: { steps: '5' },
  start: [{ log: 'Initialization started...' }],
  loop: [
    { unless: { step: '<${steps}' }, log: 'Initialization complete!', exit: 0 },
    { count: 'step', log: 'Initialization step ${step}/${steps}', wait: '1s' },
  ],
};

const connectivityChecker: ImageDescription = {
  ...shellScript,
  image: 'luksa/network-connectivity-checker',
  flags: { 1: 'host' },
  defaults: { host: '1.1.1.1' },
  start: [
    { log: 'Sending a ping to ${host} ...' },
    {
      run: 'ping -c 1 "$host"',
      log: 'Host reachable',
      onError: { log: 'Host unreachable!', exit: 1 },
    },
  ],
};

const quoteWriter: ImageDescription = {
  ...shellScript,
  image: 'luksa/quote-writer',
  base: 'alpine',
  flags: { 1: 'output' },
  defaults: { INTERVAL: '60', INPUT_FILE: '/book-quotes.txt', output: '/var/local/output/quote' },
  files: {
    '/var/local/output/': '',
    '/book-quotes.txt': [
      'The containers of a Pod share one IP address.\n',
      'An emptyDir volume lasts as long as its Pod.\n',
      'A Service finds its Pods by their labels.\n',
      'A Pod that is not ready gets no traffic from a Service.\n',
      'A ReplicaSet replaces a Pod that you delete.\n',
      'The scheduler places a Pod by its requests, not by its limits.\n',
      'The init containers of a Pod run one after another.\n',
      'A Pod never moves to another node.\n',
    ].join('%\n'),
  },
  start: [
    { log: 'Quote Writer 0.1: ${output} gets a line of ${INPUT_FILE} every ${INTERVAL} seconds' },
  ],
  loop: [
    {
      run: 'set -o pipefail; grep -vx % "$INPUT_FILE" | shuf -n 1 > "$output"',
      log: '${time} Wrote a quote',
      wait: '${INTERVAL}s',
      onError: { log: '${result}', wait: '${INTERVAL}s' },
    },
  ],
};

const goServer: ImageFields = {
  size: '9M',
  memory: '6Mi',
  sigterm: 'go',
  flags: { '--listen-address': 'address' },
  ports: ['${address}'],
};

const databaseError: Effects = {
  log: '${logTime} INTERNAL ERROR: ${result}',
  status: 500,
  body: 'ERROR: ${result}\n',
};
const inMongo = (path: string, statement: string): PageRow => ({
  path,
  run: `mongosh "$mongo" --eval "use kiada; ${statement}"`,
  onError: databaseError,
});

const quizApi: ImageDescription = {
  ...goServer,
  image: 'luksa/quiz-api',
  tags: { '0.1': {}, '0.2': {} },
  entrypoint: ['/quiz-api'],
  flags: { ...goServer.flags, '--mongo-address': 'mongo' },
  defaults: { address: ':8080', mongo: 'mongodb://127.0.0.1:27017' },
  start: [{ log: '${logTime} Quiz API Server ${tag} listens on ${address}, and uses ${mongo}' }],
  pages: [
    { path: '/', body: 'Quiz service running in pod ${HOSTNAME}\n' },
    {
      ...inMongo('/healthz/ready', 'db.getCollectionNames()'),
      body: 'Readiness check successful',
    },
    {
      path: '/questions/*/answers',
      notSimulated: 'answering a question',
      status: 501,
      body: 'Kubarium does not store answers.\n',
    },
    {
      path: '/questions/*',
      run: 'echo "${path#/questions/}"',
      as: 'id',
      log: '${logTime} Received request for question ${id}',
    },
    inMongo('/questions/*', 'JSON.stringify(db.questions.find().toArray())'),
    {
      path: '/questions/*',
      run: `echo "$result" | jq -c --arg id "$id" '.[] | select($id == "random" or $id == (.id | tostring)) | del(._id)' | shuf -n 1`,
    },
    {
      path: '/questions/*',
      if: { result: '' },
      status: 404,
      body: 'ERROR: Question ${id} not found\n',
    },
    { path: '/questions/*', headers: json, body: '${result}\n' },
  ],
};

const answers = ['kubelet', 'kube-scheduler', 'kube-proxy', 'etcd', 'CoreDNS', 'kube-apiserver'];
const questions = [
  'runs the probes of a container',
  'chooses the node for a Pod',
  'writes the forwarding rules for Services',
  'stores the objects on disk',
  'resolves the name of a Service',
  'receives the requests of kubectl',
].map((task, index) => ({
  id: index + 1,
  text: `Which component ${task}?`,
  correctAnswerIndex: index,
  answers,
}));

const scriptInstaller: ImageDescription = {
  image: 'luksa/quiz-initdb-script-installer',
  base: 'busybox',
  tags: { '0.1': {} },
  files: {
    '/insert-questions.js': `db = db.getSiblingDB("kiada");\n${questions.map((one) => `db.questions.insertOne(${JSON.stringify(one)});\n`).join('')}`,
  },
  // The real one also exits with code 0 if it cannot copy the file.
  command: ['/bin/sh', '-c', 'cp -v /insert-questions.js /initdb.d/; true'],
};

const nodeAgent: ImageDescription = {
  ...goServer,
  image: 'luksa/node-agent',
  tags: { '0.1': {} },
  entrypoint: ['/node-agent'],
  defaults: { address: ':80' },
  start: [{ log: '${logTime} Node Agent ${tag} listens on ${address}' }],
  pages: [
    { path: '/', run: 'cut -d. -f1 /proc/uptime', as: 'uptime' },
    {
      path: '/',
      run: 'cut -d" " -f1-3 /proc/loadavg',
      body: '${NODE_NAME} uptime: ${uptime}s, load average: ${result}',
    },
  ],
};

const statuses = [200, 403, 404, 500, 503];

const staticServer: ImageDescription = {
  ...goServer,
  image: 'luksa/static-http-server',
  tags: { '0.1': {} },
  entrypoint: ['/server'],
  flags: { ...goServer.flags, '--response-code': 'code', '--response-text': 'text' },
  defaults: { address: ':8080', code: '200', text: 'OK' },
  start: [
    { unless: { code: statuses.join('|') }, notSimulated: '--response-code=${code}', exit: 1 },
  ],
  pages: statuses.map((status) => ({ if: { code: String(status) }, status, body: '${text}' })),
};

export const kubernetesInAction: readonly ImageDescription[] = [
  kiada,
  sslProxy,
  initDemo,
  connectivityChecker,
  quoteWriter,
  quizApi,
  scriptInstaller,
  nodeAgent,
  staticServer,
];
