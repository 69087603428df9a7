import { expect, it } from 'vitest';
import { textOf } from '../kernel/bytes.ts';
import { windowsScriptsOf } from './file-import.ts';

it.each([
  ['run.sh', '#!/bin/sh\r\necho hi\r\n', true],
  ['RUN.SH', 'echo hi\r\n', true],
  ['entrypoint', '#!/usr/bin/env bash\r\n', true],
  ['entrypoint', '\ufeff#!/bin/sh\n', true],
  ['little-endian.sh', textOf(Uint8Array.of(0xff, 0xfe, 0x23, 0)), true],
  ['big-endian.sh', textOf(Uint8Array.of(0xfe, 0xff, 0, 0x23)), true],
  ['run.sh', '#!/bin/sh\nprintf "a\r\n"\n', false],
  ['web.yaml', 'kind: Pod\r\n', false],
])('finds out whether %s (%j) is a script in a Windows format', (path, text, expected) => {
  expect(windowsScriptsOf([{ path, text }])).toEqual(expected ? [path] : []);
});
