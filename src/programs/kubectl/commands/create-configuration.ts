/** `kubectl create configmap` and `secret`. Follows kubectl pkg/cmd/create. */
import { keyPairProblem } from '../../../lib/x509/keys.ts';
import { isConfigMapKey, isEnvName } from '../../../api/name-rules.ts';
import type { JsonObject } from '../../../lib/json.ts';
import { type Process, normalizePath } from '../../../host/index.ts';
import type { Coroutine } from '../../../kernel/index.ts';
import { encodeBase64 } from '../../../lib/formats/base64.ts';
import { command, commandGroup } from '../command.ts';
import type { Context } from '../context.ts';
import { cmdError } from '../errors.ts';
import {
  type Labels,
  builtInResource,
  createAndPrint,
  explicitNamespace,
  metadata,
  buildObject,
} from '../generate.ts';
import { createHelp } from '../help/create.ts';
import { nameHash } from '../name-hash.ts';
import { nameFromArgs } from '../pairs.ts';
import { compactJson } from '../../../lib/go/json.ts';
import { configMapFields } from '../config-map-data.ts';
import { isStdinPath, readAll } from '../manifest/read.ts';
import { envFileLines } from '../../../lib/formats/env-file.ts';
import { goQuote } from '../../../lib/go/text.ts';

const { configmap, secret } = createHelp.children;
const configMaps = builtInResource('v1', 'ConfigMap', 'configmaps');
const secrets = builtInResource('v1', 'Secret', 'secrets');

interface Sources {
  readonly 'from-file': readonly string[];
  readonly 'from-literal': readonly string[];
  readonly 'from-env-file': readonly string[];
}

export const createConfigMap = command(configmap, function* (context, { args }, flags) {
  const name = nameFromArgs(args, 'create configmap');
  const values = yield* readData(context.process, flags, keyErrors.configMap(name));
  const fields = configMapFields(values, encodeBase64);
  yield* createAndPrint(context, {
    resource: configMaps,
    help: configmap,
    flags,
    object: buildObject(configMaps, {
      metadata: metadata(
        nameWithHash(name, flags, { data: {}, ...fields, kind: 'ConfigMap', name }),
        explicitNamespace(context),
      ),
      ...fields,
    }),
  });
});

/** Returns the name, with a hash of the content if `--append-hash` is set. */
const nameWithHash = (
  name: string,
  flags: { readonly 'append-hash': boolean },
  content: JsonObject,
): string => (flags['append-hash'] ? `${name}-${nameHash(compactJson(content))}` : name);

/** The error messages for keys, which differ between ConfigMap and Secret. */
interface KeyErrors {
  readonly badKey: (key: string, problems: readonly string[]) => string;
  readonly twice: (key: string) => string;
}

const keyErrors = {
  configMap: (name: string): KeyErrors => ({
    badKey: (key, problems) =>
      `${JSON.stringify(key)} is not a valid key name for a ConfigMap: ${problems.join(',')}`,
    twice: (key) =>
      `cannot add key ${JSON.stringify(key)}, another key by that name already exists in Data for ` +
      `ConfigMap ${JSON.stringify(name)}`,
  }),
  secret: {
    badKey: (key, problems) =>
      `${JSON.stringify(key)} is not valid key name for a Secret ${problems.join(';')}`,
    twice: (key) => `cannot add key ${key}, another key by that name already exists`,
  } satisfies KeyErrors,
};

