/**
 * Handles upgrade requests: exec, attach and port-forward in every protocol that kubectl (since
 * 1.27) and the client libraries use, and watches and logs over WebSocket. Other upgrades are
 * ignored, and the request gets a normal response (RFC 9110, 7.8).
 */
import type { Server } from 'node:http';
import type { Duplex } from 'node:stream';
import { isTrue } from '../../k8s/apiserver/paths.ts';
import type { ApiRequest, ApiResponse } from '../../k8s/client/wire.ts';
import type { BridgeClient } from './api-link.ts';
import { encodeBody, headersOf } from './response-writer.ts';
import { validStatus } from './http-head.ts';
import type { Negotiation, UpgradeRequest } from './streams/negotiation.ts';
import { OneWayCall } from './streams/one-way.ts';
import { negotiateSpdy } from './streams/over-spdy.ts';
import { commandOverWebSocket, forwardOverWebSocket } from './streams/over-web-socket.ts';
import { UpgradedCall } from './streams/upgraded-call.ts';

/** Returns whether a request starts a bidirectional stream. */
export const isTwoWay = ({ path }: ApiRequest): boolean =>
  /\/pods\/[^/]+\/(?:exec|attach|portforward)$/.test(path);

/**
 * Sends the request, and upgrades the connection if a stream starts. Returns false if the request
 * needs a normal response.
 */
export function handleUpgrade(
  caller: BridgeClient,
  upgrade: UpgradeRequest,
  request: ApiRequest,
): boolean {
  const { message, socket } = upgrade;
  const protocol = message.headers.upgrade?.toLowerCase();
  const refused = (response: ApiResponse) => rejectUpgrade(socket, response);
  if (isTwoWay(request)) {
    const form = negotiate(protocol, upgrade, request);
    if (form === undefined) return false;
    socket.on('error', () => socket.destroy());
    if ('refusal' in form) refused(form.refusal);
    else
      begin(
        caller,
        upgrade,
        request,
        new UpgradedCall(request, {
          accept: form.accept,
          refuse: refused,
          onInput: createThrottle(socket),
          complete: (pod, line) => caller.link.complete?.(pod, line),
        }),
      );
    return true;
  }
  const isWatch =
    isTrue(request.query?.['watch']) || /^\/(?:api|apis\/[^/]+)\/[^/]+\/watch\//.test(request.path);
  const isLog = /\/pods\/[^/]+\/log$/.test(request.path);
  if (protocol !== 'websocket' || request.method !== 'GET' || !(isWatch || isLog)) return false;
  socket.on('error', () => socket.destroy());
  begin(caller, upgrade, request, new OneWayCall(upgrade, !isLog, refused));
  return true;
}

// oxlint-disable-next-line max-params -- a request, its connection, and its listener
function begin(
  caller: BridgeClient,
  { message, socket }: UpgradeRequest,
  request: ApiRequest,
  call: UpgradedCall | OneWayCall,
): void {
  const protocol = message.headers['sec-websocket-protocol'];
  const headers = { ...request.headers };
  if (protocol !== undefined) headers['sec-websocket-protocol'] = protocol;
  socket.once('close', () => call.call?.cancel());
  call.call = caller.call({ ...request, headers }, call);
}

function negotiate(
  protocol: string | undefined,
  upgrade: UpgradeRequest,
  request: ApiRequest,
): Negotiation | undefined {
  const isForward = request.path.endsWith('/portforward');
  if (protocol === 'spdy/3.1') return negotiateSpdy(upgrade, request, isForward);
  if (protocol !== 'websocket') return undefined;
  return isForward
    ? forwardOverWebSocket(upgrade, request)
    : commandOverWebSocket(upgrade, request);
}

/** The headers that are removed before the request is parsed again. */
const upgradeHeaders = /^(?:upgrade|connection|http2-settings)$/i;

/** Feeds the request to the server again, without its upgrade headers. */
export function handleWithoutUpgrade(
  server: Server,
  { message, socket, head }: UpgradeRequest,
): void {
  const { method, url, httpVersion, rawHeaders } = message;
  const lines = [`${method} ${url} HTTP/${httpVersion}`];
  for (let i = 0; i < rawHeaders.length; i += 2) {
    if (!upgradeHeaders.test(rawHeaders[i] ?? ''))
      lines.push(`${rawHeaders[i]}: ${rawHeaders[i + 1]}`);
  }
  const text = `${lines.join('\r\n')}\r\n\r\n`;
  socket.unshift(Buffer.concat([Buffer.from(text, 'latin1'), head]));
  server.emit('encrypted' in socket ? 'secureConnection' : 'connection', socket);
}

/** After this many bytes from the client, reading pauses briefly. */
const burstBytes = 1024 * 1024;
const pauseMs = 10;

function createThrottle(socket: Duplex): (bytes: number) => void {
  let sum = 0;
  const resume = () => {
    sum = 0;
    if (!socket.destroyed) socket.resume();
  };
  return (bytes) => {
    const isFull = sum <= burstBytes && sum + bytes > burstBytes;
    sum += bytes;
    if (!isFull) return;
    socket.pause();
    setTimeout(resume, pauseMs);
  };
}

/** Sends an error response on a connection that was not upgraded. */
export function rejectUpgrade(socket: Duplex, response: ApiResponse): void {
  const bytes = encodeBody(response);
  const headers = { ...headersOf(response), 'content-length': String(bytes.length) };
  const lines = Object.entries(headers).map(([name, value]) => `${name}: ${value}\r\n`);
  const status = validStatus(response.status);
  socket.write(`HTTP/1.1 ${status} ${status}\r\n${lines.join('')}`, 'latin1');
  socket.end(Buffer.concat([Buffer.from('connection: close\r\n\r\n'), bytes]));
}
