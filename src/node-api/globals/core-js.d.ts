declare module 'core-js-pure/stable/url/index.js' {
  export { URL as default } from 'url';
}

declare module 'core-js-pure/stable/url-search-params/index.js' {
  export { URLSearchParams as default } from 'url';
}
