kind: exam
exam: CKA
title: { en: 'CKA practice, 120 minutes', zh: CKA 120 分钟练习 }
minutes: 120
pass: 66
conditions: true
version: 1.37
draw: 17
