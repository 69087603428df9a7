/** kuard's work queues, which are kept in memory. */
import { reportChange } from '../../host/processes/command-tracer.ts';
import type { Process } from '../../host/index.ts';
import { httpResponse } from '../../host/net/http.ts';
import { formatMicroTime } from '../../kernel/calendar.ts';
import type { JsonObject } from '../../lib/json.ts';
import { type Feature, json, plainText, table } from './feature.ts';

interface Queue {
  readonly messages: JsonObject[];
  dequeued: number;
  drained: number;
}

const maxDepth = 10_000;

export function memq({ site }: Process): Feature {
  const queues = new Map<string, Queue>();
  const stats = () =>
    [...queues].map(([name, { messages, dequeued, drained }]) => {
      const depth = messages.length;
      return { name, depth, enqueued: depth + dequeued + drained, dequeued, drained };
    });
  return {
    title: 'MemQ Server',
    base: '/memq/server',
    api(route, { body }) {
      if (route === 'GET /stats') return json({ kind: 'stats', queues: stats() });
      const [, method, name = '', verb = ''] =
        /^(\w+) \/queues\/([^/]+)(\/\w+)?$/.exec(route) ?? [];
      if (!/^(PUT|DELETE|POST\/(enqueue|dequeue|drain))$/.test(`${method}${verb}`))
        return undefined;
      const queue = queues.get(name);
      if ((method === 'PUT') !== (queue === undefined))
        return plainText(400, queue ? 'already exists\n' : 'does not exist\n');
      reportChange();
      if (queue === undefined) queues.set(name, { messages: [], dequeued: 0, drained: 0 });
      else if (method === 'DELETE') queues.delete(name);
      else if (verb === '/drain') queue.drained += queue.messages.splice(0).length;
      else if (verb === '/dequeue') {
        const message = queue.messages.shift();
        if (message === undefined) return httpResponse(204, '');
        queue.dequeued += 1;
        return json(message);
      } else {
        if (queue.messages.length >= maxDepth)
          return plainText(400, `the queue has reached Kubarium's limit of ${maxDepth} messages\n`);
        const id = site.randomFor('id', 'kuard message').uuid().replaceAll('-', '');
        const message = {
          kind: 'message',
          id,
          body,
          creationTimestamp: formatMicroTime(site.clock),
        };
        queue.messages.push(message);
        return json(message);
      }
      return httpResponse(200, '');
    },
    page: (_, render) =>
      render(
        table([
          ['Name', 'Depth', 'Enqueued', 'Dequeued', 'Drained'],
          ...stats().map((one) => Object.values(one)),
        ]),
      ),
  };
}
