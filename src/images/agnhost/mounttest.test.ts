import { expect, it } from 'vitest';
import type { Process } from '../../host/index.ts';
import { mounttest } from './mounttest.ts';

it.each([
  ['--file_mode=/d', 0, 'mode of file "/d": dtrwxrwxrwx\n'],
  ['--file_perm=/d', 0, 'perms of file "/d": -rwxrwxrwx\n'],
  ['--file_owner=/d', 0, 'owner UID of "/d": 0\nowner GID of "/d": 7\n'],
  ['--new_file_0644=/f', 1, 'error writing new file "/f": open /f: read-only file system\n'],
])('mounttest %s exits with %i', (flag, code, expected) => {
  let output = '';
  const process = {
    args: ['agnhost', 'mounttest', flag],
    site: { now: 0 },
    files: { stat: () => ({ type: 'directory', mode: 0o1777, group: 7 }), write: () => 'EROFS' },
    print: (text: string) => (output += text),
  } as unknown as Process;
  const result = 'main' in mounttest && mounttest.main?.(process).next().value;
  expect([result, output]).toEqual([code, expected]);
});
