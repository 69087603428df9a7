/**
 * Shows a message instead of a blank page if the app cannot load or run here. This script runs
 * before the app, and uses only syntax that old browsers can parse.
 */
(function () {
  function supportsModuleWorkers() {
    var isAsked = false;
    try {
      new Worker('', {
        // Only browsers with module workers read this option. Throwing stops the worker's creation.
        get type() {
          isAsked = true;
          throw new Error('asked');
        },
      });
    } catch (error) {
      return isAsked;
    }
    return false;
  }

  function isBrowserSupported() {
    try {
      // Chrome 108, Firefox 114, Safari 16.4: the page needs no newer feature.
      new RegExp('(?<=a)b');
      return CSS.supports('height', '1dvh') && supportsModuleWorkers();
    } catch (error) {
      return false;
    }
  }

  /** @param {string} html */
  function showMessage(html) {
    var page = document.getElementById('app');
    var message = document.createElement('div');
    message.setAttribute('role', 'alert');
    message.style.cssText =
      'max-width: 36em; margin: 12vh auto; padding: 0 1em; font: 18px/1.7 system-ui, sans-serif';
    message.innerHTML = html;
    page.parentNode.replaceChild(message, page);
    return message;
  }

  /** Replaces the HTTP cache's copies of the page's files, which a reload alone would use again. */
  function reloadFiles() {
    var tags = document.querySelectorAll('script[src], link[href*="assets/"]');
    var downloads = Array.from(tags, function (tag) {
      return fetch(tag.src || tag.href, { cache: 'reload' }).then(function (response) {
        return response.blob();
      });
    });
    void Promise.allSettled(downloads).then(function () {
      location.reload();
    });
  }

  /** @param {ErrorEvent} event a failed download of a script, or an exception in one. */
  function onStartError(event) {
    var script = event.filename || event.target.src || '';
    var page = document.querySelector('#app:empty');
    if (!page || !script.startsWith(new URL('assets/', location).href)) return;
    var html =
      '<p lang="en">Kubarium could not be loaded. You may be offline, or the site is being updated. Try again in a few minutes. Do not clear this site’s data: that would delete your work.</p>' +
      '<p lang="zh-CN">Kubarium 加载失败，可能是网络已断开，或网站正在更新。请过几分钟再试。不要清除本站数据，否则学习记录会被删除。</p>' +
      '<button style="padding: 6px 16px; border: 1px solid; border-radius: 8px; background: none; color: inherit; font: inherit; cursor: pointer">Try again · <span lang="zh-CN">重试</span></button>';
    showMessage(html).querySelector('button').addEventListener('click', reloadFiles);
  }

  var fromDisk =
    '<p lang="en">Kubarium cannot run from a file on disk. Copy this whole folder to a web server, and open its address. <a href="manual/en/hosting.html">The manual</a> has the details.</p>' +
    '<p lang="en">To try it on this computer, run the command below in this folder, and open <a href="http://127.0.0.1:8000/">http://127.0.0.1:8000/</a>. It needs Python; on Windows, type <code>py</code> for <code>python3</code>.</p>' +
    '<p lang="zh-CN">Kubarium 不能直接从磁盘上的文件运行。请把整个文件夹复制到 Web 服务器，再打开它的网址。详见<a href="manual/zh/hosting.html">手册</a>。</p>' +
    '<p lang="zh-CN">想在本机试用，请在这个文件夹中运行下面的命令，然后打开 <a href="http://127.0.0.1:8000/">http://127.0.0.1:8000/</a>。该命令需要 Python；在 Windows 上请把 <code>python3</code> 换成 <code>py</code>。</p>' +
    '<p><code>python3 -m http.server 8000 --bind 127.0.0.1</code></p>';
  var inSandbox =
    '<p lang="en">In a frame with <code>sandbox</code>, Kubarium needs the words <code>allow-scripts allow-same-origin allow-forms allow-downloads allow-popups allow-modals</code>.</p>' +
    '<p lang="zh-CN">框架若带有 <code>sandbox</code>，Kubarium 需要其中写上 <code>allow-scripts allow-same-origin allow-forms allow-downloads allow-popups allow-modals</code>。</p>';
  var tooOld =
    '<p lang="en">Kubarium needs a newer browser: Chrome or Edge 109, Firefox 115, Safari 16.4, or later.</p>' +
    '<p lang="zh-CN">你的浏览器版本太旧，无法运行 Kubarium。请使用 Chrome 或 Edge 109、Firefox 115、Safari 16.4 或更新的版本。</p>';

  if (location.protocol === 'file:') showMessage(fromDisk);
  else if (self.origin === 'null') showMessage(inSandbox);
  else if (!isBrowserSupported()) showMessage(tooOld);
  else addEventListener('error', onStartError, true);
})();
