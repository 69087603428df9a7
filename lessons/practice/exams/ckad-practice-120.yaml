kind: exam
exam: CKAD
title: { en: 'CKAD practice, 120 minutes', zh: CKAD 120 分钟练习 }
minutes: 120
pass: 66
conditions: true
version: 1.37
draw: 17
