/** The modules `http` and `https`. */
import type { Callback } from '../errors.ts';
import { ClientRequest } from './client-request.ts';
import { methods, statusCodes } from './http-constants.ts';
import { IncomingMessage } from './incoming-message.ts';
import { OutgoingMessage, validateHeaderName, validateHeaderValue } from './outgoing-message.ts';
import { Agent, requestOptions } from './request-options.ts';
import { ServerResponse } from './server-response.ts';
import { SecureServer, Server, type ServerOptions } from './server.ts';

function createModule(protocol: string, ServerClass: typeof Server): object {
  const createServer = (options?: ServerOptions | Callback, handler?: Callback): Server =>
    new ServerClass(options, handler);
  const request = (...args: unknown[]): ClientRequest => {
    const onResponse = typeof args.at(-1) === 'function' ? (args.pop() as Callback) : undefined;
    const sent = new ClientRequest(requestOptions(args, protocol, exported.globalAgent));
    return onResponse ? sent.once('response', onResponse) : sent;
  };
  const exported = {
    // Older programs call `http.Server(app)` without `new`.
    Server: new Proxy(ServerClass, { apply: (_class, _this, args: []) => createServer(...args) }),
    Agent,
    globalAgent: new Agent(),
    createServer,
    request,
    get: (...args: unknown[]): ClientRequest => request(...args).end(),
  };
  return exported;
}

export const https = createModule('https:', SecureServer);

export const http = Object.assign(createModule('http:', Server), {
  METHODS: methods,
  STATUS_CODES: statusCodes,
  ClientRequest,
  IncomingMessage,
  OutgoingMessage,
  ServerResponse,
  validateHeaderName,
  validateHeaderValue,
});
