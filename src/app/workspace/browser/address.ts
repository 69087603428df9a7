/** Shortens an address as browsers do, by dropping `http://` and an empty path. */
export const shortAddress = (url: string): string =>
  url.replace(/^http:\/\//, '').replace(/^([^/]+)\/$/, '$1');

export const hostOf = (url: string): string =>
  url.replace(/^\w+:\/\//, '').replace(/[:/?#].*$/s, '');
