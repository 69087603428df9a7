const url = require('url');
const querystring = require('querystring');
const address = new URL('../pods?watch=1#top', 'https://user@Example.org:443/api/v1/');
address.searchParams.append('labelSelector', 'app=a b');
console.log(address, JSON.stringify(address), url.pathToFileURL('/a b#').href);
console.log(
  url.parse('/a?b=1&b=2', true),
  url.parse('http://u:p@web:80?x#y'),
  url.resolve('/a/b', 'c'),
);
console.log(
  querystring.parse('a=%E4%BD%A0+b&c&d=%'),
  querystring.stringify({ a: [1, 'é'], b: null }),
);
