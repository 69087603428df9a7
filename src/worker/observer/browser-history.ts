/** The browser's history, for Back and Forward. */
export class BrowserHistory {
  private addresses: string[] = [];
  private at = -1;

  /** Navigates. A new address drops the forward history; a reload changes nothing. */
  go(url: string, direction: 'back' | 'forward' | undefined): void {
    if (direction === 'back' && this.at > 0) this.at -= 1;
    else if (direction === 'forward' && this.at < this.addresses.length - 1) this.at += 1;
    else if (url !== this.addresses[this.at]) {
      this.at += 1;
      this.addresses = [...this.addresses.slice(0, this.at), url];
    }
  }

  /** Replaces the current address with the final one, after redirects. */
  replace(url: string): void {
    this.addresses[this.at] = url;
  }

  get neighbors(): { readonly back?: string; readonly forward?: string } {
    const back = this.addresses[this.at - 1];
    const forward = this.addresses[this.at + 1];
    return {
      ...(back === undefined ? {} : { back }),
      ...(forward === undefined ? {} : { forward }),
    };
  }
}
