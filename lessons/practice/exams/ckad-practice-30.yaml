kind: exam
exam: CKAD
title: { en: 'CKAD practice, 30 minutes', zh: CKAD 30 分钟练习 }
minutes: 30
pass: 66
conditions: true
version: 1.37
draw: 4
