import { expect, it } from 'vitest';
import { Files } from './files.ts';
import { largeFileText } from './large-files.ts';

it('keeps listings and sizes current after they were first asked for', () => {
  const files = new Files({ '/etc/shipped': 'text' });
  const state = () => [files.list('/etc'), files.writtenBytes(), files.writtenBytes('/etc/sub')];
  expect(state()).toEqual([['shipped'], 0, 0]);
  files.makeDirectory('/etc/sub');
  files.write('/etc/sub/a', '123');
  files.write('/etc/subway', '12345');
  expect(state()).toEqual([['shipped', 'sub', 'subway'], 8, 3]);
  files.write('/etc/sub/a', largeFileText(1e17));
  files.write('/etc/sub/a', '1');
  files.remove('/etc/shipped');
  expect(state()).toEqual([['sub', 'subway'], 6, 1]);
  files.remove('/etc/sub');
  expect(state()).toEqual([['subway'], 5, 0]);
});
