const headings = 'Aliases|Examples|Available Commands|Options|Usage|Basic Commands \\(Beginner\\)';
const description = new RegExp(`^(?!Unknown help topic)[^]*?\\n\\n(?=(${headings}):\\n| +--as=)`);

/**
 * Replaces the prose in kubectl's help with markers. The sections, names, defaults, output formats
 * and usage lines remain, for comparison with the real kubectl. Other output is returned unchanged.
 */
export function helpFacts(text) {
  if (!/^Usage:\n {2}kubectl|^ +--as='':$/m.test(text)) return text;
  return text
    .replace(description, '<description>\n\n')
    .replace(
      /^Examples:\n {2}[^]*?\n\n(?=(Available Commands|Options|Usage):\n)/m,
      'Examples: <text>\n\n',
    )
    .replaceAll(
      /:\n((?:\t.*\n)+)\n/g,
      (_, usage) => `: <text>${/one of:?( \([a-z, -]+\))/i.exec(usage)?.[1] ?? ''}\n`,
    )
    .replaceAll(/^( {2}[a-z-]+ {2,})\S.*/gm, '$1<text>')
    .replaceAll(/^(Use "kubectl.*?") .*/gm, '$1 <text>');
}
