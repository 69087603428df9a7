/**
 * `login` and `logout`.
 *
 * Simplified (Docker): `login` asks in the terminal instead of opening a browser, and shows the
 * password while you type it.
 */
import { type Process, take } from '../../../host/index.ts';
import { sendRequest } from '../../../host/runtime/distribution/client.ts';
import {
  type Credentials,
  basicToken,
  domainOfServer,
} from '../../../host/runtime/distribution/credentials.ts';
import { addAccount, isAvailableAccount } from '../../../host/runtime/distribution/hub.ts';
import { RegistryError } from '../../../host/runtime/distribution/registry-error.ts';
import type { Coroutine } from '../../../kernel/index.ts';
import { readInput } from '../../../shell/command.ts';
import { type CommandContext, type DockerCommand, clientError } from '../command.ts';
import { EngineError } from '../engine/errors.ts';
import { authFilePath, replaceAuths, storedCredentials } from './auth-file.ts';
import { connectToRegistry, describeFailure, podmanRegistryFlags } from './connect.ts';
import { requireHub } from './push.ts';

const hubServer = 'https://index.docker.io/v1/';
const passwordWarning =
  'kubarium: Do not type a real password. Your input is stored in the session and in its links.\n';
const hubNote = 'The simulated Docker Hub accepts any user name with any password.\n';

/** Prints a prompt and reads one line. */
export function* ask(process: Process, prompt: string): Coroutine<string> {
  process.print(prompt);
  const [line = '', rest = ''] = ((yield* take(process.stdin)) ?? '').split(/\n(.*)/s);
  if (rest !== '') process.stdin.putBack(rest);
  return line.trim();
}

function* readCredentials({ process, flavor, flags }: CommandContext): Coroutine<Credentials> {
  let [username = '', password = ''] = [flags.value('username')?.trim(), flags.value('password')];
  if (flags.has('password-stdin')) {
    if (flags.has('password'))
      throw clientError(
        flavor,
        'conflicting options: cannot specify both --password and --password-stdin',
        "Can't specify both --password-stdin and --password",
      );
    if (username === '')
      throw clientError(
        flavor,
        'the --password-stdin option requires --username to be set',
        'Must provide --username with --password-stdin',
      );
    password = (yield* readInput(process)).replace(/\r?\n$/, '');
  } else if (password !== '' && flavor === 'docker')
    process.printError(
      'WARNING! Using --password via the CLI is insecure. Use --password-stdin.\n',
    );
  if (username === '') username = yield* ask(process, 'Username: ');
  if (username === '')
    throw clientError(flavor, 'Error: Non-null Username Required', 'username is empty');
  if (password === '' && !flags.has('password-stdin')) password = yield* ask(process, 'Password: ');
  if (password === '') throw clientError(flavor, 'Error: Password Required', 'password is empty');
  return { username, password };
}

function* authenticate(
  context: CommandContext,
  domain: string,
  credentials: Credentials,
): Coroutine {
  const { machine } = context.process;
  const invalid = `logging into "${domain}": invalid username/password`;
  try {
    const connection = yield* connectToRegistry(context, domain, credentials);
    if (connection.isLocal) {
      yield* sendRequest(connection, { method: 'GET', path: '/' }, [200]);
      return;
    }
  } catch (error) {
    if (!(error instanceof RegistryError)) throw error;
    if (error.kind !== 'request')
      throw new EngineError(
        `login attempt to ${error.url} failed with status: ${error.message}`,
        invalid,
      );
    const [docker, podman] = describeFailure(error);
    throw new EngineError(docker, `authenticating creds for "${domain}": ${podman}`);
  }
  requireHub(domain, 'a login to');
  const name = credentials.username.toLowerCase();
  if (isAvailableAccount(machine, name)) return addAccount(machine, name);
  const advice =
    '\nkubarium: Choose a name of 2 to 30 letters and digits that owns no built-in image, such as jane.';
  throw new EngineError(
    `Get "https://registry-1.docker.io/v2/": unauthorized: incorrect username or password${advice}`,
    invalid + advice,
  );
}

function* login(context: CommandContext): Coroutine {
  const { process, flavor, flags, args } = context;
  const domain = domainOfServer(args[0] || 'docker.io');
  const success = flavor === 'docker' ? 'Login Succeeded\n' : 'Login Succeeded!\n';
  const isGiven = ['username', 'password', 'password-stdin'].some((name) => flags.has(name));
  const stored =
    isGiven && !flags.has('get-login') ? undefined : storedCredentials(context, domain);
  if (flags.has('get-login')) {
    if (stored === undefined) throw clientError(flavor, `not logged into ${domain}`);
    return process.print(`${stored.username}\n`);
  }
  if (stored !== undefined) {
    const isDocker = flavor === 'docker';
    process.printError(
      `Authenticating with existing credentials${isDocker ? `... [Username: ${stored.username}]` : ` for ${domain}`}\n`,
    );
    yield* authenticate(context, domain, stored);
    return process.print(
      isDocker ? success : `Existing credentials are valid. Already logged in to ${domain}\n`,
    );
  }
  process.printError(passwordWarning + (domain === 'docker.io' ? `kubarium: ${hubNote}` : ''));
  const credentials = yield* readCredentials(context);
  yield* authenticate(context, domain, credentials);
  const server = flavor === 'docker' && domain === 'docker.io' ? hubServer : domain;
  const hadEntry = replaceAuths(context, domain, { [server]: { auth: basicToken(credentials) } });
  if (flavor === 'docker' && !hadEntry)
    process.printError(
      `\nWARNING! Your credentials are stored unencrypted in '${authFilePath(context)}'.\n` +
        'Configure a credential helper to remove this warning. See\nhttps://docs.docker.com/go/credential-store/\n\n',
    );
  process.print(success);
}

function logout(context: CommandContext): void {
  const { process, flavor, flags, args } = context;
  const domain = flags.has('all') ? undefined : domainOfServer(args[0] || 'docker.io');
  const hadEntry = replaceAuths(context, domain, {});
  if (flavor === 'docker')
    return process.print(
      `Removing login credentials for ${domain === 'docker.io' ? hubServer : domain}\n`,
    );
  if (!hadEntry && domain !== undefined) throw clientError(flavor, `not logged into ${domain}`);
  process.print(`Removed login credentials for ${domain ?? 'all registries'}\n`);
}

export const loginCommands: readonly DockerCommand[] = [
  {
    names: ['login'],
    usage: '[OPTIONS] [SERVER]',
    summary: 'Store your credentials for a registry',
    flags: {
      'u,username=string': 'Username',
      'p,password=string': 'Password. Do not use a real one: it is stored in the session',
      'password-stdin': 'Read the password from standard input',
    },
    podmanFlags: {
      ...podmanRegistryFlags,
      'get-login': 'Return the current login user for the registry',
    },
    notSimulated: 'cert-dir secret v,verbose',
    argumentCount: [0, 1],
    run: login,
  },
  {
    names: ['logout'],
    usage: '[SERVER]',
    summary: 'Delete your stored credentials for a registry',
    podmanFlags: {
      'a,all': 'Remove the credentials for all registries',
      'authfile=string': 'Path of the authentication file',
    },
    argumentCount: [0, 1],
    run: logout,
  },
];
