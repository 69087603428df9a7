/** The modules and globals that use the network. */
import { missingFunctions } from '../errors.ts';
import { isIP, isIPv4, isIPv6 } from './addresses.ts';
import { dns, dnsPromises } from './dns.ts';
import { Request, Response } from './fetch-messages.ts';
import { fetch } from './fetch.ts';
import { Headers } from './headers.ts';
import { http, https } from './http.ts';
import { webStreams } from './web-streams.ts';

export const networkModules: Readonly<Record<string, object>> = {
  http,
  https,
  dns,
  'dns/promises': dnsPromises,
  net: {
    isIP,
    isIPv4,
    isIPv6,
    ...missingFunctions('Raw TCP with net.', 'connect createConnection createServer Server Socket'),
  },
  'stream/web': webStreams,
};

export const networkGlobals: Readonly<Record<string, unknown>> = {
  fetch,
  Headers,
  Request,
  Response,
  ...webStreams,
};
