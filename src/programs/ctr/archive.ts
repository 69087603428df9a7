/**
 * `ctr images export` and `import`.
 *
 * Simplified (Container images): An archive from `ctr images export` has only the index that names
 * its images, and no layers. `ctr images import` reads only such archives.
 */
import { normalizePath } from '../../host/index.ts';
import { bytesOf, textOf } from '../../kernel/bytes.ts';
import type { Coroutine } from '../../kernel/index.ts';
import { type TarEntry, readTar, writeTar } from '../../lib/tar-archive.ts';
import { readInput } from '../../shell/command.ts';
import { errnoMessage } from '../../shell/streams.ts';
import { type CtrCall, CtrError } from './call.ts';
import { getImage, indexType, isLocal, savedText, storeImage } from './images.ts';

const nameAnnotation = 'io.containerd.image.name';

export function exportImages(call: CtrCall): string {
  const { process, words } = call;
  const [path, ...names] = words.operands;
  if (path === undefined || names.length === 0)
    throw new CtrError('please provide both an output filename and an image reference to export');
  const manifests = names.map((name) => ({
    mediaType: indexType,
    digest: getImage(call, name).digest,
    annotations: { [nameAnnotation]: name },
  }));
  const file = (name: string, content: object): TarEntry => ({
    name,
    type: 'file',
    mode: 0o644,
    text: JSON.stringify(content),
    time: 0,
  });
  const archive = textOf(
    writeTar([
      file('index.json', { schemaVersion: 2, mediaType: indexType, manifests }),
      file('oci-layout', { imageLayoutVersion: '1.0.0' }),
    ]),
  );
  if (path === '-') return archive;
  const error = process.files.write(normalizePath(path, process.cwd), archive);
  if (error !== undefined) throw new CtrError(`open ${path}: ${errnoMessage(error).toLowerCase()}`);
  return '';
}

export function* importImages(call: CtrCall): Coroutine<string> {
  const { process, runtime, words } = call;
  const [path = ''] = words.operands;
  const text =
    path === '-' ? yield* readInput(process) : process.files.read(normalizePath(path, process.cwd));
  if (text === undefined) throw new CtrError(`open ${path}: no such file or directory`);
  const entries = text === '' ? [] : readTar(bytesOf(text));
  if (entries === undefined) throw new CtrError('archive/tar: invalid tar header');
  const index = entries.find(({ name }) => name === 'index.json');
  if (index === undefined) throw new CtrError('unrecognized image format');
  const listed = index.text.matchAll(/"digest":"([^"]+)","annotations":\{"[^"]+":"([^"]+)"/g);
  const reports = [...listed].map(([, digest, name = '']) => {
    const image = runtime.registry.images.find((one) => one.digest === digest);
    if (image === undefined) throw new CtrError(`Kubarium does not have this image: "${name}"`);
    storeImage(call, name, image);
    return isLocal(call) ? `unpacking ${name} (${digest})...done\n` : savedText(name, image);
  });
  if (reports.length === 0)
    throw new CtrError('archives of other programs are not simulated in Kubarium');
  return reports.join('');
}
