import { describe, expect, it } from 'vitest';
import { bytesOf } from '../kernel/bytes.ts';
import { parseSession, type SessionFile } from '../session/session-file.ts';
import { cleanPastedText } from './pasted-text.ts';
import { decodeTextFile } from './text-file.ts';

const wide = (text: string, isBig = false): Uint8Array =>
  Uint8Array.from(
    [...text].flatMap((letter) => {
      const code = letter.charCodeAt(0);
      return isBig ? [code >> 8, code & 0xff] : [code & 0xff, code >> 8];
    }),
  );

const read = (bytes: Uint8Array): string => {
  const text = decodeTextFile(bytes);
  return typeof text === 'string' ? text : `line ${text.line}`;
};

describe('reading a script', () => {
  const script = 'kubectl get pods\necho "你好"\n';

  it.each<[string, Uint8Array]>([
    ['with a byte order mark', bytesOf(`\ufeff${script}`)],
    ['with Windows line endings', bytesOf(script.replaceAll('\n', '\r\n'))],
    ['in UTF-16', wide(`\ufeff${script}`)],
    ['in big-endian UTF-16', wide(`\ufeff${script}`, true)],
    ['with non-breaking spaces', bytesOf(script.replaceAll(' ', '\u00a0'))],
    ['with ideographic spaces', bytesOf(script.replaceAll(' ', '\u3000'))],
    ['with invisible characters', bytesOf(script.replaceAll(' ', '\u200b \u2060'))],
    ['inside a code fence', bytesOf(`\n\`\`\`sh\n${script}\`\`\`\n`)],
  ])('%s', (_, bytes) => {
    expect(cleanPastedText(read(bytes))).toBe(script);
  });

  it('in GBK reports the first invalid line', () => {
    expect(read(Uint8Array.from([0x65, 0x0a, 0xc4, 0xe3, 0xba, 0xc3]))).toBe('line 2');
  });

  it('in UTF-16 without a byte order mark is refused, not misread', () => {
    expect([read(wide(script)), read(wide(script, true))]).toEqual(['line 1', 'line 1']);
  });

  it('keeps an ideographic space between Chinese words', () => {
    expect(cleanPastedText('echo "你好\u3000世界"')).toBe('echo "你好\u3000世界"');
  });
});

describe('reading a session', () => {
  const session = {
    ...{ format: 'kubarium-session', version: 1, world: 'default', seed: 1, epoch: 1, openAt: 1 },
    ...{ inputs: [{ at: 5, input: { type: 'line', terminal: 'console', text: 'a\u00a0,]' } }] },
    until: 9,
  };
  const text = JSON.stringify(session, undefined, 2);
  const opened = parseSession(text);

  it.each([
    ['with trailing commas', text.replace(/\n\}$/, ',\n}').replace(/\n {2}\]/, ',\n  ]')],
    ['inside a code fence', `\`\`\`json\n${text}\n\`\`\``],
    ['with a non-breaking space', text.replace('  "seed"', '\u00a0 "seed"')],
    ['whose version is a string', text.replace('"version": 1', '"version": "1"')],
  ])('%s opens with the same content', (_, edited) => {
    expect(edited).not.toBe(text);
    expect((opened as SessionFile).inputs).toEqual(session.inputs);
    expect(parseSession(edited)).toEqual(opened);
  });

  it('that is malformed reports the line and column', () => {
    expect(parseSession(text.replace('"seed": 1', '"seed": one'))).toMatchObject({
      error: 'damaged',
      detail:
        "invalid JSON at line 5, column 11: invalid character 'o' looking for beginning of value",
    });
  });
});
