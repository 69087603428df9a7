/** Docker's voting app (github.com/dockersamples/example-voting-app), and KodeKloud's copies of its images. */
import type { ImageDescription, ImageFields } from '../described/description.ts';

const sql = (statement: string): string =>
  `psql postgres://postgres:postgres@db/postgres -Atc "${statement}"`;

const ballot = (remark: string): string =>
  '<h1>${OPTION_A} vs ${OPTION_B}!</h1>\n<form method="post" action="/">\n' +
  '<button name="vote" value="a">${OPTION_A}</button>\n' +
  '<button name="vote" value="b">${OPTION_B}</button>\n</form>\n' +
  `<p>${remark}</p>\n<p>Container ID: \${HOSTNAME}</p>\n`;

const voted = { headers: { 'Set-Cookie': 'voter_id=${voter}; Path=/' } };
const posted = { path: '/', if: { method: 'POST' } };

const vote: ImageFields = {
  base: 'python:3.11-slim',
  tools: ['curl'],
  workingDir: '/usr/local/app',
  command: ['gunicorn', 'app:app', '-b', '0.0.0.0:80'],
  program: ['gunicorn', 'app:app'],
  flags: { '-b': 'bind', '--bind': 'bind' },
  defaults: { OPTION_A: 'Cats', OPTION_B: 'Dogs', bind: '0.0.0.0:80' },
  ports: ['${bind}'],
  size: '55M',
  memory: '80Mi',
  startCpu: '600ms',
  requestCpu: '2ms',
  start: [{ log: '[INFO] Listening at: http://${bind}' }],
  pages: [
    { log: '${client} - - [${logTime}] "${method} ${url} HTTP/1.1"' },
    { path: '/', unless: { method: 'POST' }, body: ballot('Choose one.') },
    { ...posted, unless: { query_vote: 'a|b' }, status: 400, body: 'vote must be a or b\n' },
    {
      ...posted,
      run: 'echo "$header_cookie voter_id=${uuid:24}" | grep -oE "voter_id=[0-9a-z]{1,32}" | head -1 | cut -d= -f2',
      as: 'voter',
    },
    {
      ...posted,
      run: `redis-cli -e -h redis rpush votes "$(jq -nc '{voter_id: env.voter, vote: env.query_vote}')"`,
      log: 'Received vote for ${query_vote}',
    },
    { ...posted, ...voted, if: { query_vote: 'a' }, body: ballot('You voted for ${OPTION_A}.') },
    { ...posted, ...voted, body: ballot('You voted for ${OPTION_B}.') },
  ],
};

const connecting = { if: { db: '' }, onError: { log: 'Waiting for db', wait: '2s' } };
const connected = { set: { db: 'open' }, log: 'Connected to db' };
const crash = { log: '${result}', exit: 1 };
const hasVote = { unless: { entry: '' } };
/** Anybody can write to the queue, so only letters and digits reach the SQL. */
const printField = (name: string): string => `echo "$entry" | jq -r .${name} | tr -cd a-zA-Z0-9`;

const worker: ImageFields = {
  base: 'debian',
  workingDir: '/app',
  entrypoint: ['dotnet', 'Worker.dll'],
  size: '80M',
  memory: '25Mi',
  startCpu: '400ms',
  loop: [
    {
      ...connecting,
      ...connected,
      run: sql('CREATE TABLE IF NOT EXISTS votes (id VARCHAR(255) UNIQUE, vote VARCHAR(255))'),
    },
    {
      run: 'redis-cli -e -h redis lpop votes',
      as: 'entry',
      onError: { log: 'Waiting for redis: ${entry}', wait: '2s' },
    },
    { if: { entry: '' }, run: sql('SELECT id FROM votes LIMIT 1'), wait: '2s', onError: crash },
    { ...hasVote, run: printField('voter_id'), as: 'voter' },
    { ...hasVote, run: printField('vote'), as: 'vote' },
    {
      ...hasVote,
      run: sql(
        "DELETE FROM votes WHERE id = '$voter'; INSERT INTO votes VALUES ('$voter', '$vote')",
      ),
      log: "Processing vote for '${vote}' by '${voter}'",
      onError: crash,
    },
  ],
};

const countVotes = (option: string): string =>
  sql(`SELECT COUNT(*) FROM votes WHERE vote = '${option}'`);
const noCounts = { set: { a: '', b: '' }, log: '${result}', wait: '2s' };

const result: ImageFields = {
  base: 'node:18-slim',
  tools: ['curl'],
  workingDir: '/usr/local/app',
  command: ['node', 'server.js'],
  env: { PORT: '80' },
  defaults: { first: 'Cats', second: 'Dogs' },
  ports: ['${PORT}'],
  size: '78M',
  memory: '30Mi',
  startCpu: '400ms',
  requestCpu: '1ms',
  start: [{ log: 'App running on port ${PORT}' }],
  loop: [
    { ...connecting, ...connected, run: sql('SELECT 1') },
    { run: countVotes('a'), set: { a: '${result}' }, onError: noCounts },
    { run: countVotes('b'), set: { b: '${result}' }, wait: '2s', onError: noCounts },
  ],
  pages: [
    {
      path: '/|/index.html',
      body:
        '<h1>Votes</h1>\n<p>${first}: ${a:-no data}</p>\n<p>${second}: ${b:-no data}</p>\n' +
        '<p>Live updates are not simulated. <a href="/">Reload</a> a few seconds after a vote.</p>\n',
    },
  ],
};

const imagesOf = (owner: string, tags: ImageDescription['tags']): readonly ImageDescription[] => [
  {
    ...vote,
    image: `${owner}/examplevotingapp_vote`,
    tags: { ...tags, before: {}, after: { defaults: { OPTION_A: 'Java', OPTION_B: '.NET' } } },
  },
  { ...worker, image: `${owner}/examplevotingapp_worker`, tags: { ...tags } },
  {
    ...result,
    image: `${owner}/examplevotingapp_result`,
    tags: { ...tags, before: {}, after: { defaults: { first: 'Java', second: '.NET' } } },
  },
];

export const votingApp: readonly ImageDescription[] = [
  ...imagesOf('dockersamples', { latest: {} }),
  ...imagesOf('kodekloud', { latest: {}, v1: {}, v2: {} }),
];
