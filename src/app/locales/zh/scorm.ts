import type { messages as english } from '../en/scorm.ts';

export const messages: typeof english = {
  download: '下载 Moodle 课件包',
  title: '用于 Moodle 等学习平台的课件包',
  working: '正在把 Kubarium 的文件复制到课件包中…',
  saved: (file, megabytes) => `已保存 ${file}（${megabytes} MB）。`,
  upload:
    '在课程中添加“SCORM 课件”活动，直接上传 zip 文件，不要解压。在其他平台上请选择 SCORM 1.2。',
  sumGrade: (max) => `在“成绩”设置中，把“评分方法”设为“总分”（Sum grade），把“最高分”设为 ${max}。`,
  scaled: (points) => `Moodle 的最高分不能超过 100，所以计划的 ${points} 分已按比例折算为 100 分。`,
  replace: '修改之后，请重新下载课件包，并在同一个活动中替换文件。Moodle 会保留学生的成绩。',
  unverified: '成绩由学生的浏览器上报。如果需要经过验证的成绩，请让学生通过“交作业”提交文件。',
  saveAgain: '再次保存文件',
  retry: '重试',
  invalid: (problem) => `无法生成课件包：${problem}`,
  noLesson: (id) => `无法加载课程“${id}”。请检查网络连接后重试。`,
  offline: (file) => `无法下载 ${file}。请检查网络连接后重试。`,
  status: (file, code) =>
    `请求 ${file} 时，网页服务器返回了状态码 ${code}。请让网站管理员上传 Kubarium 的全部文件。`,
  changed: (file) =>
    `网页服务器返回的 ${file} 不完整或已被修改。请让网站管理员重新上传 Kubarium 的文件。`,
  noList: (file) => `本站缺少 Kubarium 的文件列表 ${file}。请让网站管理员上传这个文件。`,
  updated: '本站的 Kubarium 已换成另一个版本。请重新加载页面后重试。',
};
