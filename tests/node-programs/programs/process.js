process.env.PORT = 80;
console.log(process.argv.slice(2), process.argv[1] === __filename, process.cwd() === __dirname);
console.log([process.env.PORT, { ...process.env }.PORT, process.env.MISSING], process.stdout.isTTY);
console.log(typeof process.hrtime.bigint(), process.uptime() > 0, process.memoryUsage().rss > 1e7);
process.stdout.write(Buffer.from('é\n'), () => console.log('written'));
