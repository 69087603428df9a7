/** Handles requests to `execPath` by running their script in the served world. */
import type { IncomingMessage, ServerResponse } from 'node:http';
import type { ScriptRunner } from '../script-runner.ts';
import type { ExtraPathHandler } from './bridge.ts';
import { isAdmin } from './authenticator.ts';
import { sendResponse } from './response-writer.ts';
import { readBytes } from './request.ts';
import { failureResponse, RequestError } from './status.ts';

import { type ExecBody, type ExecLine, execPath } from './exec-path.ts';

export const execPaths =
  (scripts: ScriptRunner): ExtraPathHandler =>
  (message, out, credential) => {
    if (message.url !== execPath) return false;
    // Console commands run as the console's user, the administrator.
    if (!isAdmin(credential)) throw new RequestError(failureResponse(403, 'Forbidden', onlyAdmin));
    void run(scripts, message, out);
    return true;
  };

const onlyAdmin = "the console is the cluster administrator's";

async function run(
  scripts: ScriptRunner,
  message: IncomingMessage,
  out: ServerResponse,
): Promise<void> {
  try {
    const { script, stdin } = readExec(message, await readBytes(message));
    if (out.destroyed) return;
    out.writeHead(200, { 'content-type': 'application/x-ndjson' });
    out.flushHeaders();
    const writeLine = (line: ExecLine) => out.destroyed || out.write(`${JSON.stringify(line)}\n`);
    const running = scripts.start(script, stdin, {
      printed: (stream, text) => writeLine({ stream, text }),
      ended: (code) => {
        writeLine({ code });
        out.end();
      },
    });
    out.once('close', () => running.interrupt());
  } catch (problem) {
    if (!(problem instanceof RequestError)) return void out.destroy();
    sendResponse(out, problem.response);
  }
}

function readExec({ method, headers }: IncomingMessage, bytes: Buffer): ExecBody {
  if (method !== 'POST')
    throw new RequestError(failureResponse(405, 'MethodNotAllowed', 'POST it'));
  // Browsers cannot send this type across origins without a CORS preflight.
  if (headers['content-type'] !== 'application/json') {
    throw new RequestError(
      failureResponse(415, 'UnsupportedMediaType', 'the body must be application/json'),
    );
  }
  const body = parsed(bytes.toString('utf8'));
  const { script, stdin } = body;
  if (typeof script !== 'string' || !['string', 'undefined'].includes(typeof stdin)) {
    throw new RequestError(
      failureResponse(400, 'BadRequest', 'the body must be {"script": TEXT, "stdin"?: TEXT}'),
    );
  }
  return { script, ...(stdin === undefined ? {} : { stdin: stdin as string }) };
}

function parsed(text: string): Record<string, unknown> {
  try {
    const value: unknown = JSON.parse(text);
    return typeof value === 'object' && value !== null ? { ...value } : {};
  } catch {
    return {};
  }
}