function* readData(process: Process, flags: Sources, messages: KeyErrors): Coroutine<Labels> {
  const data: Record<string, string> = {};
  const add = (key: string, value: string) => {
    const problems = isConfigMapKey(key);
    if (problems.length > 0) throw cmdError(messages.badKey(key, problems));
    if (Object.hasOwn(data, key)) throw cmdError(messages.twice(key));
    data[key] = value;
  };
  if (
    flags['from-env-file'].length > 0 &&
    flags['from-file'].length + flags['from-literal'].length > 0
  ) {
    throw cmdError('from-env-file cannot be combined with from-file or from-literal');
  }
  for (const literal of flags['from-literal']) {
    const at = literal.indexOf('=');
    if (at < 1) throw cmdError(`invalid literal source ${literal}, expected key=value`);
    add(literal.slice(0, at), literal.slice(at + 1).replace(/^(['"])(.*)\1$/, '$2'));
  }
  for (const source of flags['from-file']) yield* addFiles(process, source, add);
  for (const path of flags['from-env-file']) yield* addEnvironment(process, path, add);
  return data;
}

function* addFiles(
  process: Process,
  source: string,
  add: (key: string, value: string) => void,
): Coroutine {
  const [first = '', second, ...more] = source.split('=');
  if (more.length > 0) {
    throw cmdError("key names or file paths cannot contain '='");
  }
  if (second !== undefined && first === '')
    throw cmdError(`key name for file path ${second} missing`);
  if (second === '') throw cmdError(`file path for key name ${first} missing`);
  const path = second ?? first;
  if (isStdinPath(path))
    return add(second === undefined ? 'stdin' : first, yield* readAll(process));
  const place = normalizePath(path, process.cwd);
  const entry = process.files.open(place);
  if (entry === undefined) throw cmdError(`error reading ${path}: no such file or directory`);
  if (entry.type === 'file') {
    add(second === undefined ? path.slice(path.lastIndexOf('/') + 1) : first, entry.text);
    return;
  }
  if (second !== undefined) {
    throw cmdError('cannot give a key name for a directory path');
  }
  for (const child of process.files.list(place) ?? []) {
    if (process.files.entry(`${place}/${child}`)?.type !== 'file') continue;
    const text = process.files.read(`${place}/${child}`);
    if (text !== undefined && isConfigMapKey(child).length === 0) add(child, text);
  }
}

function* addEnvironment(
  process: Process,
  path: string,
  add: (key: string, value: string) => void,
): Coroutine {
  const text = isStdinPath(path)
    ? yield* readAll(process)
    : process.files.read(normalizePath(path, process.cwd));
  if (text === undefined) throw cmdError(`error reading ${path}: no such file or directory`);
  const lines = envFileLines(text, ({ number, bytes }) =>
    cmdError(`env file ${path} contains invalid utf8 bytes at line ${number}: ${bytes}`),
  );
  for (const line of lines) {
    const at = line.indexOf('=');
    const name = at < 0 ? line : line.slice(0, at);
    const problems = isEnvName(name);
    if (problems.length > 0)
      throw cmdError(`${goQuote(name)} is not a valid key name: ${problems.join(';')}`);
    add(name, at < 0 ? (process.env[line] ?? '') : line.slice(at + 1));
  }
}

const encoded = (data: Labels): Labels =>
  Object.fromEntries(Object.entries(data).map(([key, value]) => [key, encodeBase64(value)]));

const generic = command(secret.children.generic, function* (context, { args }, flags) {
  const name = nameFromArgs(args, 'create secret generic');
  const data = encoded(yield* readData(context.process, flags, keyErrors.secret));
  yield* createAndPrint(context, {
    resource: secrets,
    help: secret.children.generic,
    flags,
    object: buildObject(secrets, {
      metadata: metadata(
        nameWithHash(name, flags, { data, kind: 'Secret', name, type: flags.type }),
        explicitNamespace(context),
      ),
      ...(Object.keys(data).length === 0 ? {} : { data }),
      ...(flags.type === '' ? {} : { type: flags.type }),
    }),
  });
});

const tls = command(secret.children.tls, function* (context, { args }, flags) {
  const name = nameFromArgs(args, 'create secret tls');
  if (flags.cert === '' || flags.key === '') throw cmdError('key and cert must be specified');
  const read = (path: string): string => {
    const text = context.process.files.read(normalizePath(path, context.process.cwd));
    if (text === undefined)
      throw cmdError(`Cannot read file ${path}, open ${path}: no such file or directory`);
    return text;
  };
  const [certificate, key] = [read(flags.cert), read(flags.key)];
  const problem = keyPairProblem(certificate, key);
  if (problem !== undefined) throw cmdError(problem);
  const data = encoded({ 'tls.crt': certificate, 'tls.key': key });
  yield* createAndPrint(context, {
    resource: secrets,
    help: secret.children.tls,
    flags,
    object: buildObject(secrets, {
      metadata: metadata(
        nameWithHash(name, flags, { data, kind: 'Secret', name, type: 'kubernetes.io/tls' }),
        explicitNamespace(context),
      ),
      data,
      type: 'kubernetes.io/tls',
    }),
  });
});

const dockerRegistry = command(
  secret.children['docker-registry'],
  function* (context, { args }, flags) {
    const name = nameFromArgs(args, 'create secret docker-registry');
    const data = { '.dockerconfigjson': encodeBase64(loginOf(context, flags)) };
    const type = 'kubernetes.io/dockerconfigjson';
    yield* createAndPrint(context, {
      resource: secrets,
      help: secret.children['docker-registry'],
      flags,
      object: buildObject(secrets, {
        metadata: metadata(
          nameWithHash(name, flags, { data, kind: 'Secret', name, type }),
          explicitNamespace(context),
        ),
        data,
        type,
      }),
    });
  },
);

interface Login {
  readonly 'from-file': readonly string[];
  readonly 'docker-server': string;
  readonly 'docker-username': string;
  readonly 'docker-password': string;
  readonly 'docker-email': string;
}

function loginOf(context: Context, flags: Login): string {
  const [file] = flags['from-file'];
  if (file !== undefined) {
    const path = file.slice(file.indexOf('=') + 1);
    const text = context.process.files.read(normalizePath(path, context.process.cwd));
    if (text === undefined) throw cmdError(`error reading ${path}: no such file or directory`);
    return text;
  }
  const [username, password] = [flags['docker-username'], flags['docker-password']];
  if (username === '' || password === '') {
    throw cmdError(
      'either --from-file or the combination of --docker-username, --docker-password and ' +
        '--docker-server is required',
    );
  }
  const email = flags['docker-email'];
  return JSON.stringify({
    auths: {
      [flags['docker-server']]: {
        username,
        password,
        ...(email === '' ? {} : { email }),
        auth: encodeBase64(`${username}:${password}`),
      },
    },
  });
}

export const createSecret = commandGroup(secret, [dockerRegistry, generic, tls]);
