/** Small servers from popular Kubernetes books and courses. */
import type { Process, Program } from '../host/index.ts';
import { httpResponse } from '../host/net/http.ts';
import { defineImage } from './define-image.ts';
import { serveHttp } from './http-server.ts';
import { cpuCosts } from './cpu-costs.ts';

const MB = 1_000_000;
const hostname = (process: Process): string => process.env['HOSTNAME'] ?? 'localhost';

/**
 * The response of the "Kubernetes in Action" app to its nth request: a body, or status and body.
 */
type Responder = (pod: string, visits: number) => string | readonly [number, string];

const kubia = (answer: Responder): Program => ({
  name: 'node',
  onSigterm: 'default',
  start: (process) => {
    let visits = 0;
    process.print('Kubia server starting...\n');
    serveHttp(process, 8080, (_, { remote }) => {
      process.print(`Received request from ::ffff:${remote.ip}\n`);
      const response = answer(hostname(process), (visits += 1));
      const [status, text] = typeof response === 'string' ? ([200, response] as const) : response;
      return httpResponse(status, text);
    });
    return {};
  },
});

const version =
  (number: number): Responder =>
  (pod) =>
    `This is v${number} running in pod ${pod}\n`;
const hit: Responder = (pod) => `You've hit ${pod}\n`;

const kubiaImage = (name: string, answers: Readonly<Record<string, Responder>>) =>
  defineImage({
    repository: `luksa/${name}`,
    entrypoint: ['node', 'app.js'],
    sizeBytes: 250 * MB,
    layers: 10,
    userLand: 'debian-ps',
    memoryBytes: 20 * MB,
    cpu: cpuCosts.nodeJs,
    tags: Object.fromEntries(
      Object.entries(answers).map(([tag, answer]) => [
        tag,
        { programs: { '/usr/local/bin/node': kubia(answer) } },
      ]),
    ),
  });

export const kubiaServers = [
  kubiaImage('kubia', {
    latest: hit,
    v1: version(1),
    v2: version(2),
    v4: version(4),
    // The broken version, whose rollout a readiness probe should stop.
    v3: (pod, visits) =>
      visits < 5
        ? version(3)(pod, visits)
        : [500, `Some internal error has occurred! This is pod ${pod}\n`],
  }),
  kubiaImage('kubia-unhealthy', {
    latest: (pod, visits) =>
      visits <= 5 ? hit(pod, visits) : [500, "I'm not well. Please restart me!"],
  }),
];
