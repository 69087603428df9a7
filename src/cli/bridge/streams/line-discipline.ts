/**
 * A terminal's line discipline (Linux n_tty, cooked mode). Real clients send keys and show only the
 * echo, but simulated terminals take whole lines. This class echoes and edits the keys, and
 * converts line endings in output to CRLF.
 */
export class LineDiscipline {
  private readonly enter: (text: string) => void;
  private readonly echo: (text: string) => void;
  private line: string[] = [];
  private escape = '';

  /**
   * @param enter receives lines, `\x03` and `\x04` (end of file).
   * @param echo receives the text to show.
   */
  constructor(enter: (text: string) => void, echo: (text: string) => void) {
    this.enter = enter;
    this.echo = echo;
  }

  /** Handles key presses. */
  handleInput(text: string): void {
    for (const key of text) this.key(key);
  }

  /** Converts line endings in output to CRLF. */
  static translateOutput(text: string): string {
    return text.replaceAll(/\r?\n/g, '\r\n');
  }

  private key(key: string): void {
    // Ignore escape sequences such as cursor keys.
    if (this.escape !== '' || key === '\x1b') {
      this.escape += key;
      if (/^\x1b(?:[^[O]|[[O][^A-Za-z~]*[A-Za-z~])/.test(this.escape)) this.escape = '';
      return;
    }
    const control = controls[key];
    if (control !== undefined) return control(this);
    if (key < ' ') return;
    this.line.push(key);
    this.echo(key);
  }

  /** Handles Enter. */
  finish(): void {
    this.echo('\r\n');
    this.flush('\n');
  }

  flush(end: string): void {
    const text = this.line.join('') + end;
    this.line = [];
    this.enter(text);
  }

  interrupt(): void {
    this.line = [];
    this.echo('^C\r\n');
    this.enter('\x03');
  }

  endOfFile(): void {
    if (this.line.length > 0) this.flush('');
    else this.enter('\x04');
  }

  /** Erases the last `count(line)` characters. */
  erase(count: (line: readonly string[]) => number): void {
    for (let left = Math.min(count(this.line), this.line.length); left > 0; left--) {
      this.line.pop();
      this.echo('\b \b');
    }
  }
}

const one = () => 1;
const all = (line: readonly string[]) => line.length;
const word = (line: readonly string[]) => /\S*\s*$/.exec(line.join(''))?.[0].length ?? 0;

const controls: Readonly<Record<string, (discipline: LineDiscipline) => void>> = {
  '\r': (discipline) => discipline.finish(),
  '\n': (discipline) => discipline.finish(),
  '\x03': (discipline) => discipline.interrupt(),
  '\x04': (discipline) => discipline.endOfFile(),
  '\x7f': (discipline) => discipline.erase(one),
  '\b': (discipline) => discipline.erase(one),
  '\x15': (discipline) => discipline.erase(all),
  '\x17': (discipline) => discipline.erase(word),
};
