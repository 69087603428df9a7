/** `cfssljson`: writes the PEM texts in cfssl's output to files. */
import { errnoMessage } from '../../host/files/errno.ts';
import { normalizePath } from '../../host/index.ts';
import { type CfsslCommand, CfsslError, objectOf, parseObject, readFile } from './invocation.ts';

const outputs = [
  { field: 'cert', suffix: '.pem', mode: 0o644 },
  { field: 'key', suffix: '-key.pem', mode: 0o600 },
  { field: 'csr', suffix: '.csr', mode: 0o644 },
] as const;

export const cfssljson: CfsslCommand = {
  flags: 'bare f= stdout',
  *run(process, words) {
    const input = parseObject(
      yield* readFile(process, words.value('f') ?? '-'),
      'Failed to parse input: ',
    );
    if (!words.has('bare') && input['success'] !== true) throw new CfsslError('Request failed:');
    const result = words.has('bare') ? input : objectOf(input['result']);
    for (const { field, suffix, mode } of outputs) {
      const [text, path] = [result[field], (words.operands[0] ?? 'cert') + suffix];
      if (typeof text !== 'string') continue;
      if (words.has('stdout')) {
        process.print(`${text}\n`);
        continue;
      }
      const error = process.files.write(normalizePath(path, process.cwd), text, mode);
      if (error !== undefined)
        throw new CfsslError(`open ${path}: ${errnoMessage(error).toLowerCase()}`);
    }
  },
};
