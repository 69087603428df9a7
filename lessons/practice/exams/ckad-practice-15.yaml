kind: exam
exam: CKAD
title: { en: 'CKAD practice, 15 minutes', zh: CKAD 15 分钟练习 }
minutes: 15
pass: 66
conditions: true
version: 1.37
draw: 2
