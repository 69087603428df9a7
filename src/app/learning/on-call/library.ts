/** Loads incidents. The bank's files are in this chunk, and a worker draws an incident from them. */
import { parseIncidentId } from '../../../lib/incident-name.ts';
import type { Incident } from '../../../worker/for-lessons.ts';
import { runTask } from '../../state/connection/run-task.ts';

const texts = import.meta.glob<string>('../../../../lessons/incidents/**/*.yaml', {
  query: '?raw',
  import: 'default',
  eager: true,
});
const files = Object.fromEntries(
  Object.entries(texts).map(([path, text]) => [path.replace('../../../../lessons/', ''), text]),
);

const opened = new Map<string, Promise<Incident>>();
/** One worker runs at a time, because a class's board may ask for many incidents at once. */
let queue: Promise<unknown> = Promise.resolve();

/** Loads the incident with this lesson id. Rejects if there is none. */
export async function loadIncident(id: string): Promise<Incident> {
  const known = opened.get(id);
  if (known !== undefined) return known;
  const name = parseIncidentId(id);
  if (name === undefined) throw new Error(`there is no incident "${id}"`);
  const incident = queue.then(() => runTask('openIncident', [files, name]));
  opened.set(id, incident);
  queue = incident.catch(() => opened.delete(id));
  return incident;
}
