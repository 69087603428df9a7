/** Files that come from outside. */
import { asMeant, type SessionFile } from '../../worker/protocol.ts';
import { checkSession, isRefusal } from './check.ts';
import { words } from '../words/index.svelte.ts';
import { refusalText } from '../words/refusals.ts';
import { world } from '../state/world.svelte.ts';

/** A session file is a few kilobytes; the editor and the world take somewhat more. */
const FILE_MAX = 32 * 1024 * 1024;

/** @param asManifest gets what is no session, but an object of Kubernetes. */
export async function readSession(file: File, asManifest?: (text: string) => void): Promise<void> {
  const text = await textOf(file);
  if (text === undefined) return;
  if (asManifest !== undefined && /"apiVersion"\s*:/.test(text.slice(0, 10_000))) {
    return asManifest(asMeant(text));
  }
  const { savedJson } = await import('../../worker/saved.ts');
  const found = savedJson(text);
  const session =
    'value' in found
      ? checkSession(found.value)
      : { error: 'damaged' as const, detail: found.problem, place: found };
  if (!isRefusal(session)) return openSession(session);
  world.say(refusalText(session, 'file'), 'bad');
}

async function openSession(session: SessionFile): Promise<void> {
  world.notice = undefined;
  if (!(await world.openSession(session))) return;
  // What differs from how it was saved matters more.
  world.notice ??= { text: words.now.sessionImported, kind: 'good' };
  if ('result' in session) await (await import('../progress/certificate.ts')).verify(session);
}

/** A manifest or a script that was dropped on the page. */
export async function readManifest(file: File, opened: (text: string) => void): Promise<void> {
  const text = await textOf(file);
  if (text !== undefined) opened(asMeant(text));
}

/** What a file says, however it was saved; undefined when the reader has been told why not. */
export async function textOf(file: File): Promise<string | undefined> {
  if (file.size > FILE_MAX) {
    world.say(words.now.tooLarge(`${file.name}, ${Math.ceil(file.size / 1024 / 1024)} MB`), 'bad');
    return undefined;
  }
  const { savedText } = await import('../../worker/saved.ts');
  const text = savedText(new Uint8Array(await file.arrayBuffer()));
  if (typeof text === 'string') return text;
  world.say(words.now.fileNoUnicode(text.line), 'bad');
  return undefined;
}
