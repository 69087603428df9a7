kind: exam
exam: CKA
title: { en: 'CKA practice, 15 minutes', zh: CKA 15 分钟练习 }
minutes: 15
pass: 66
conditions: true
version: 1.37
draw: 2
