/** `kubarium exec`: runs a console command in a served world. */
import http, { type IncomingMessage } from 'node:http';
import https from 'node:https';
import { type ServerAccess, readAccess } from '../bridge/kubeconfig.ts';
import { execPath, type ExecBody, type ExecLine } from '../bridge/exec-path.ts';
import { UsageError, textFlag, type ParsedArguments } from '../command.ts';
import { usages } from '../usages.ts';
import { readStdin, describeSystemError } from '../files.ts';
import { shellLine } from '../../lib/shell-word.ts';

export async function run(args: ParsedArguments): Promise<number> {
  const command = [...args.positional, ...args.rest];
  const access = command.length === 0 ? undefined : await accessOf(args);
  if (access === undefined) throw new UsageError(`usage: kubarium ${usages.exec.usage}`);
  // A single argument is a shell line; several are a command and its arguments.
  const script = command.length === 1 ? (command[0] as string) : shellLine(command);
  const stdin = args.flags['i'] === true ? { stdin: await readStdin() } : {};
  const response = await post(access, { script, ...stdin });
  if (response.statusCode !== 200) throw new UsageError(await refusal(response), 1);
  return await follow(response);
}

/**
 * Returns the server and credentials from the flags or else the kubeconfig; undefined without a
 * server.
 */
async function accessOf(args: ParsedArguments): Promise<ServerAccess | undefined> {
  const server = textFlag(args, 'server');
  const token = textFlag(args, 'token');
  const given = textFlag(args, 'kubeconfig');
  const file = given ?? (process.env['KUBECONFIG'] || undefined);
  // A world served over plain HTTP needs only its address, which has the token.
  const isEnough = server !== undefined && given === undefined && !server.startsWith('https:');
  const known = file === undefined || isEnough ? undefined : await readAccess(file);
  const address = server ?? known?.server;
  if (address === undefined) return undefined;
  return { ...known, server: address, ...(token === undefined ? {} : { token }) };
}

function addressOf(server: string): URL {
  try {
    return new URL(server.replace(/\/$/, '') + execPath);
  } catch {
    throw new UsageError(
      `--server must be an address such as http://127.0.0.1:6443, not ${server}`,
    );
  }
}

async function post(
  { server, ca, pair, token }: ServerAccess,
  body: ExecBody,
): Promise<IncomingMessage> {
  const url = addressOf(server);
  const isTls = url.protocol === 'https:';
  const authHeader = token === undefined ? {} : { authorization: `Bearer ${token}` };
  const options = {
    method: 'POST',
    headers: { 'content-type': 'application/json', ...authHeader },
    ...(isTls && ca !== undefined ? { ca } : {}),
    ...(isTls && pair !== undefined ? pair : {}),
  };
  return await new Promise((resolve, reject) => {
    const request = (isTls ? https : http).request(url, options, resolve);
    request.on('error', (problem) => {
      const isUntrusted = /CERT/.test((problem as NodeJS.ErrnoException).code ?? '');
      const hint = isUntrusted ? '; pass --kubeconfig FILE to trust its certificate' : '';
      reject(
        new UsageError(`cannot reach ${url.origin}: ${describeSystemError(problem)}${hint}`, 1),
      );
    });
    request.end(JSON.stringify(body));
  });
}

async function refusal(response: IncomingMessage): Promise<string> {
  let text = '';
  for await (const chunk of response.setEncoding('utf8')) text += String(chunk);
  return `the server rejected the request: ${response.statusCode} ${messageOf(text)}`;
}

/** Returns the message of a Status, or else the text itself. */
function messageOf(text: string): string {
  try {
    return String((JSON.parse(text) as { message?: unknown }).message ?? text.trim());
  } catch {
    return text.trim();
  }
}

async function follow(response: IncomingMessage): Promise<number> {
  let pending = '';
  for await (const chunk of response.setEncoding('utf8')) {
    const lines = (pending + String(chunk)).split('\n');
    pending = lines.pop() ?? '';
    for (const text of lines) {
      const line = JSON.parse(text) as ExecLine;
      if ('code' in line) return line.code;
      process[line.stream].write(line.text);
    }
  }
  throw new UsageError('the server closed the connection before the command finished', 1);
}
