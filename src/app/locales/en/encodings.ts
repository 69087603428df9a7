/** The choice of an encoding, for a file or a zip that declares none. */
import type { Encoding } from '../../../lib/text/encodings.ts';

export const messages = {
  encoding: 'Encoding',
  names: {
    'utf-8': 'Unicode (UTF-8)',
    gb18030: 'Chinese (GBK, GB18030)',
    big5: 'Traditional Chinese (Big5)',
    shift_jis: 'Japanese (Shift JIS)',
    'euc-kr': 'Korean (EUC-KR)',
    'windows-1252': 'Western European (Windows-1252)',
    cp850: 'Western European (DOS 850)',
    macintosh: 'Western European (Mac)',
    'windows-1250': 'Central European (Windows-1250)',
    cp852: 'Central European (DOS 852)',
    'windows-1251': 'Cyrillic (Windows-1251)',
    cp866: 'Cyrillic (DOS 866)',
  } satisfies Record<Encoding, string>,
  zipTitle: 'Check the file names',
  aboutZip:
    'The zip does not declare the encoding of its file names. If they look wrong, choose another.',
  useNames: 'Use these names',
};
