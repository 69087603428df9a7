import type { messages as english } from '../en/encodings.ts';

export const messages: typeof english = {
  encoding: '编码',
  names: {
    'utf-8': 'Unicode（UTF-8）',
    gb18030: '简体中文（GBK、GB18030）',
    big5: '繁体中文（Big5）',
    shift_jis: '日文（Shift JIS）',
    'euc-kr': '韩文（EUC-KR）',
    'windows-1252': '西欧（Windows-1252）',
    cp850: '西欧（DOS 850）',
    macintosh: '西欧（Mac）',
    'windows-1250': '中欧（Windows-1250）',
    cp852: '中欧（DOS 852）',
    'windows-1251': '西里尔文（Windows-1251）',
    cp866: '西里尔文（DOS 866）',
  },
  zipTitle: '核对文件名',
  aboutZip: '这个 zip 没有注明文件名的编码。如果下面是乱码，请换一种编码。',
  useNames: '使用这些文件名',
};
