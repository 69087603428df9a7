import { expect, test } from 'vitest';
import { envFileLines } from './env-file.ts';

const read = (file: string): string[] =>
  envFileLines(file, ({ number, bytes }) => new Error(`${number}: ${bytes}`));

test.each([
  ['A=1\r\n\r\n # note\r\nB=2\nC=3\r', ['A=1', 'B=2', 'C=3']],
  ['A=1 \r\r\n', ['A=1 \r']],
  ['\ufeff\tA=1\n\ufeffB=2', ['A=1', '\ufeffB=2']],
  ['A=💡', ['A=💡']],
])('%j has the lines %j', (file, lines) => expect(read(file)).toEqual(lines));

test.each([
  ['\udcff\udcfeA\0', '1: [255 254 65 0]'],
  ['A=1\n#\udcc4\r\n', '2: [35 196]'],
])('%j is not valid UTF-8', (file, error) => expect(() => read(file)).toThrow(error));
