/** Downloads the learners' lesson sessions as one zip, for `kubarium lesson results`. */
import { strToU8, zipSync } from 'fflate';
import { type BoardRow, type LearnerDetails, sandboxKey } from '../../../lib/classroom.ts';
import { isObject } from '../../../lib/json.ts';
import { download } from '../../ui/download.ts';
import { askAsTeacher } from './teacher.ts';

/** Returns false if the server did not send everything. */
export async function downloadSessions(learners: readonly BoardRow[]): Promise<boolean> {
  const files: Record<string, Uint8Array> = {};
  for (const { id, name } of learners) {
    const details = await askAsTeacher<LearnerDetails>(`learners/${id}`);
    if ('problem' in details) return false;
    for (const key of details.value.sessions.filter((each) => each !== sandboxKey)) {
      const reply = await askAsTeacher(`learners/${id}/${key}`);
      if ('problem' in reply && reply.problem !== 'invalid') return false;
      if ('problem' in reply || !isObject(reply.value)) continue;
      const claimed = reply.value['result'];
      // The name on the board counts, whatever the file says.
      const session = { ...reply.value, result: { ...(isObject(claimed) && claimed), name } };
      const file = `${key}/${name.replace(/[^\p{L}\p{N}]+/gu, '-')}-${id}.json`;
      try {
        files[file] = strToU8(JSON.stringify(session));
      } catch {
        // It is nested too deeply to be a session.
      }
    }
  }
  download('kubarium-class.zip', new Uint8Array(zipSync(files)));
  return true;
}
