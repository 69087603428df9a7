import { mount, unmount } from 'svelte';
import type { NameDecoder } from '../../../lib/import/zip.ts';
import ZipNamesDialog from './ZipNamesDialog.svelte';

/** Asks in a dialog how a zip's names are to be read. */
export function askForEncoding(names: readonly Uint8Array[]): Promise<NameDecoder> {
  return new Promise((resolve) => {
    const onclose = (decodeName: NameDecoder): void =>
      void unmount(shown).then(() => resolve(decodeName));
    const shown = mount(ZipNamesDialog, { target: document.body, props: { names, onclose } });
  });
}
