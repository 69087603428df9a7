/** The real files that the learner has added to the simulated internet. */
import { bytesOf, textOf } from '../../kernel/bytes.ts';
import { downloadKey } from '../../lib/web/downloads.ts';
import { gunzipWithin } from '../../lib/formats/gunzip.ts';

const maxUnpackedBytes = 20_000_000;

/** One machine's copy. Every machine gets each `download` input, even while it is off. */
export class Downloads {
  /** The keys for which the simulated internet has answered 404, until the client has said why. */
  readonly missed = new Set<string>();
  /** The keys for which it has answered with a placeholder page, until the client has said so. */
  readonly placeholders = new Set<string>();
  /** By `downloadKey`. */
  private readonly files = new Map<string, { readonly text: string; unpacked?: string }>();

  get isEmpty(): boolean {
    return this.files.size === 0;
  }

  add(url: string, text: string): void {
    this.missed.delete(downloadKey(url));
    this.files.set(downloadKey(url), { text });
  }

  get(url: string): string | undefined {
    return this.files.get(downloadKey(url))?.text;
  }

  /** Returns the keys of the files that contain a whole name, also inside a chart's archive. */
  containing(name: string): readonly string[] {
    const whole = new RegExp(`[^\\w-]${name.replace(/\W/g, '\\$&')}(?![\\w-])`);
    return [...this.files]
      .filter(([, file]) => whole.test((file.unpacked ??= unpack(file.text))))
      .map(([key]) => key);
  }
}

function unpack(text: string): string {
  if (!text.startsWith('\x1f\udc8b')) return text;
  try {
    return textOf(gunzipWithin(bytesOf(text), maxUnpackedBytes, 'bytes'));
  } catch {
    // The command that reads the archive reports what is wrong with it.
    return '';
  }
}
