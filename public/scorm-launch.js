/**
 * The script of a SCORM 1.2 package's launch pages (src/lesson/scorm). It shows one lesson, exam or
 * course plan in a frame, and passes its progress to the learning management system (LMS). It follows
 * ADL's "The SCORM Run-Time Environment", version 1.2.
 */
(() => {
  const { lesson, steps: stepList, lang, seed, tasks, setCode, plan } = document.body.dataset;
  /** The score of a full mark. With 0, no score is reported. */
  const maxScore = Number(document.body.dataset.maxScore ?? 100);
  /** The steps of each edition of the lesson, the newest first. */
  const editions = stepList.split('|').map((each) => each.split(' '));
  const steps = editions.flat();
  const isExam = 'exam' in document.body.dataset;
  const isGraded = 'graded' in document.body.dataset;
  const isPlanPage = lesson === undefined;
  const draw = (seed ? `&seed=${seed}` : '') + (tasks ? `&tasks=${tasks}` : '');
  const fragment = isPlanPage ? `#plan=${plan}` : `#${isExam ? 'exam' : 'lesson'}=${lesson}${draw}`;
  const maxSuspendData = 4096;
  const saveEveryMs = 30_000;

  const english = {
    noLms:
      'This page is part of a SCORM 1.2 package, and found no learning platform to report to. Teachers: upload the zip file to your platform as a SCORM package. Learners: open the lesson from your course.',
    refused: 'The learning platform refused to start this lesson. Open it again from your course.',
    without: 'Open the lesson without reporting progress',
    unsaved:
      'The learning platform has not saved your progress. Check your connection, or use “Hand in” to save a file.',
    noCredit:
      'The learning platform opened this lesson without credit. Your score does not change.',
    elsewhere: 'Only your assigned lesson is reported to the learning platform.',
    back: 'Return to it',
    earlier: (count) =>
      `Your score for ${count} of ${takenSteps().length} steps is kept. On this computer, the lesson continues from an earlier step.`,
    examUnsaved:
      'The learning platform has not saved your score. Check your connection, or download the result file in the review.',
    practice: 'An attempt in practice mode is not reported to the learning platform.',
    otherDraw: 'Only an attempt at your assigned tasks is reported to the learning platform.',
    openAssigned: 'Open them',
    first: (percent) => `The learning platform has the score of your first attempt: ${percent}%.`,
    best: (percent) => `The learning platform has your best score: ${percent}%.`,
  };
  const chinese = {
    noLms:
      '本页面是 SCORM 1.2 课件包的一部分，但没有找到学习平台。老师：请把 zip 文件作为 SCORM 课件上传到平台。学生：请从平台的课程页面打开这一课。',
    refused: '学习平台拒绝启动这一课。请从课程页面重新打开。',
    without: '打开这一课，但不上报进度',
    unsaved: '学习平台没有保存你的进度。请检查网络连接，或点击“交作业”保存为文件。',
    noCredit: '学习平台以不计分的方式打开了这一课，你的成绩不会改变。',
    elsewhere: '只有布置给你的那一课会上报到学习平台。',
    back: '返回那一课',
    earlier: (count) =>
      `你已完成 ${takenSteps().length} 步中的 ${count} 步，成绩会保留。在这台电脑上，课程将从较早的一步继续。`,
    examUnsaved: '学习平台没有保存你的成绩。请检查网络连接，或在考试回顾中下载成绩文件。',
    practice: '练习模式的成绩不会上报到学习平台。',
    otherDraw: '只有布置给你的那套题会上报到学习平台。',
    openAssigned: '打开那套题',
    first: (percent) => `学习平台已记录你第一次作答的成绩：${percent}%。`,
    best: (percent) => `学习平台已记录你的最好成绩：${percent}%。`,
  };
  const words = (lang || navigator.language).startsWith('zh') ? chinese : english;

  /** Shows a message above the lesson, or hides it. */
  function say(text, label, onclick) {
    const bar = document.getElementById('message');
    bar.textContent = text ?? '';
    if (label === undefined) return;
    const button = Object.assign(document.createElement('button'), { onclick });
    button.textContent = label;
    bar.append(' ', button);
  }

  /** Searches a window and its parents for the LMS's API. */
  function findApi(start) {
    for (let at = start; at; at = at.parent === at ? null : at.parent) {
      try {
        if (at.API) return at.API;
      } catch {
        // A window of another origin.
      }
    }
    return undefined;
  }

  const api = findApi(window) ?? findApi(window.opener) ?? findApi(top.opener);
  const isTrue = (answer) => String(answer) === 'true';
  if (api === undefined || !isTrue(api.LMSInitialize(''))) {
    const open = () => location.assign(`index.html${fragment}`);
    // The page does not run from a file.
    const label = location.protocol === 'file:' ? undefined : words.without;
    say(api === undefined ? words.noLms : words.refused, label, open);
    return;
  }

  const get = (name) => String(api.LMSGetValue(name) ?? '');
  const set = (name, value) => isTrue(api.LMSSetValue(name, String(value)));
  const startedAt = performance.now();
  const hasCredit =
    get('cmi.core.credit') !== 'no-credit' && !/review|browse/.test(get('cmi.core.lesson_mode'));
  const wasCompleted = /^(completed|passed)$/.test(get('cmi.core.lesson_status'));

  // suspend_data has the format's version, the solved steps, and the latest session or attempt that
  // fitted. Its revision shows whether another computer has saved since this one did.
  const stored = /^1;([^;]*);(\d+);(.*)$/.exec(get('cmi.suspend_data')) ?? ['', '', '0', ''];
  /** The best percentage. A plan's items list it after the solved steps, because their full score may change. */
  let percent = Number(plan ? /%([\d.]+)/.exec(stored[1])?.[1] : get('cmi.core.score.raw')) || 0;

  /** An exam's best status. Undefined before the first hand-in. */
  let examStatus = /^(passed|failed|completed)$/.exec(get('cmi.core.lesson_status'))?.[0];
  /** Whether the exam that was reviewed last was taken in practice mode. */
  let wasPractice = false;
  /** Whether that exam had another seed or other tasks than the package assigns. */
  let wasOtherDraw = false;

  const solved = new Set(stored[1].split(',').filter((step) => steps.includes(step)));
  const shareOf = (ids) => ids.filter((id) => solved.has(id)).length / ids.length;
  /** Returns the newest edition that starts with the solved steps; after work in several, the furthest. */
  const takenSteps = () =>
    editions.find((ids) => ids.slice(0, solved.size).every((id) => solved.has(id))) ??
    editions.reduce((best, ids) => (shareOf(ids) > shareOf(best) ? ids : best));
  let revision = Number(stored[2]);
  let packedSession = stored[3];
  let step = get('cmi.core.lesson_location');

  /** Returns a value from local storage, or null, after storing a new one if given. */
  function remembered(key, next) {
    try {
      if (next !== undefined) localStorage.setItem(key, next);
      return localStorage.getItem(key);
    } catch {
      return null;
    }
  }

  // Without an id, nothing that this browser has stored is known to be this learner's.
  const student = `scorm-${get('cmi.core.student_id') || Math.random()}`;
  /** The key of the last registration at this address, which a new attempt continues. */
  const lastKey = `kubarium.scorm-last/${student}${location.pathname}${location.search}`;

  /**
   * Returns the id of this registration: one learner's work on the lesson in one course. SCORM 1.2
   * names no course, and a package's address may change with an update. So the first launch draws an
   * id, which suspend_data lists after the solved steps. Data of earlier releases has the id ''.
   */
  function findRegistration() {
    if (stored[0] !== '') return /@\w+/.exec(stored[1])?.[0] ?? '';
    const isResumed = get('cmi.core.entry') === 'resume' || step !== '' || percent > 0;
    return remembered(lastKey) ?? (isResumed ? '' : `@${Math.random().toString(36).slice(2, 10)}`);
  }

  // The items of a plan share one profile, so that its page can hand in the work on all of them.
  const registration = plan ? `@${plan}` : findRegistration();
  if (!plan) remembered(lastKey, registration);
  const profile = student + registration;
  function suspendData(session, number) {
    const notes = [...solved, plan ? `%${percent}` : registration];
    return `1;${notes.filter(Boolean).join(',')};${number};${session}`;
  }

  /** Returns the revision that this browser saved last, after storing a new one if given. */
  const ownRevision = (next) => Number(remembered(`kubarium.scorm/${profile}/${lesson}`, next));

  /** `starting`, `resuming`, `running` or `finished`. */
  let phase = 'starting';
  /** The frame's latest `state` message. */
  let shown;
  /** Whether the learner has pressed Finish in a graded assignment. */
  let hasFinished = false;
  let isSaved = true;

  function showStatus() {
    if (!isSaved) say(isExam ? words.examUnsaved : words.unsaved);
    else if (!hasCredit) say(words.noCredit);
    else if (wasOtherDraw) say(words.otherDraw, words.openAssigned, openAssigned);
    else if (isExam)
      say(
        wasPractice
          ? words.practice
          : examStatus && words[plan ? 'first' : 'best'](Math.floor(percent)),
      );
    else if (phase !== 'running') say(undefined);
    else if (shown.lesson !== lesson)
      say(words.elsewhere, words.back, () => void ask({ kubarium: 'open', lesson }));
    else
      say(isBehind && shown.solved.length < solved.size ? words.earlier(solved.size) : undefined);
  }

  function openAssigned() {
    wasOtherDraw = false;
    frame.contentWindow.location.hash = fragment;
    showStatus();
  }

  /** Formats a CMITimespan: `0001:02:03`. */
  function timespanOf(ms) {
    const seconds = Math.round(ms / 1000);
    const parts = [Math.min(9999, Math.floor(seconds / 3600)), (seconds / 60) % 60, seconds % 60];
    return parts.map((part, at) => String(Math.floor(part)).padStart(at ? 2 : 4, '0')).join(':');
  }

  /** Sends everything to the LMS. Neither the score nor the status is ever lowered. */
  function report() {
    if (phase === 'finished') return;
    const answers = [set('cmi.core.session_time', timespanOf(performance.now() - startedAt))];
    // After any other exit, an LMS may start the next launch without the stored data.
    set('cmi.core.exit', 'suspend');
    if (hasCredit && isPlanPage) answers.push(set('cmi.core.lesson_status', 'completed'));
    else if (hasCredit && isExam) answers.push(...setExamScore());
    else if (hasCredit) {
      const share = shareOf(takenSteps());
      if (!isGraded) percent = Math.max(percent, round(100 * share));
      const status = (isGraded ? percent === 100 || hasFinished : share === 1)
        ? 'completed'
        : 'incomplete';
      answers.push(
        setScore(),
        wasCompleted || set('cmi.core.lesson_status', status),
        set('cmi.core.lesson_location', step),
        set('cmi.suspend_data', suspendData(fits(packedSession) ? packedSession : '', revision)),
      );
    }
    isSaved = isTrue(api.LMSCommit('')) && !answers.includes(false);
    showStatus();
  }

  /** A plan's scores are added up, so they keep two decimals. */
  const round = (score) => Number(score.toFixed(plan ? 2 : 0));

  function setScore() {
    if (maxScore === 0) return true;
    // An LMS need not support these two.
    set('cmi.core.score.min', 0);
    set('cmi.core.score.max', maxScore);
    return set('cmi.core.score.raw', round((percent * maxScore) / 100));
  }

  /** An exam has no score until it is handed in. */
  const setExamScore = () => [
    set('cmi.suspend_data', suspendData(packedSession, revision)),
    examStatus === undefined || setScore(),
    set('cmi.core.lesson_status', examStatus ?? 'incomplete'),
  ];

  function onExamResult({ isPassed, isPractice, ...result }) {
    // In a plan the first attempt counts, in either mode, as it does in the gradebook.
    wasPractice = isPractice && !plan;
    wasOtherDraw =
      (seed !== undefined && result.seed !== Number(seed)) ||
      (setCode !== undefined && result.setCode !== setCode);
    if (!wasPractice && !wasOtherDraw && !(plan && examStatus)) {
      const verdict = isPassed || examStatus === 'passed' ? 'passed' : 'failed';
      const exact = round((100 * result.points) / result.maxPoints);
      percent = Math.max(percent, plan ? exact : result.percent);
      // A practice set has no pass mark.
      examStatus = result.setCode === undefined ? verdict : 'completed';
    }
    report();
  }

  /** Whether a session fits into suspend_data, also after all steps have been added. */
  const fits = (session) =>
    session.length + stepList.length + registration.length + 24 <= maxSuspendData;

  const convert = (data, stream) => new Response(new Blob([data]).stream().pipeThrough(stream));

  async function pack(session) {
    const packed = convert(JSON.stringify(session), new CompressionStream('deflate'));
    return btoa(Array.from(new Uint8Array(await packed.arrayBuffer()), toCharacter).join(''));
  }
  const toCharacter = (byte) => String.fromCharCode(byte);

  function unpack(packed) {
    const bytes = Uint8Array.from(atob(packed), (character) => character.charCodeAt(0));
    return convert(bytes, new DecompressionStream('deflate')).text();
  }

  let savedHistory = '';

  /** Keeps the session of a result file, if it has changed and fits. The record is optional. */
  async function keepSession(text) {
    const { record, ...session } = JSON.parse(text);
    const history = JSON.stringify([
      session.inputs,
      session.lesson,
      session.result.reached,
      session.result.grade,
    ]);
    if (history === savedHistory) return;
    savedHistory = history;
    const packed = (await Promise.all([pack({ ...session, record }), pack(session)])).find(fits);
    if (packed === undefined || history !== savedHistory) return;
    packedSession = packed;
    revision += 1;
    ownRevision(revision);
    report();
  }

  /** The key of the running attempt in local storage (src/app/exams/sitting/running.ts). */
  const attemptKey = `kubarium.exam.${lesson}/${profile}`;
  let savedAnswers;

  /** Keeps a running exam of questions in suspend_data. The clusters of tasks would not fit. */
  async function keepAttempt(isClockDue) {
    const attempt = JSON.parse(localStorage.getItem(attemptKey));
    const hasAnswers = Object.keys(attempt?.answers ?? {}).length > 0;
    const answers = hasAnswers ? JSON.stringify([attempt.answers, attempt.flagged]) : '';
    if (answers === (savedAnswers ?? '') && !(hasAnswers && isClockDue)) return;
    savedAnswers = answers;
    const packed = hasAnswers ? await pack({ ...attempt, isOpen: false }) : '';
    if (answers !== savedAnswers || !fits(packed)) return;
    packedSession = packed;
    revision += 1;
    ownRevision(revision);
    report();
  }

  /** Takes over the attempt that another computer has saved since this one did. */
  async function restoreAttempt() {
    const isNewer = revision > ownRevision() && packedSession !== '';
    revision = Math.max(revision, ownRevision());
    if (isNewer) localStorage.setItem(attemptKey, await unpack(packedSession));
    ownRevision(revision);
  }

  /** Without storage or compression, the score is still reported. */
  const saveAttempt = (isClockDue) => void keepAttempt(isClockDue).catch(() => undefined);

  const frame = document.createElement('iframe');
  const waiting = new Map();
  let lastId = 0;
  /** Whether this computer started with fewer solved steps than the LMS has. */
  let isBehind = false;

  /** Sends a message to the frame, and resolves when it has been handled. */
  function ask(message) {
    lastId += 1;
    frame.contentWindow.postMessage({ ...message, id: lastId }, location.origin);
    return new Promise((resolve) => waiting.set(lastId, resolve));
  }

  /** Opens the LMS's session, unless this browser's own is newer or further. */
  async function resume() {
    phase = 'resuming';
    let count = shown.solved.length;
    try {
      const session = revision > ownRevision() ? await unpack(packedSession) : undefined;
      const { reached, grade } = session === undefined ? {} : JSON.parse(session).result;
      if (grade ? grade.points >= (shown.grade?.points ?? 0) : reached?.length >= count) {
        count = reached.length;
        await ask({ kubarium: 'open', lesson, session });
      }
    } catch {
      // The session is damaged or absent. The solved steps and the score remain.
    }
    revision = Math.max(revision, ownRevision());
    isBehind = count < solved.size;
    if (phase === 'resuming') phase = 'running';
    save();
  }

  function save() {
    if (phase !== 'running') return;
    if (isExam) saveAttempt(true);
    else if (shown.lesson === lesson) {
      for (const id of shown.solved) if (steps.includes(id)) solved.add(id);
      hasFinished ||= shown.isFinished;
      if (isGraded && shown.grade?.maxPoints > 0)
        percent = Math.max(percent, round((100 * shown.grade.points) / shown.grade.maxPoints));
      // SCORM 1.2 has no status for giving up an incident, so the location says it.
      const isGivenUp = solved.size === 0 && (shown.isGivenUp || step === 'gave up');
      step = isGivenUp ? 'gave up' : (shown.step ?? step);
      if (hasCredit) void ask({ kubarium: 'result' });
    }
    report();
  }

  addEventListener('message', ({ source, origin, data }) => {
    if (source !== frame.contentWindow || origin !== location.origin || isPlanPage) return;
    if (data.kubarium === 'done' || data.kubarium === 'refused') {
      waiting.get(data.id)?.();
      waiting.delete(data.id);
    } else if (isExam) {
      if (data.kubarium === 'exam' && data.exam === lesson) onExamResult(data);
    } else if (data.kubarium === 'result' && data.lesson === lesson && phase === 'running') {
      // A browser that cannot compress still reports the steps and the score.
      keepSession(data.text).catch(() => undefined);
    } else if (data.kubarium === 'state') {
      shown = data;
      if (phase === 'starting' && data.lesson === lesson && data.steps > 0) void resume();
      else save();
    }
  });

  setInterval(save, saveEveryMs);
  // An LMS often cannot reach its server any more while the page closes, so report before that too.
  document.addEventListener('visibilitychange', save);
  addEventListener('beforeunload', report);
  addEventListener('pagehide', () => {
    if (phase === 'finished') return;
    report();
    phase = 'finished';
    api.LMSFinish('');
  });
  // A page that returns from the browser's cache has already finished its session.
  addEventListener('pageshow', ({ persisted }) => persisted && location.reload());

  const query = new URLSearchParams({ embed: location.origin, profile, ...(lang && { lang }) });
  if (revision > ownRevision() && solved.size > 0) query.set('resume', '');
  frame.title = document.title;
  frame.src = `index.html?${query}${fragment}`;
  if (isExam) {
    const start = () => {
      if (phase === 'starting') phase = 'running';
      addEventListener('storage', ({ key }) => key === attemptKey && saveAttempt(false));
      document.body.append(frame);
    };
    restoreAttempt().then(start, start);
  } else document.body.append(frame);
  // Some LMSs count a lesson that reports no status as completed.
  report();
})();
