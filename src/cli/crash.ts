/** Reports a crash of the simulation itself. */
import { writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { errorDetails } from '../lib/error-details.ts';
import type { SessionFile } from '../session/session-file.ts';
import { leaveOutFiles } from '../session/sharing/leave-out-files.ts';
import { descriptions } from './descriptions.ts';

/** The exit code after a crash (EX_SOFTWARE of sysexits.h). */
const crashCode = 70;

/** Prints the error, saves the session that reproduces it, and returns the exit code. */
export async function reportCrash(problem: unknown, session: SessionFile): Promise<number> {
  const file = path.join(tmpdir(), `kubarium-crash-${process.pid}.json`);
  const text = errorDetails(problem);
  process.stderr.write(`kubarium: the simulation crashed; this is a bug in Kubarium\n${text}\n`);
  const { document } = leaveOutFiles(session, {}, descriptions);
  await writeFile(file, `${JSON.stringify({ ...document, crash: text })}\n`, { mode: 0o600 });
  process.stderr.write(`the session is saved in ${file}: please attach it to a bug report\n`);
  return crashCode;
}
