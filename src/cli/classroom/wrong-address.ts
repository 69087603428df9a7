/** The page for a learner who opens the class at an address that the server refuses. */
import { isIPv6, type Socket } from 'node:net';

/** Returns the page. It links to the IP address that the browser has reached, and names no other. */
export function wrongAddressPage({ localAddress = '', localPort }: Socket): string {
  const ip = localAddress.replace(/^::ffff:|%.*$/g, '');
  const address = `http://${isIPv6(ip) ? `[${ip}]` : ip}:${localPort}/`;
  const link = `<a href="${address}">${address}</a>`;
  return `<!doctype html>
<html lang="en">
<meta charset="UTF-8" />
<meta name="viewport" content="width=device-width, initial-scale=1" />
<meta name="color-scheme" content="light dark" />
<title>Kubarium</title>
<style>body { max-width: 36em; margin: 3em auto; padding: 0 1em; font: 16px/1.5 system-ui, sans-serif; }</style>
<h1>The class has another address</h1>
<p>Open the address on your teacher’s board, or try ${link}</p>
<p>Teachers: to use a host name, start <code>kubarium classroom</code> with <code>--host NAME</code>.</p>
<div lang="zh-CN">
<h1>课堂不在这个地址</h1>
<p>请打开老师看板上的地址，或试试 ${link}</p>
<p>老师：如需使用主机名，请在启动 <code>kubarium classroom</code> 时加上 <code>--host 主机名</code>。</p>
</div>
<script>for (const link of document.links) link.hash = location.hash;</script>
</html>
`;
}
