/** Decodes the names in a zip that does not declare their encoding. */
import type { NameDecoder } from '../lib/import/zip.ts';
import { encodings, windowsEncodings } from '../lib/text/encodings.ts';
import { type ParsedArguments, textFlag, UsageError } from './command.ts';
import { languageFor } from './note-language.ts';
import { printable } from './terminal-text.ts';

/** Uses `--zip-encoding`. Without it, the language decides, and standard error says so once. */
export async function zipNameDecoder(args: ParsedArguments): Promise<NameDecoder> {
  const flag = textFlag(args, 'zip-encoding')?.toLowerCase().replace(/^gbk$/, 'gb18030');
  const wanted = flag ?? windowsEncodings(languageFor(textFlag(args, 'lang'), process.env)).zip;
  const encoding = encodings.find((each) => each === wanted);
  if (encoding === undefined)
    throw new UsageError(`--zip-encoding must be one of ${encodings.join(', ')}`);
  const { decodeAs } = await import('../lib/text/decode-as.ts');
  let isSettled = flag !== undefined;
  return (bytes) => {
    const name = decodeAs(bytes, encoding);
    if (!isSettled) {
      const others = encodings.filter((each) => each !== encoding).join(', ');
      process.stderr.write(
        `kubarium: a zip does not declare the encoding of its file names, so they are read as ${encoding}: ${printable(name)}\n` +
          `If that is garbled, add --zip-encoding with one of ${others}. Chinese Windows uses gb18030.\n`,
      );
    }
    isSettled = true;
    return name;
  };
}
