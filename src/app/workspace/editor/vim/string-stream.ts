/** The reader with which the engine parses an ex command. */
export class StringStream {
  pos = 0;
  readonly #text: string;

  constructor(text: string) {
    this.#text = text;
  }

  readonly eol = (): boolean => this.pos >= this.#text.length;
  readonly next = (): string | undefined => this.#text[this.pos++];
  readonly backUp = (count: number): void => void (this.pos -= count);
  readonly eat = (text: string): boolean => this.match(text) !== undefined;
  readonly eatSpace = (): boolean => this.match(/\s+/) !== undefined;

  eatWhile(character: string): void {
    while (this.#text[this.pos] === character) this.pos += 1;
  }

  match(pattern: string | RegExp, consumes = true): string[] | undefined {
    const rest = this.#text.slice(this.pos);
    const found: [string] | RegExpExecArray | null =
      typeof pattern === 'string' ? [pattern] : pattern.exec(rest);
    if (found === null || !rest.startsWith(found[0])) return undefined;
    if (consumes) this.pos += found[0].length;
    return found;
  }
}
