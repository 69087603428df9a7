import { EOL } from 'os';
console.log([await Promise.resolve(EOL)], typeof module);
