kind: exam
exam: CKAD
title: { en: 'CKAD: find where to start', zh: CKAD 摸底练习 }
minutes: 35
pass: 66
conditions: true
version: 1.37
draw: each-domain
