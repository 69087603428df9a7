/** Reads files that the user imports or drops on the page. */
import { cleanPastedText, type SessionFile } from '../../worker/protocol.ts';
import { checkSession, isRefusal } from './check.ts';
import { i18n } from '../words/index.svelte.ts';
import { refusalText } from '../words/refusals.ts';
import { world } from '../state/world.svelte.ts';

/** The size limit. A session file is a few kilobytes; manifests can be larger. */
const FILE_MAX = 32 * 1024 * 1024;

/**
 * Opens a session file.
 * @param asManifest called instead if the file is a Kubernetes object.
 */
export async function readSession(file: File, asManifest?: (text: string) => void): Promise<void> {
  const text = await readFileText(file);
  if (text === undefined) return;
  if (asManifest !== undefined && /"apiVersion"\s*:/.test(text.slice(0, 10_000))) {
    return asManifest(cleanPastedText(text));
  }
  const { parseLenientJson: savedJson } = await import('../../worker/saved.ts');
  const found = savedJson(text);
  const session =
    'value' in found
      ? checkSession(found.value)
      : { error: 'damaged' as const, detail: found.problem, place: found };
  if (!isRefusal(session)) return openSession(session);
  world.notify(refusalText(session, 'file'), 'bad');
}

async function openSession(session: SessionFile): Promise<void> {
  world.notice = undefined;
  if (!(await world.openSession(session))) return;
  // A notice about differences from the saved session takes priority.
  world.notice ??= { text: i18n.current.sessionImported, kind: 'good' };
  if ('result' in session)
    await (await import('../progress/certificate.ts')).verifyCertificate(session);
}

/** Reads a manifest or a script that was dropped on the page. */
export async function readManifest(file: File, opened: (text: string) => void): Promise<void> {
  const text = await readFileText(file);
  if (text !== undefined) opened(cleanPastedText(text));
}

/**
 * Returns a file's text in any Unicode encoding. On failure, shows a notice and returns undefined.
 */
export async function readFileText(file: File): Promise<string | undefined> {
  if (file.size > FILE_MAX) {
    world.notify(
      i18n.current.tooLarge(`${file.name}, ${Math.ceil(file.size / 1024 / 1024)} MB`),
      'bad',
    );
    return undefined;
  }
  const { decodeTextFile: savedText } = await import('../../worker/saved.ts');
  const text = savedText(new Uint8Array(await file.arrayBuffer()));
  if (typeof text === 'string') return text;
  world.notify(i18n.current.fileNoUnicode(text.line), 'bad');
  return undefined;
}
